import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { isMeetingOver } from '../../../shared/domain/run/meeting-over.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import type { Instant, TimeZone } from '../../../shared/domain/time.ts';
import type { OpeningView } from './paths.ts';

/** Where an invite or a link opens: Plan before the meeting, Run from its first day on, and its notes once it was ended. */
export function viewOfDay({ days, meta, run }: Meeting, now: Instant, ownZone: TimeZone): OpeningView {
  const today = wallTime(now, meta.timeZone ?? ownZone).date;
  const [first] = days.map(({ date }) => date).toSorted();
  if (first === undefined) return 'plan';
  if (isMeetingOver(days, deriveRun(run))) return 'notes';
  return today < first && run.length === 0 ? 'plan' : 'run';
}
