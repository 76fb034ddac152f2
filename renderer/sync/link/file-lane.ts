// Files on their own channel of a connection: what gets lost there holds up no text, and nothing large goes out while the
// document has something to send. The same pieces and receipts as for the document (outbox.ts).

import { createAssembler } from './assembler.ts';
import { YIELDING } from './congestion-window.ts';
import { createOutbox } from './outbox.ts';
import { MAX_FILE_MESSAGE } from './tuning.ts';
import { readWire, writeGot } from './wire.ts';

export interface FileLane {
  /** False: too much waits already, for an end that asked for more than it takes. */
  send(bytes: Uint8Array): boolean;
  /** `null`: what came is no bytes. */
  receive(bytes: Uint8Array | null): void;
  /** The other end is proven: what came before that is looked at now. */
  open(): void;
  /** Something may go now that had to wait. */
  goOn(): void;
  clear(): void;
}

export interface FileLaneOptions {
  readonly channel: RTCDataChannel;
  readonly chunk: number;
  /** The document has nothing to send. */
  readonly mayGo: () => boolean;
  readonly onMessage: (bytes: Uint8Array) => void;
  readonly onBreach: (reason: 'refused' | 'dropped') => void;
}

/** Bytes. */
const MAX_WAITING = 4 * 1024 * 1024;
/** What an honest end sends in the time of one proof: a list of its files, in a few pieces. */
const MAX_EARLY = 8;

export function createFileLane({ channel, chunk, mayGo, onMessage, onBreach }: FileLaneOptions): FileLane {
  const early: (Uint8Array | null)[] = [];
  const outbox = createOutbox(channel, chunk, () => performance.now(), { pace: YIELDING, mayGo });
  const assembler = createAssembler({ maxMessage: MAX_FILE_MESSAGE, maxOpen: 1 });
  let proven = false;

  const take = (bytes: Uint8Array | null) => {
    const message = bytes && readWire(bytes);
    switch (message?.code) {
      case 'whole':
        return message.kind === 'file' ? onMessage(message.body) : onBreach('dropped');
      case 'first':
      case 'next': {
        if (channel.readyState === 'open') channel.send(writeGot());
        const got = assembler.add(message);
        if (got.outcome === 'breach') return onBreach('dropped');
        if (got.outcome === 'whole') onMessage(got.bytes);
        return;
      }
      case 'got':
        return outbox.landed();
      default:
        return onBreach('dropped');
    }
  };

  return {
    send: (bytes) => {
      if (outbox.queuedBytes > MAX_WAITING) return false;
      outbox.push('file', bytes);
      return true;
    },
    receive: (bytes) => {
      if (proven) take(bytes);
      else if (early.push(bytes) > MAX_EARLY) onBreach('refused');
    },
    open: () => {
      proven = true;
      for (const bytes of early.splice(0)) take(bytes);
    },
    goOn: outbox.drained,
    clear: outbox.clear,
  };
}
