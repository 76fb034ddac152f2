// What the next meeting is like unless someone chooses otherwise.

import { addDays, daysBetween } from '../../../shared/domain/calendar/zones.ts';
import type { Meeting, NextMeeting } from '../../../shared/domain/meeting.ts';
import { isWorkingDay, spreadDays } from '../../../shared/domain/plan/shift-dates.ts';
import { plannedDayOf } from '../../../shared/domain/run/held-dates.ts';
import type { AgendaTaken } from '../../../shared/domain/series/plan-again.ts';
import { nextFirstDay } from '../../../shared/domain/series/series.ts';
import { namesAnnounced, undatedName } from '../../../shared/domain/series/undated-name.ts';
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
}

/** The date is the announced one, else in the rhythm of the series. */
export function defaultChoices(
  { meta, days }: Meeting,
  entry: NextMeeting | null,
  /** The other meetings of its series. */
  others: readonly SeriesMeeting[],
  today: CalendarDate,
): NextChoices {
  const dates = days.map(({ date }) => date);
  const held = [...dates.slice(0, 1), ...others.flatMap((each) => plannedDayOf(each) ?? [])];
  const span = entry && spanOf(entry.dates);
  const first = span?.first ?? nextFirstDay(held, today);
  return {
    entry,
    title: entry && namesAnnounced(entry.title) ? entry.title : undatedName(meta.title),
    series: meta.series || undatedName(meta.title) || t('common.meeting'),
    dates: spreadDays(dates, first, span ? daysOf(span, dates) : Math.max(1, dates.length)),
    agenda: 'all',
  };
}

/** A weekend between announced days is none of them, unless this meeting had one. */
function daysOf({ first, last }: Span, dates: readonly CalendarDate[]): number {
  const all = Array.from({ length: daysBetween(first, last) + 1 }, (_, i) => addDays(first, i));
  const wanted = dates.every(isWorkingDay) && isWorkingDay(first) ? all.filter(isWorkingDay) : all;
  return Math.min(MAX_DAYS, wanted.length);
}
