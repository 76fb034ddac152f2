// A shared meeting that is running stays open while the user looks at Home, Settings or the task report, so that they
// stay present for the others. At most one per window; background sync covers the rest.

import type { Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import type { Library } from '../../storage/library.ts';
import type { OpenMeeting } from './open-meeting.ts';

const parked = new WeakMap<Library, { readonly open: OpenMeeting; readonly watchers: readonly Dispose[] }>();

/** Closes the meeting now, or once it stops running, stops being shared or is deleted. */
export function parkOrClose(library: Library, open: OpenMeeting): void {
  if (!isLive(open)) {
    close(open);
    return;
  }
  close(take(library));
  const check = (): void => {
    if (!isLive(open)) close(takeParked(library, open.id));
  };
  const offList = library.watch((list) => {
    if (list.find(({ id }) => id === open.id)?.deletedAt !== null) close(takeParked(library, open.id));
  });
  parked.set(library, {
    open,
    watchers: [offList, open.meeting.subscribe(check), open.sync.room.subscribe(check)],
  });
  open.sync.setCaret(null);
  open.sync.setPlace({ view: '', item: null });
}

export function takeParked(library: Library, id: MeetingId): OpenMeeting | null {
  return parked.get(library)?.open.id === id ? take(library) : null;
}

function take(library: Library): OpenMeeting | null {
  const entry = parked.get(library);
  parked.delete(library);
  for (const stop of entry?.watchers ?? []) stop();
  return entry?.open ?? null;
}

function close(open: OpenMeeting | null): void {
  open?.dispose().catch(console.error);
}

function isLive({ meeting, sync }: OpenMeeting): boolean {
  const { room } = sync.room.getState();
  if (!room || room.offline || room.ended) return false;
  const { item, phase } = deriveRun(meeting.getState().run);
  return item !== null && phase !== 'ended';
}
