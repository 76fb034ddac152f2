// Cumulative acknowledgements for the frames of one connection, in both directions. They tell which of our own changes,
// counted by a running version, the peer has.

import type { Position } from './messages.ts';

export interface Acks {
  /** The position of the next frame that we send. With it, the peer has been sent our changes up to `version`. */
  next(version: number | null): Position;
  /** From the next frame on, the peer lacks nothing that came before. Until then acknowledgements confirm nothing. */
  markComplete(): void;
  /** An update was left out. */
  markIncomplete(): void;
  /** Takes the peer's acknowledgement, and returns the version that it confirms, or 0. */
  confirm(ack: Position): number;
  /** A frame is in our document. `isWhole`: it had everything, so that earlier frames no longer matter. */
  applied(position: Position, isWhole: boolean): void;
  /** What we can acknowledge. */
  received(): Position;
}

const MAX_TRACKED = 4_096;

export function createAcks(epoch: number): Acks {
  let lastSent = 0;
  let isComplete = false;
  let unacknowledged: { readonly seq: number; readonly version: number }[] = [];
  let received: Position = { epoch: 0, seq: 0 };
  /** Small frames overtake large ones, and updates wait for their dependencies. */
  const outOfOrder = new Set<number>();

  return {
    next: (version) => {
      lastSent += 1;
      if (isComplete && version !== null) unacknowledged.push({ seq: lastSent, version });
      if (unacknowledged.length > MAX_TRACKED) unacknowledged.shift();
      return { epoch, seq: lastSent };
    },
    markComplete: () => {
      isComplete = true;
    },
    markIncomplete: () => {
      isComplete = false;
    },
    confirm: (ack) => {
      if (ack.epoch !== epoch) return 0;
      const version = unacknowledged.findLast(({ seq }) => seq <= ack.seq)?.version ?? 0;
      unacknowledged = unacknowledged.filter(({ seq }) => seq > ack.seq);
      return version;
    },
    applied: (position, isWhole) => {
      let seq = isWhole ? Math.max(received.seq, position.seq) : received.seq;
      if (outOfOrder.size < MAX_TRACKED || position.seq === seq + 1) outOfOrder.add(position.seq);
      while (outOfOrder.has(seq + 1)) seq += 1;
      if (seq > received.seq) for (const each of outOfOrder) if (each <= seq) outOfOrder.delete(each);
      received = { epoch: position.epoch, seq };
    },
    received: () => received,
  };
}
