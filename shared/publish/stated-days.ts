import type { Day, MeetingRecord } from '../domain/meeting.ts';
import { daysAsHeld } from '../domain/run/held-dates.ts';
import { predates } from './layout-revisions.ts';
import { hasMinutes, type PublishOptions } from './publish-options.ts';

/** The days with the dates that a copy gives them: an agenda announces the plan, and the rest report what was held. */
export function statedDays(meeting: MeetingRecord, options: PublishOptions): readonly Day[] {
  const { what, actualTimes, ownZone } = options;
  const isHeld = hasMinutes(what) && (actualTimes || !predates('heldDates', options));
  return isHeld ? daysAsHeld(meeting, ownZone, predates('dayEnds', options)) : meeting.days;
}
