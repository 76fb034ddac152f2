// How much of the large messages may be on its way at once: twice what the path carries in one round trip, both measured
// by the other end's receipts (the window of BBR; Cardwell et al., ACM Queue 14-5, 2016). More than that only lies in
// queues, where small messages cannot overtake it. Measured without it on loopback: from about 2 MB on SCTP went on slowly,
// at times only after a second, though no socket had lost anything; most likely the browser's queue between its processes.

export interface CongestionWindow {
  /** Another piece may go. */
  readonly hasRoom: boolean;
  /** Bytes sent and not received yet. */
  readonly bytes: number;
  /** How large the next piece had best be, bytes. */
  readonly piece: number;
  sent(bytes: number): void;
  /** The other end has got the oldest piece. */
  landed(): void;
}

const LEAST = 32 * 1024;
const MOST = 4 * 1024 * 1024;
/** Clocks of pages are coarse. */
const SHORTEST_MS = 0.1;

export interface Pace {
  /** How much may be on its way, of what the path carries in one round trip. */
  readonly gain: number;
  /** What the best rate so far still counts after each piece, 0 to 1. */
  readonly memory: number;
  /** For how long a piece may hold up the path, milliseconds: a small message waits behind it. */
  readonly pieceMs: number;
}

/**
 * Each piece costs both ends some 0.2 ms, whatever its size: a channel's `send` waits for the browser's network thread. So
 * a fast path gets large ones (20 MB on loopback: 2.3 s; in pieces of 16 KiB 3.0 s).
 */
const EAGER: Pace = { gain: 2, memory: 0, pieceMs: 8 };
/**
 * Leaves half as much in the queues of the path. With less to spare, late receipts would slow it down more and more: the
 * best rate counts for a while, and a gain of 1.25 was not enough where they come 0 to 60 ms late.
 */
export const YIELDING: Pace = { gain: 1.5, memory: 0.998, pieceMs: 0 };

/** `now` in milliseconds. */
export function createCongestionWindow(
  now: () => number,
  { gain, memory, pieceMs }: Pace = EAGER,
): CongestionWindow {
  const pieces: { readonly bytes: number; readonly at: number; readonly landed: number }[] = [];
  let flying = 0;
  let landed = 0;
  let window = LEAST;
  let roundTrip = Number.POSITIVE_INFINITY;
  let rate = 0;

  return {
    get hasRoom() {
      return flying < window;
    },
    get bytes() {
      return flying;
    },
    get piece() {
      return rate * pieceMs;
    },
    sent: (bytes) => {
      // The path may be another one since.
      if (pieces.length === 0) roundTrip = Number.POSITIVE_INFINITY;
      pieces.push({ bytes, at: now(), landed });
      flying += bytes;
    },
    landed: () => {
      const piece = pieces.shift();
      if (!piece) return;
      flying -= piece.bytes;
      landed += piece.bytes;
      const time = Math.max(SHORTEST_MS, now() - piece.at);
      roundTrip = Math.min(roundTrip, time);
      rate = Math.max((landed - piece.landed) / time, rate * memory);
      window = Math.min(MOST, Math.max(LEAST, gain * rate * roundTrip));
    },
  };
}
