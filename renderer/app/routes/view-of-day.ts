import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { datesOfMeeting } from '../../../shared/domain/run/held-dates.ts';
import { isMeetingOver } from '../../../shared/domain/run/meeting-over.ts';
import { type OpeningView, openingView } from '../../../shared/domain/run/opening-view.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import type { Instant, TimeZone } from '../../../shared/domain/time.ts';

/** Where an invite or a link opens: Plan before the meeting, Run from its first day on, and its record once it has ended. */
export function viewOfDay(meeting: Meeting, now: Instant, ownZone: TimeZone): OpeningView {
  const { days, meta, run, publications } = meeting;
  if (meta.kind || meta.template) return 'plan';
  const state = deriveRun(run);
  return openingView(
    {
      ...datesOfMeeting(meeting),
      isLive: state.item !== null,
      isOver: isMeetingOver(days, state),
      isBetweenDays: state.phase === 'ended',
      isPublished: publications.length > 0,
    },
    wallTime(now, meta.timeZone ?? ownZone).date,
  );
}
