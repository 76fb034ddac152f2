// What the next meeting is like unless someone chooses otherwise.

import { addDays, daysBetween } from '../../../shared/domain/calendar/zones.ts';
import type { Meeting, NextMeeting } from '../../../shared/domain/meeting.ts';
import { isWorkingDay, spreadDays } from '../../../shared/domain/plan/shift-dates.ts';
import type { AgendaTaken } from '../../../shared/domain/series/plan-again.ts';
import { advance, parseRecurrence } from '../../../shared/domain/series/recurrence.ts';
import { nextFirstDay } from '../../../shared/domain/series/series.ts';
import { undatedName } from '../../../shared/domain/series/undated-name.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { type SeriesMeeting, type Span, spanOf } from './neighbours.ts';

export const MAX_DAYS = 10;

export interface NextChoices {
  /** The announcement that is being planned, if any. */
  readonly entry: NextMeeting | null;
  readonly title: string;
  readonly series: string;
  readonly dates: readonly CalendarDate[];
  readonly agenda: AgendaTaken;
  /** Whether to carry over open actions, unfinished topics and open proposals. */
  readonly actions: boolean;
  readonly topics: boolean;
  readonly proposals: boolean;
}

/** The date is the announced one, else by the recurrence rule, else in the rhythm of the series. */
export function defaultChoices(
  { meta, days }: Meeting,
  entry: NextMeeting | null,
  meetings: readonly SeriesMeeting[],
  today: CalendarDate,
): NextChoices {
  const dates = days.map(({ date }) => date);
  const others = meetings.filter(
    (other) => meta.series !== '' && !other.template && other.series === meta.series,
  );
  const held = [...dates.slice(0, 1), ...others.flatMap(({ firstDay }) => firstDay ?? [])];
  const span = entry && spanOf(entry.dates);
  const rule = parseRecurrence(meta.repeat);
  const first =
    span?.first ?? (rule ? advance(rule, addDays(today, -1), ...held).anchor : nextFirstDay(held, today));
  return {
    entry,
    title: entry?.title || undatedName(meta.title),
    series: meta.series || newSeriesName(meta.title, meetings),
    dates: spreadDays(dates, first, span ? daysOf(span, dates) : Math.max(1, dates.length)),
    agenda: 'all',
    actions: true,
    topics: true,
    proposals: true,
  };
}

/** Meetings with the same series name are listed together, so a new series needs a name of its own. */
export function newSeriesName(title: string, meetings: readonly SeriesMeeting[]): string {
  const base = undatedName(title) || t('common.meeting');
  const used = new Set(meetings.map(({ series }) => series));
  let name = base;
  for (let count = 2; used.has(name); count += 1) name = `${base} (${count})`;
  return name;
}

/** A weekend between announced days is none of them, unless this meeting had one. */
function daysOf({ first, last }: Span, dates: readonly CalendarDate[]): number {
  const all = Array.from({ length: daysBetween(first, last) + 1 }, (_, i) => addDays(first, i));
  const wanted = dates.every(isWorkingDay) && isWorkingDay(first) ? all.filter(isWorkingDay) : all;
  return Math.min(MAX_DAYS, wanted.length);
}
