// A guest's first copy of a meeting comes in parts, and only the last may say that the meeting is over or published.

import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { MeetingSync, SyncStatus } from '../../sync-types.ts';

function isWaiting({ state, nobodyElse, lastConfirmedAt }: SyncStatus): boolean {
  return (state === 'looking' || state === 'connecting') && !nobodyElse && lastConfirmedAt === null;
}

/** Whether no more parts are expected, so that the app may write by itself. */
export function isWhole({ room, status }: MeetingSync): boolean {
  return !room.getState().room?.guest || !isWaiting(status.getState());
}

export function whenWhole({ status }: MeetingSync, run: () => void): Dispose {
  return status.subscribe((now, before) => isWaiting(before) && !isWaiting(now) && run());
}
