// On a strained page, holds the small frames of edits and presence, and hands over each peer's together.

import { throttle } from '../../../shared/base/debounce.ts';
import { strainedWait } from '../strain.ts';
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
  let takenAt = Number.NEGATIVE_INFINITY;
  const flushLater = throttle(flush);

  function flush(): void {
    if (held.size === 0) return;
    const batch = held;
    [held, heldBytes, takenAt] = [new Map(), 0, performance.now()];
    flushLater.cancel();
    for (const [peer, frames] of batch) take(peer, frames);
  }

  return {
    hold: (peer, frame, bytes) => {
      const waitMs = strainedWait(takenAt);
      const isLive = frame.parts.every((part) => part.type === 'presence' || part.step === 'update');
      const fits = isLive && heldBytes + bytes <= MAX_HELD_BYTES;
      if (!fits || (waitMs === 0 && held.size === 0)) {
        flush();
        takenAt = performance.now();
        return false;
      }
      held.set(peer, [...(held.get(peer) ?? []), frame]);
      heldBytes += bytes;
      if (waitMs > 0) flushLater.after(waitMs);
      else flush();
      return true;
    },
    flush,
  };
}
