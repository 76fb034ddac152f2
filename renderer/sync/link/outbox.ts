// What waits to be sent on one connection: large messages in pieces, small ones ahead of them, and no more on its way than
// the path carries (congestion-window.ts), since what has left cannot be overtaken any more.

import { createCongestionWindow, type Pace } from './congestion-window.ts';
import type { MessageKind } from './link-types.ts';
import { FIRST_HEADER, NEXT_HEADER, writeFirst, writeNext, writeWhole } from './wire.ts';

/** The part of RTCDataChannel that is needed. */
export interface ByteSink {
  readonly readyState: string;
  readonly bufferedAmount: number;
  bufferedAmountLowThreshold: number;
  /** Has copied the bytes when it returns. */
  send(bytes: Uint8Array<ArrayBuffer>): void;
}

export interface Outbox {
  push(kind: MessageKind, bytes: Uint8Array): void;
  /** Goes on, at the channel's `bufferedamountlow`. */
  drained(): void;
  /** The other end has got one more piece of a large message. */
  landed(): void;
  readonly queuedBytes: number;
  /** Something could not be sent yet. */
  readonly isBusy: boolean;
  clear(): void;
}

interface Bulk {
  readonly kind: MessageKind;
  readonly bytes: Uint8Array;
  readonly stream: number;
  offset: number;
}

/** `bufferedAmount` above which small messages wait, too, and the one at which they go on. */
const HIGH = 1024 * 1024;
const LOW = 256 * 1024;

/** Chromium takes up to 256 KiB at once. */
const LARGEST_PIECE = 64 * 1024;

interface OutboxOptions {
  readonly pace?: Pace;
  /** Asked before each piece of a large message; `drained` goes on. */
  readonly mayGo?: () => boolean;
}

/**
 * `chunk`: bytes of a piece on the wire, of more where the path is fast. `now` in milliseconds. A sink that refuses is about
 * to close: what waits then stays until `clear`.
 */
export function createOutbox(
  sink: ByteSink,
  chunk: number,
  now: () => number,
  { pace, mayGo = () => true }: OutboxOptions = {},
): Outbox {
  const largest = Math.max(chunk, LARGEST_PIECE);
  const buffer = new Uint8Array(largest);
  const small: Uint8Array<ArrayBuffer>[] = [];
  const bulk: Bulk[] = [];
  const congestion = createCongestionWindow(now, pace);
  let waiting = 0;
  let streams = 0;
  sink.bufferedAmountLowThreshold = LOW;

  const send = (bytes: Uint8Array<ArrayBuffer>): boolean => {
    try {
      sink.send(bytes);
      return true;
    } catch (error) {
      if (error instanceof DOMException || error instanceof TypeError) return false;
      throw error;
    }
  };

  const nextPiece = (head: Bulk): Uint8Array<ArrayBuffer> => {
    const size = Math.floor(Math.min(largest, Math.max(chunk, congestion.piece)));
    const room = size - (head.offset === 0 ? FIRST_HEADER : NEXT_HEADER);
    const body = head.bytes.subarray(head.offset, head.offset + room);
    const { kind, stream, bytes } = head;
    const piece =
      head.offset === 0
        ? writeFirst(buffer, kind, stream, bytes.length, body)
        : writeNext(buffer, stream, body);
    head.offset += body.length;
    waiting -= body.length;
    return piece;
  };

  const pump = (): void => {
    if (sink.readyState !== 'open') return;
    while (small.length > 0 && sink.bufferedAmount < HIGH) {
      const message = small[0];
      if (!message || !send(message)) return;
      small.shift();
      waiting -= message.length;
    }
    while (small.length === 0 && bulk.length > 0 && congestion.hasRoom && mayGo()) {
      const head = bulk[0];
      if (!head) return;
      const piece = nextPiece(head);
      if (!send(piece)) return;
      congestion.sent(piece.length);
      if (head.offset === head.bytes.length) bulk.shift();
    }
  };

  return {
    push: (kind, bytes) => {
      if (bytes.length <= chunk - FIRST_HEADER) {
        const message = writeWhole(kind, bytes);
        small.push(message);
        waiting += message.length;
      } else {
        streams = (streams + 1) >>> 0;
        bulk.push({ kind, bytes, stream: streams, offset: 0 });
        waiting += bytes.length;
      }
      pump();
    },
    drained: pump,
    landed: () => {
      congestion.landed();
      pump();
    },
    get queuedBytes() {
      return waiting + Math.max(congestion.bytes, sink.bufferedAmount);
    },
    get isBusy() {
      return waiting > 0;
    },
    clear: () => {
      small.length = 0;
      bulk.length = 0;
      waiting = 0;
    },
  };
}
