import { wallTime } from '../../shared/domain/calendar/zones.ts';
import type { Meeting } from '../../shared/domain/meeting.ts';
import { isMeetingOver } from '../../shared/domain/run/meeting-over.ts';
import { deriveRun } from '../../shared/domain/run/run-state.ts';
import type { Instant, TimeZone } from '../../shared/domain/time.ts';
import type { OpeningView } from './paths.ts';

/** The view that the day asks for: Plan before the meeting, Run on its days, its notes after the last one. */
export function viewOfDay({ days, meta, run }: Meeting, now: Instant, ownZone: TimeZone): OpeningView {
  const today = wallTime(now, meta.timeZone ?? ownZone).date;
  const dates = days.map(({ date }) => date).toSorted();
  const [first, last] = [dates[0], dates.at(-1)];
  if (first === undefined || last === undefined) return 'plan';
  if (today > last || isMeetingOver(days, deriveRun(run))) return 'notes';
  return today < first && run.length === 0 ? 'plan' : 'run';
}
