// Between beats, holds the small frames of edits and presence, and hands over each peer's together.

import { atBeat, isBetweenBeats } from '../../stores/beat.ts';
import type { Frame } from './messages.ts';
import type { Peer } from './peer.ts';

export interface Inbox {
  /** False: the frame is to be taken now. Those before it have been. */
  hold(peer: Peer, frame: Frame, bytes: number): boolean;
  flush(): void;
}

const MAX_HELD_BYTES = 16 * 1024;

export function createInbox(take: (peer: Peer, frames: readonly Frame[]) => void): Inbox {
  let held = new Map<Peer, Frame[]>();
  let heldBytes = 0;

  function flush(): void {
    if (held.size === 0) return;
    const batch = held;
    [held, heldBytes] = [new Map(), 0];
    for (const [peer, frames] of batch) take(peer, frames);
  }

  return {
    hold: (peer, frame, bytes) => {
      const isLive = frame.parts.every((part) => part.type === 'presence' || part.step === 'update');
      const fits = isLive && heldBytes + bytes <= MAX_HELD_BYTES;
      if (!fits || !isBetweenBeats()) {
        flush();
        return false;
      }
      held.set(peer, [...(held.get(peer) ?? []), frame]);
      heldBytes += bytes;
      atBeat(flush);
      return true;
    },
    flush,
  };
}
