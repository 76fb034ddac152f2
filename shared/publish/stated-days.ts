import type { Day, MeetingRecord } from '../domain/meeting.ts';
import { daysAsHeld } from '../domain/run/held-dates.ts';
import { hasMinutes, type PublishOptions } from './publish-options.ts';
import { predates } from './revisions.ts';

/** The days with the dates that a copy gives them: an agenda announces the plan, and the rest report what was held. */
export function statedDays(meeting: MeetingRecord, options: PublishOptions): readonly Day[] {
  const { what, actualTimes, ownZone } = options;
  const isHeld = hasMinutes(what) && (actualTimes || !predates('heldDates', meeting.asVersion));
  return isHeld ? daysAsHeld(meeting, ownZone, predates('dayEnds', meeting.asVersion)) : meeting.days;
}
