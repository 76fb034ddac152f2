// The dates of a series and its meetings on them. Every device computes them from the rule: nothing plans ahead.

import type { MeetingId } from '../ids.ts';
import { type MeetingDates, plannedDayOf } from '../run/held-dates.ts';
import type { CalendarDate } from '../time.ts';
import { occurrenceId } from './next-id.ts';
import { regularDates, type SeriesFacts, type SeriesPlan } from './series-plan.ts';

export interface Dated extends SeriesFacts, MeetingDates {
  readonly id: MeetingId;
  readonly isOver: boolean;
  readonly deletedAt?: number | null;
}

export interface Occurrence<M> {
  /** Its regular date. */
  readonly date: CalendarDate;
  /** Opening this id creates the meeting where there is none. */
  readonly id: MeetingId;
  /** `null` while nobody has changed it. It may be deleted here, or moved to another date. */
  readonly meeting: M | null;
  readonly isSkipped: boolean;
}

/** From `first` on. `all`: the documents of this device, deleted ones included. */
export function* occurrences<M extends Dated>(
  series: MeetingId,
  plan: SeriesPlan,
  all: readonly M[],
  first: CalendarDate,
): Generator<Occurrence<M>> {
  const meetings = meetingsOf(series, all);
  const known = new Set<string>(all.flatMap(({ id, firstDay, kind }) => (firstDay || kind ? id : [])));
  const lacksMember = Object.entries(plan.members).some(([id, isMember]) => isMember && !known.has(id));
  for (const date of regularDates(plan, first)) {
    const id = occurrenceId(series, date);
    if (plan.members[id] === false) continue;
    const found = meetings.filter(
      (each) => each.id === id || each.occurrence === date || (plannedDayOf(each) === date && isOn(each)),
    );
    const meeting = found.find(isOn) ?? found[0] ?? null;
    // The meeting that began the series has an id of its own. It may be private, or not have arrived.
    if (!meeting && lacksMember && date === plan.since) continue;
    const isSkipped = meeting ? meeting.isSkipped === true : plan.skipped.includes(date);
    yield { date, id: meeting?.id ?? id, meeting, isSkipped };
  }
}

/** The meeting that comes next, or is on today: by the rule, or one that stands beside it. */
export function nextMeeting<M extends Dated>(
  series: MeetingId,
  plan: SeriesPlan,
  all: readonly M[],
  today: CalendarDate,
): Occurrence<M> | null {
  const [planned] = meetingsOf(series, all)
    .filter((each) => isOn(each) && !each.isOver && each.lastDay !== null && each.lastDay >= today)
    .toSorted((a, b) => (a.firstDay ?? '').localeCompare(b.firstDay ?? ''));
  for (const each of occurrences(series, plan, all, today)) {
    if (planned?.firstDay && planned.firstDay <= each.date) break;
    if (!each.meeting && !each.isSkipped) return each;
  }
  if (!planned?.firstDay) return null;
  return { date: planned.occurrence ?? planned.firstDay, id: planned.id, meeting: planned, isSkipped: false };
}

/** The meetings of a series that was merged into it take none of its dates, and are never its next meeting. */
function meetingsOf<M extends Dated>(series: MeetingId, all: readonly M[]): readonly M[] {
  return all.filter(
    ({ seriesId, mergedFrom, kind, isUntouched, deletedAt }) =>
      (mergedFrom ?? seriesId) === series && !kind && (!isUntouched || deletedAt),
  );
}

function isOn({ deletedAt, isSkipped }: Dated): boolean {
  return !deletedAt && !isSkipped;
}
