import type { Day } from '../meeting.ts';
import type { TimeZone } from '../time.ts';
import type { RunState } from './run-state.ts';
import { runningDay } from './running-day.ts';

/** What is started and ended. A one-day meeting never mentions days. */
export function runUnit(days: readonly Day[]): 'day' | 'meeting' {
  return days.length > 1 ? 'day' : 'meeting';
}

/** What *End* ends now: with its last day, the meeting. */
export function endUnit(days: readonly Day[], run: RunState, zone: TimeZone): 'day' | 'meeting' {
  return days.length > 1 && runningDay(days, run, zone) !== days.at(-1) ? 'day' : 'meeting';
}
