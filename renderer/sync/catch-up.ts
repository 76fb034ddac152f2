// Tells listeners when a catch-up begins and ends: the changes that arrive between connecting and being in sync.

import * as Y from 'yjs';
import type { Dispose } from '../../shared/base/disposer.ts';
import type { CatchUpListener } from './transport.ts';
import type { PeerChange } from './validation/peer-change.ts';

/** A catch-up also ends after this long without a change. */
const QUIET_MS = 3_000;

export interface CatchUps {
  listen(listener: CatchUpListener): Dispose;
  opened(change: PeerChange): void;
  isOpen(change: PeerChange): boolean;
  /** A change is about to get into the document. */
  changing(change: PeerChange): void;
  /** Both ends are equal, or the link is closed. */
  settled(change: PeerChange): void;
  /** `waiting`: more is on its way over that link. */
  tick(waiting: (change: PeerChange) => boolean): void;
}

export function createCatchUps(doc: Y.Doc, now: () => number): CatchUps {
  const listeners = new Set<CatchUpListener>();
  const open = new Map<PeerChange, { before: Uint8Array | null; last: number }>();

  const settled = (change: PeerChange) => {
    const before = open.get(change)?.before;
    open.delete(change);
    if (!before) return;
    const caught = { from: change.from, before, after: Y.encodeStateVector(doc) };
    for (const listener of listeners) listener.end?.(caught);
  };

  return {
    listen: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    opened: (change) => open.set(change, { before: null, last: now() }),
    isOpen: (change) => open.has(change),
    changing: (change) => {
      const catchUp = open.get(change);
      if (!catchUp) return;
      catchUp.last = now();
      if (catchUp.before) return;
      catchUp.before = Y.encodeStateVector(doc);
      for (const listener of listeners) listener.begin?.(change.from);
    },
    settled,
    tick: (waiting) => {
      for (const [change, { last }] of open)
        if (now() - last >= QUIET_MS && !waiting(change)) settled(change);
    },
  };
}
