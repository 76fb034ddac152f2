import type { StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';

/** Holds a Web Lock from the start of a day to its end, pauses included: Chromium freezes no hidden tab that has one. */
export function preventFreezing(meeting: StoreApi<Meeting>): Dispose {
  let release: Dispose | null = null;
  const hold = (isWanted: boolean): void => {
    if (!isWanted) release?.();
    release = isWanted ? (release ?? takeLock()) : null;
  };
  const look = ({ run }: Meeting): void => hold(['running', 'paused'].includes(deriveRun(run).phase));
  look(meeting.getState());
  const off = meeting.subscribe((next, before) => next.run === before.run || look(next));
  return () => {
    off();
    hold(false);
  };
}

function takeLock(): Dispose {
  let release: Dispose = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  // Shared, so that every window holds it at once. A page on plain HTTP has no Web Locks.
  navigator.locks?.request('quorum:running', { mode: 'shared' }, () => released).catch(console.warn);
  return release;
}
