// Adds a device through a room that is used once. The new device lists itself there, both show a number that derives from its
// key, and the first device then closes the room with a rotation that holds the personal secret for that key alone.

import { sha256 } from '@noble/hashes/sha2.js';
import { randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { message, UserError } from '../../../../shared/i18n/message.ts';
import { SECRET_LENGTH } from '../../../../shared/invite/invite.ts';
import type { PersonalCode } from '../../../../shared/invite/personal-code.ts';
import { createDeviceKey, relayKeysOf } from '../../../sync/relay/keys.ts';
import { type LogEntry, type Member, writeMemberRecord } from '../../../sync/relay/records.ts';
import { deliverPolicy, orThrow, RelayError } from '../../../sync/relay/room-admin.ts';
import { openRoomLog } from '../../../sync/relay/room-log.ts';
import { makeFinal, writeDeletion, writeRotation } from '../../../sync/relay/rotation-policy.ts';
import { cleanName } from '../../identity.ts';
import type { SyncHub } from '../sync-hub.ts';
import { enterPersonal, type ThisDevice, withRelay } from './manage-devices.ts';
import type { Personal } from './personal-state.ts';

export const PAIRING_MS = 10 * 60_000;

export interface DeviceRequest {
  readonly name: string;
  readonly number: string;
  confirm(): Promise<void>;
}

function numberOf(room: string, { key }: Member): string {
  const digits =
    new DataView(sha256(utf8ToBytes(`quorum/pairing/v1/${room}/${key}`)).buffer).getUint32(0) % 1_000_000;
  return String(digits).padStart(6, '0').replace(/^.../, '$& ');
}

const firstMember = (entries: readonly LogEntry[]): Member | undefined =>
  entries.find((entry) => entry.type === 'member')?.member;

/** The code works until `close`, which does no harm after a confirmation. */
export function offerPairing(
  { pool }: SyncHub,
  { secret, relays }: Personal,
  onRequest: (request: DeviceRequest) => void,
): { readonly code: PersonalCode; readonly close: Dispose } {
  const owner = createDeviceKey(randomBytes(SECRET_LENGTH));
  const access = { secret: randomBytes(SECRET_LENGTH), owner: owner.publicKey };
  const keys = relayKeysOf(access);
  let isAsked = false;
  const confirm = async (member: Member): Promise<void> => {
    const online = pool.online(relays);
    if (online.length === 0) throw new RelayError('offline');
    const policy = makeFinal(owner, writeRotation(owner, keys.policy, { secret }, [member]));
    await Promise.all(online.map(({ client }) => deliverPolicy(client, owner, policy)));
  };
  const stop = pool.use(relays, ({ client }) => {
    const log = openRoomLog({ client, keys, device: owner }, null);
    log.listen({
      onEntries: (entries) => {
        const member = firstMember(entries);
        if (!member || isAsked) return;
        isAsked = true;
        onRequest({
          name: cleanName(member.name),
          number: numberOf(keys.room, member),
          confirm: () => confirm(member),
        });
      },
    });
    return log.close;
  });
  const close = (): void => {
    const deletions = pool
      .online(relays)
      .map(({ client }) => deliverPolicy(client, owner, writeDeletion(owner, keys.policy)));
    void Promise.allSettled(deletions).then(stop);
  };
  return { code: { kind: 'device', access, relays }, close };
}

/** Resolves once the first device has confirmed, and this one is the person's. The app must start again afterwards. */
export async function askToPair(
  hub: SyncHub,
  { access, relays }: PersonalCode,
  device: ThisDevice,
  { onNumber, signal }: { readonly onNumber: (number: string) => void; readonly signal: AbortSignal },
): Promise<void> {
  const [keys, own] = [relayKeysOf(access), createDeviceKey(device.deviceSeed)];
  const secret = await withRelay(hub, relays, (client) => {
    const log = openRoomLog({ client, keys, device: own }, null);
    let first: Member | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    return new Promise<Uint8Array>((resolve, reject) => {
      const fail = (why: 'used' | 'expired'): void =>
        reject(new UserError(message(`share.devices.error.${why}`)));
      timer = setTimeout(() => fail('expired'), PAIRING_MS);
      signal.addEventListener('abort', () => reject(signal.reason));
      log.listen({
        onEntries: (entries) => {
          first ??= firstMember(entries);
          if (first?.key === own.id) onNumber(numberOf(keys.room, first));
          else if (first) fail('used');
        },
        onLive: () => {
          if (!first) orThrow(log.append(writeMemberRecord(keys, own, device.self))).catch(reject);
        },
        onInterrupted: (reason) => reason === 'offline' || reject(new RelayError(reason)),
        onEnd: (end) =>
          end.kind === 'rotated'
            ? resolve(end.next.secret)
            : fail(end.kind === 'deleted' ? 'expired' : 'used'),
      });
    }).finally(() => {
      clearTimeout(timer);
      log.close();
    });
  });
  await enterPersonal(hub, secret, relays, device);
}
