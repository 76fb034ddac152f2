import type { Day } from '../meeting.ts';

/** What is started and ended. A one-day meeting never mentions days. */
export function runUnit(days: readonly Day[]): 'day' | 'meeting' {
  return days.length > 1 ? 'day' : 'meeting';
}
