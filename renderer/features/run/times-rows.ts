// The report as a plain table, for spreadsheets. Pure.

import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { Cell } from '../../../shared/domain/files/csv.ts';
import { formatClock } from '../../../shared/domain/plan/plan-times.ts';
import { minutesOf, type ReportDay } from '../../../shared/domain/run/run-report.ts';
import type { Duration, Instant, TimeZone } from '../../../shared/domain/time.ts';
import { redactReport } from '../../../shared/publish/redact-rows.ts';

const HEAD = ['Date', 'Block', 'Item', 'Planned start', 'Started', 'Planned min', 'Actual min', 'Over min'];

export function timesRows(report: readonly ReportDay[], zone: TimeZone): readonly (readonly Cell[])[] {
  const clock = (at: Instant | null) => (at === null ? null : formatClock(wallTime(at, zone).minutes));
  const minutes = (length: Duration | null) => (length === null ? null : minutesOf(length));
  const rows = redactReport(report).flatMap(({ date, blocks, sums }) => [
    ...blocks.flatMap(({ block, lines }) =>
      lines.map((line): readonly Cell[] => [
        ...[date, block.title, line.title, clock(line.plannedStart), clock(line.start)],
        ...[minutes(line.planned), minutes(line.spent), minutes(line.over)],
      ]),
    ),
    ...sums.map(({ title, planned, spent, over }): readonly Cell[] => [
      ...[date, '', title, null, null, minutes(planned), minutes(spent), minutes(over)],
    ]),
  ]);
  return [HEAD, ...rows];
}
