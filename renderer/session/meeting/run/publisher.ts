// Whether this user is likely to publish the open meeting, so that it pays to start the typesetter ahead.

import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { isMeetingOver } from '../../../../shared/domain/run/meeting-over.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { isReadOnly } from '../../library/rooms/room-memory.ts';
import type { Services } from '../../services.tsx';
import type { OpenMeeting } from '../open-meeting.ts';
import { readRunners } from './use-runners.ts';

type User = Pick<Services, 'me' | 'ownZone'>;

/** An editor counts if they run the meeting, as its host, chair and note taker do, or have ended it. */
export function isPublisher(open: OpenMeeting, user: User): boolean {
  if (isReadOnly(open.sync.room.getState().room)) return false;
  const endedBy = open.meeting.getState().run.findLast(({ type }) => type === 'end')?.by;
  return (Boolean(endedBy) && endedBy === user.me.name) || readRunners(open, user).includesMe;
}

export function hasMinutesToPublish(open: OpenMeeting, user: User): boolean {
  const { days, run, publications } = open.meeting.getState();
  return publications.length === 0 && isMeetingOver(days, deriveRun(run)) && isPublisher(open, user);
}

/** The last of several items is running. A meeting with only one may have just begun. */
export function willSoonPublish(open: OpenMeeting, user: User): boolean {
  const { days, run } = open.meeting.getState();
  const items = agendaItems(days).filter(({ kind, cancelled }) => kind === 'topic' && cancelled === null);
  return items.length > 1 && items.at(-1)?.id === deriveRun(run).item && isPublisher(open, user);
}
