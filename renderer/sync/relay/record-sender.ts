// Signs and appends one writer's records, in order. WebCrypto signs several times faster than JavaScript, but may answer in a
// later task, which a closing or busy page does not run. So whatever comes next signs a waiting record itself.

import { concatBytes, equalBytes, hexToBytes } from '@noble/ciphers/utils.js';
import type { Reply } from '../../../shared/relay/client-types.ts';
import { digestOf, type RecordDraft, signRecord } from '../../../shared/relay/signing.ts';
import type { RelayKeys } from './keys.ts';
import type { RoomLog } from './room-log.ts';

export interface RecordSender {
  send(draft: RecordDraft): Reply<void>;
  /** Appends at once the record that waits for its signature. */
  hurry(): void;
}

/** PKCS #8 for an Ed25519 key, up to its seed (RFC 8410). */
const KEY_HEADER = hexToBytes('302e020100300506032b657004220420');

export function createRecordSender(log: Pick<RoomLog, 'keys' | 'append'>): RecordSender {
  const { signer, room } = log.keys;
  /** `undefined` until the first update. */
  let native: CryptoKey | null | undefined;
  let signNow: (() => void) | null = null;
  const hurry = (): void => signNow?.();

  function send(draft: RecordDraft): Reply<void> {
    hurry();
    if (native === undefined) {
      native = null;
      void importSigner(signer).then((key) => (native = key));
    }
    if (!native || draft.kind !== 'update') return log.append(signRecord(signer, room, draft));
    const fields = { covers: null, ...draft, author: signer.publicKey };
    const digest = digestOf({ ...fields, type: 'record', room });
    const signing = crypto.subtle.sign('Ed25519', native, digest.slice());
    return new Promise((resolve) => {
      const finish = (signature?: ArrayBuffer): void => {
        if (signNow !== finish) return;
        signNow = null;
        resolve(
          log.append({ ...fields, signature: signature ? new Uint8Array(signature) : signer.sign(digest) }),
        );
      };
      signNow = finish;
      signing.then(finish, () => finish());
    });
  }

  return { send, hurry };
}

/** `null` on plain HTTP, without Ed25519, and where the signatures differ from ours, as Safari's random ones do. */
async function importSigner({ seed, publicKey, sign }: RelayKeys['signer']): Promise<CryptoKey | null> {
  try {
    const pkcs8 = concatBytes(KEY_HEADER, seed).slice();
    const key = await crypto.subtle.importKey('pkcs8', pkcs8, 'Ed25519', false, ['sign']);
    const sample = new Uint8Array(await crypto.subtle.sign('Ed25519', key, publicKey.slice()));
    return equalBytes(sample, sign(publicKey)) ? key : null;
  } catch {
    return null;
  }
}
