// Attachments on a relay. To the file exchange the relay looks like one more peer, so that downloads resume and are
// verified in the same way. A file is stored as its encrypted pieces and then its manifest, which marks it complete.

import { isSha256 } from '../../../shared/domain/files/file-pieces.ts';
import type { FileShelf } from '../blobs/exchange-types.ts';
import { type FileMessage, readFileMessage, writeFileMessage } from '../blobs/file-message.ts';
import { createLender, type Question } from '../blobs/lender.ts';
import type { FileChannel, FileListener, Hello } from '../transport.ts';
import { blobNamesOf, MANIFEST } from './blob-names.ts';
import { decrypt, encrypt } from './cipher.ts';
import { writeRecord } from './records.ts';
import { orThrow, RelayError } from './room-admin.ts';
import type { RoomLog } from './room-log.ts';

export interface BlobStore {
  readonly channel: FileChannel;
  /** The relay has every listed file that this device can give it. */
  readonly sent: boolean;
  readonly downloading: boolean;
  readonly refusal: RelayError['code'] | null;
  /** Uploads what is due. Cheap when nothing is. */
  poll(): void;
}

export interface BlobOptions {
  readonly server: Hello;
  readonly shelf: FileShelf;
  /** Hashes of the files to keep on the relay. */
  readonly listed: () => readonly string[];
  /** Whether a file has moved into a closed session, and so must not stay under this room's keys. */
  readonly isMoved?: (sha256: string) => boolean;
}

const RETRY_MS = 15_000;

export function openBlobStore(log: RoomLog, { server, shelf, listed, isMoved }: BlobOptions): BlobStore {
  const { key: blobKey, manifestOf, piecesOf, hashOf } = blobNamesOf(log.keys);
  const listeners = new Set<FileListener>();
  const lender = createLender(shelf, () => true);
  const notHere = new Set<string>();
  let stored = new Set<string>();
  let stale = true;
  /** Until then an offer would wrongly say that the relay has nothing. */
  let hasListed = false;
  let working = false;
  let downloads = 0;
  let refusal: BlobStore['refusal'] = null;
  let retryAt = 0;

  const due = (): readonly string[] =>
    listed().filter((file) => isSha256(file) && !stored.has(file) && !notHere.has(file));

  const moved = (): readonly string[] =>
    [...stored].filter((file) => isMoved?.(file) && !listed().includes(file));

  const blobName = (asked: Question): string =>
    asked.kind === 'ask-piece' ? piecesOf(asked.sha256) + asked.index : manifestOf(asked.sha256);

  function tell(bytes: Uint8Array): void {
    for (const listener of listeners) listener.onMessage(server, bytes);
  }

  const offer = (): void => tell(writeFileMessage({ kind: 'have', asks: false, files: [...stored] }));

  async function download(question: Question): Promise<void> {
    const name = blobName(question);
    downloads += 1;
    const reply = await log.requests.getBlob(name);
    downloads -= 1;
    if (!reply.ok && reply.error !== 'not-found') [stale, retryAt] = [true, performance.now() + RETRY_MS];
    const answer = reply.ok ? decrypt(blobKey, name, reply.value) : null;
    tell(answer ?? writeFileMessage({ kind: 'lacks', sha256: question.sha256 }));
  }

  function put(question: Question, answer: FileMessage): Promise<void> {
    const name = blobName(question);
    return orThrow(log.requests.putBlob(name, encrypt(blobKey, name, writeFileMessage(answer))));
  }

  /** False when the file is not on this device. */
  async function upload(sha256: string): Promise<boolean> {
    const whole: Question = { kind: 'ask-manifest', sha256 };
    const answer = await lender.answer(whole);
    if (answer.kind !== 'manifest') return false;
    const begun = new Set(await orThrow(log.requests.listBlobs(piecesOf(sha256))));
    for (const index of answer.manifest.pieces.keys()) {
      const question: Question = { kind: 'ask-piece', sha256, index };
      if (begun.has(blobName(question))) continue;
      const piece = await lender.answer(question);
      if (piece.kind !== 'piece') return false;
      await put(question, piece);
    }
    await put(whole, answer);
    await orThrow(log.append(writeRecord(log.keys, { type: 'files' })));
    return true;
  }

  async function work(): Promise<void> {
    working = true;
    try {
      while (stale || due().length > 0) {
        const [next] = due();
        if (next && !stale) ((await upload(next)) ? stored : notHere).add(next);
        else {
          stale = false;
          stored = new Set((await orThrow(log.requests.listBlobs(MANIFEST))).flatMap(hashOf));
          hasListed = true;
          offer();
        }
      }
      for (const file of moved()) {
        await orThrow(log.requests.deleteBlobs(piecesOf(file)));
        await orThrow(log.requests.deleteBlobs(manifestOf(file)));
        stored.delete(file);
      }
      refusal = null;
    } catch (error) {
      if (!(error instanceof RelayError)) throw error;
      [refusal, stale, retryAt] = [error.code, true, performance.now() + RETRY_MS];
    } finally {
      working = false;
    }
  }

  function poll(): void {
    if (!working && log.live && performance.now() >= retryAt) void work();
  }

  function refresh(): void {
    [stale, retryAt] = [true, 0];
    poll();
  }

  log.listen({
    onLive: refresh,
    onEntries: (entries) => {
      if (entries.some(({ type }) => type === 'files')) refresh();
    },
  });

  return {
    poll,
    get sent() {
      return due().length + moved().length === 0;
    },
    get downloading() {
      return downloads > 0;
    },
    get refusal() {
      return refusal;
    },
    channel: {
      listen: (listener) => {
        listeners.add(listener);
        listener.onOpen(server);
        return () => {
          if (listeners.delete(listener)) listener.onClose(server);
        };
      },
      send: (session, bytes) => {
        const message = session === server.session ? readFileMessage(bytes) : null;
        if (message?.kind === 'ask-manifest' || message?.kind === 'ask-piece') void download(message);
        if (message?.kind === 'have') {
          for (const file of message.files) notHere.delete(file);
          if (message.asks && hasListed) queueMicrotask(offer);
        }
        return message !== null;
      },
      // The exchange already stops asking a source for a file that it got wrong.
      strike: () => {},
    },
  };
}
