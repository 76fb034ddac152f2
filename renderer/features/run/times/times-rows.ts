// The report as a plain table, for spreadsheets. Pure.

import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { Cell } from '../../../../shared/domain/files/csv.ts';
import { formatClock, hasPlannedLength } from '../../../../shared/domain/plan/plan-times.ts';
import { minutesOf, type ReportDay } from '../../../../shared/domain/run/run-report.ts';
import type { Duration, Instant, TimeZone } from '../../../../shared/domain/time.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { redactReport } from '../../../../shared/publish/redact-rows.ts';
import { itemTitle } from '../../../session/meeting/agenda/item-title.ts';

const HEAD: readonly MessageKey[] = [
  'common.date',
  'run.times.section',
  'run.item',
  'run.times.plannedStart',
  'run.times.started',
  'run.times.plannedMinutes',
  'run.times.actualMinutes',
  'run.times.overMinutes',
];

export function timesRows(report: readonly ReportDay[], zone: TimeZone): readonly (readonly Cell[])[] {
  const clock = (at: Instant | null) => (at === null ? null : formatClock(wallTime(at, zone).minutes));
  const minutes = (length: Duration | null) => (length === null ? null : minutesOf(length));
  const isTimed = report.some(({ day }) => hasPlannedLength(day));
  const overrun = (length: Duration | null) => (isTimed ? minutes(length) : null);
  const rows = redactReport(report).flatMap(({ day, date, blocks, sums }) => [
    ...blocks.flatMap(({ block, lines }) =>
      lines.map((line): readonly Cell[] => [
        // A day can go on at another date.
        line.start === null ? date : wallTime(line.start, zone).date,
        ...[block.title, itemTitle([day], line.item), clock(line.plannedStart), clock(line.start)],
        ...[minutes(line.planned), minutes(line.spent), overrun(line.over)],
      ]),
    ),
    ...sums.map(({ kind, planned, spent, over }): readonly Cell[] => [
      ...[date, '', t(`run.times.sum.${kind}`), null, null, minutes(planned), minutes(spent), overrun(over)],
    ]),
  ]);
  return [HEAD.map((key) => t(key)), ...rows];
}

/** "Planned 10:00–11:30 · Actual 10:20–12:20", or "Started 10:20" while it runs. */
export function timesWord(
  { day, date, plannedStart, plannedEnd, moved, held }: ReportDay,
  clock: (at: Instant) => string,
): string {
  const range = (by: number) =>
    plannedStart &&
    plannedEnd && { start: clock((plannedStart + by) as Instant), end: clock((plannedEnd + by) as Instant) };
  const [announced, shifted] = [range(0), moved && range(moved)];
  const on = day.date === date ? '' : `${formatDate(day.date, 'short')}, `;
  const planned = announced && t('run.times.plannedRange', { ...announced, start: on + announced.start });
  const movedTo = shifted && t('run.times.movedRange', shifted);
  const actual = (held?.sittings ?? []).map(({ start, end }) =>
    end === null
      ? t('run.startedAt', { start: clock(start) })
      : t('run.times.actualRange', { start: clock(start), end: clock(end) }),
  );
  return [planned, movedTo, ...actual].filter(Boolean).join(' · ');
}
