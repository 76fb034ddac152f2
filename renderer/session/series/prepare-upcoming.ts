// Keeps the next meeting of each series ready: created once the last one is over, with every open action.

import { addDays, wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { isClosed } from '../../../shared/domain/series/carried-status.ts';
import { nextMeetingId } from '../../../shared/domain/series/next-id.ts';
import type { MeetingSummary } from '../../storage/meeting-summary.ts';
import { readRoomMemory, roomKey } from '../library/rooms/room-memory.ts';
import { carryLateActions, listMeetings, planNextStored, type SeriesServices } from './plan-next.ts';
import { readPlanned } from './planned.ts';

/** `open` is left alone, because its actions may be half typed. */
export async function prepareUpcoming(
  services: SeriesServices,
  registers: readonly MeetingRegister[],
  open: MeetingId | null,
): Promise<void> {
  const { library, now, ownZone } = services;
  const [meetings, planned] = await Promise.all([listMeetings(library), readPlanned(library)]);
  const byId = new Map<string, MeetingSummary>(meetings.map((meeting) => [meeting.id, meeting]));
  const isPast = ({ isOver, live, lastDay, timeZone }: MeetingSummary): boolean =>
    isOver ||
    (lastDay !== null && (live ? addDays(lastDay, 1) : lastDay) < wallTime(now(), timeZone ?? ownZone).date);

  const prepare = async (meeting: MeetingSummary): Promise<void> => {
    const { id, series, firstDay } = meeting;
    const known = planned[id];
    if (known) {
      const next = byId.get(known.next);
      if (!next || next.deletedAt !== null || next.live || isPast(next)) return;
      const actions = registers.find((register) => register.meeting === id)?.actions ?? [];
      if (actions.some((action) => !isClosed(action) && !known.actions.includes(action.id)))
        await carryLateActions(services, id, next.id, known.actions);
    } else if (meeting.repeat && isPast(meeting) && !byId.has(nextMeetingId(id))) {
      if (
        series &&
        meetings.some(
          (other) => other.series === series && !other.template && (other.firstDay ?? '') > (firstDay ?? ''),
        )
      )
        return;
      // Guests get the next meeting from its host.
      const { room } = readRoomMemory(await library.settings.get(roomKey(id)), id);
      if (!room?.guest) await planNextStored(services, id);
    }
  };
  for (const meeting of meetings) {
    if (meeting.id === open || meeting.deletedAt !== null || meeting.template) continue;
    await prepare(meeting).catch((error: unknown) =>
      console.warn('The next meeting could not be prepared', error),
    );
  }
}
