// What the series page lists, from summaries and registers alone. Pure.

import { dateLocale, formatNearDate } from '../../../shared/domain/calendar/display.ts';
import type { DayFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { DecisionLine, MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { isPast } from '../../../shared/domain/run/meeting-over.ts';
import { taskListId } from '../../../shared/domain/series/next-id.ts';
import { describeRecurrence, type Recurrence } from '../../../shared/domain/series/recurrence.ts';
import { nextMeeting, occurrences } from '../../../shared/domain/series/schedule.ts';
import { EMPTY_PLAN, type SeriesPlan } from '../../../shared/domain/series/series-plan.ts';
import {
  inOrder,
  type Registers,
  type Series,
  seriesIn,
} from '../../../shared/domain/series/series-registers.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { t, translate } from '../../../shared/i18n/translate.ts';
import { type ListedSeries, type MeetingSummary, summaryOf } from '../../session/series/series-list.ts';

export interface Upcoming {
  readonly next: MeetingSummary | null;
  /** By date, skipped and deleted ones included. */
  readonly later: readonly MeetingSummary[];
  readonly hasMore: boolean;
}

function byDate(a: MeetingSummary, b: MeetingSummary): number {
  const [first, second] = [a.firstDay ?? 'none', b.firstDay ?? 'none'];
  return first < second ? -1 : Number(first > second) || (a.startMinutes ?? 0) - (b.startMinutes ?? 0);
}

/** The next meeting and `count` after it: those that exist, and what the rule gives. */
export function upcomingOf(
  { document, meetings }: ListedSeries,
  all: readonly MeetingSummary[],
  today: CalendarDate,
  count: number,
): Upcoming {
  const deleted = all.filter(
    ({ seriesId, kind, deletedAt, isUntouched }) =>
      document && seriesId === document.id && !kind && deletedAt !== null && !isUntouched,
  );
  const rows = [...meetings, ...deleted].filter((each) => !each.waiting && !isPast(each, today));
  let nextId: MeetingId | undefined;
  if (document?.plan) {
    nextId = nextMeeting(document.id, document.plan, all, today)?.id;
    let open = 0;
    for (const each of occurrences(document.id, document.plan, all, today)) {
      if (each.meeting && !each.meeting.isUntouched) continue;
      rows.push({ ...summaryOf(document, each), isSkipped: each.isSkipped });
      if (!each.isSkipped && !each.meeting && ++open > count + 1) break;
    }
  }
  rows.sort(byDate);
  const isOn = ({ isSkipped, deletedAt }: MeetingSummary): boolean => !isSkipped && deletedAt === null;
  const next = rows.find((each) => (nextId ? each.id === nextId : isOn(each) && !each.mergedFrom)) ?? null;
  const later = rows.filter((each) => each !== next);
  const beyond = later.filter(isOn)[count];
  return {
    next,
    later: beyond ? later.slice(0, later.indexOf(beyond)) : later,
    hasMore: beyond !== undefined,
  };
}

/** The latest first. */
export function pastOf({ meetings }: ListedSeries, today: CalendarDate): readonly MeetingSummary[] {
  return meetings.filter((each) => !each.waiting && isPast(each, today)).sort((a, b) => byDate(b, a));
}

/** How many meetings are known to belong to the series, and have no content here. `sharesLink`: it came by the series' link. */
export function missingCount(
  series: string,
  all: readonly MeetingSummary[],
  sharesLink: (id: MeetingId) => boolean,
): number {
  const missing = new Set<string>();
  for (const { id, seriesId, plan, waiting, deletedAt } of all) {
    if (deletedAt !== null) continue;
    if (waiting && (seriesId === series || sharesLink(id))) missing.add(id);
    if (plan && seriesId === series)
      for (const [member, isIn] of Object.entries(plan.members)) if (isIn) missing.add(member);
  }
  for (const { id, waiting, deletedAt } of all) if (!waiting || deletedAt !== null) missing.delete(id);
  for (const id of [series, taskListId(series as MeetingId)]) missing.delete(id);
  return missing.size;
}

/** Also of meetings that share only a name. */
export function registersOf(all: Registers, key: string): Series {
  const series = seriesIn(all, key as MeetingId);
  if (series.all.length > 0) return series;
  const named = all.registers.filter((each) => !each.seriesId && !each.kind && each.series === key);
  return { ...series, plan: EMPTY_PLAN, all: named.sort(inOrder) };
}

export interface SeriesDecision {
  readonly line: DecisionLine;
  readonly of: MeetingRegister;
  readonly isReplaced: boolean;
}

/** The latest `count`, the latest first. Only a later decision can replace one, so older meetings are not read. */
export function latestDecisions({ all }: Pick<Series, 'all'>, count: number): readonly SeriesDecision[] {
  const found: SeriesDecision[] = [];
  const replaced = new Set<string | null>();
  for (const of of all.toReversed()) {
    if (found.length >= count) break;
    if (of.kind) continue;
    for (const { replaces } of of.decisions) replaced.add(replaces);
    for (const line of of.decisions.toReversed()) found.push({ line, of, isReplaced: replaced.has(line.id) });
  }
  return found.slice(0, count);
}

/** The rule that holds today, and the changes to come. Its weekdays and dates are those of the meetings' zone. */
export function ruleWords({ rules }: Pick<SeriesPlan, 'rules'>, day: DayFormat): string {
  const today = day.meetingDate;
  const words = (rule: Recurrence | null | undefined): string =>
    rule ? translate(describeRecurrence(rule, dateLocale())) : t('plan.repeat.never');
  const ahead = rules.slice(
    Math.max(
      0,
      rules.findLastIndex(({ from }) => from <= today),
    ),
  );
  const [first, ...changes] = ahead[0]?.rule || ahead.length < 2 ? ahead : ahead.slice(1);
  const text = [
    words(first?.rule),
    ...changes.flatMap(({ from, rule }, at) =>
      words(rule) === words((changes[at - 1] ?? first)?.rule)
        ? []
        : t('series.rule.from', { date: formatNearDate(from, today), rule: words(rule) }),
    ),
  ].join(' · ');
  return first?.rule ? day.in('meeting').labelDate(text) : text;
}
