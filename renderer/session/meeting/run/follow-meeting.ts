// A meeting for a window that only shows it, beside the one in which it is open: what that one writes comes in from the
// disk, the room's time by word. It never writes, and is nobody in the room.

import { createStore, type StoreApi } from 'zustand/vanilla';
import { ok, type Result } from '../../../../shared/base/result.ts';
import { watchMeeting } from '../../../../shared/doc/read-meeting.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import type { OpenError } from '../../../storage/log/open-error.ts';
import type { Services } from '../../services.tsx';
import { openTimerLine, type TimerLine } from './timer-line.ts';

export interface FollowedMeeting {
  readonly id: MeetingId;
  readonly meeting: StoreApi<Meeting>;
  readonly line: Omit<TimerLine, 'dispose'>;
  /** Others may press as well: without a window in their room this one would not hear of it. */
  readonly room: StoreApi<{ readonly isShared: boolean }>;
  dispose(): Promise<void>;
}

export async function followMeeting(
  { library, now }: Pick<Services, 'library' | 'now'>,
  id: MeetingId,
): Promise<Result<FollowedMeeting, OpenError>> {
  const opened = await library.open(id, 'follow');
  if (!opened.ok) return opened;
  const stored = opened.value;
  const mirror = watchMeeting(stored.doc, (next) => meeting.setState(next, true));
  const meeting = createStore<Meeting>(() => mirror.current);
  const line = openTimerLine(id, now);
  const room = createStore(() => ({ isShared: false }));
  // It may be shared while its timer is on the wall.
  const offRoom = library.settings.watch(`room:${id}`, ({ room: own }) => {
    room.setState({ isShared: own !== null && !own.offline });
  });
  return ok({
    id,
    meeting,
    line,
    room,
    dispose: async () => {
      offRoom();
      line.dispose();
      mirror.dispose();
      await stored.close();
    },
  });
}
