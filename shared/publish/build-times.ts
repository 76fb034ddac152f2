// Planned against actual as an annex: what each item of the days that were held was to take, and took.

import { wallTime } from '../domain/calendar/zones.ts';
import type { Day, MeetingRecord } from '../domain/meeting.ts';
import { formatClock } from '../domain/plan/plan-times.ts';
import { endWord } from '../domain/run/pace-word.ts';
import {
  deltaWord,
  heldDays,
  minutesOf,
  type ReportLine,
  reportRun,
  type Totals,
  timesWord,
} from '../domain/run/run-report.ts';
import { deriveRun } from '../domain/run/run-state.ts';
import type { BuildContext } from './build-context.ts';
import { dayHeading } from './build-days.ts';
import type { PrintMinutes, PrintTimes, PrintTimesRow } from './printable.ts';

export const TIMES_TITLE = 'Planned against actual';

/** `numberOf` counts the days of the whole meeting, whichever of them are printed. */
export function buildTimes(
  record: MeetingRecord,
  context: BuildContext,
  numberOf: (day: Pick<Day, 'id'>) => number,
): readonly PrintTimes[] {
  const { zone, options } = context;
  if (!options.timesTable || zone === null) return [];
  return heldDays(reportRun(record.days, deriveRun(record.run), zone)).map((report) => ({
    heading: dayHeading(report.day, numberOf(report.day)),
    times: [
      timesWord(report, (at) => formatClock(wallTime(at, zone).minutes)),
      ...(report.late === null ? [] : [endWord(report.late).text.toLowerCase()]),
    ].join(', '),
    rows: report.blocks.flatMap(({ lines }) => lines.map((line) => buildRow(line, context))),
    sums: report.sums.map(({ title, ...minutes }) => ({ title, ...minuteWords(minutes) })),
  }));
}

function buildRow(line: ReportLine, { referTo, zone }: BuildContext): PrintTimesRow {
  const { item, title, start } = line;
  return {
    item: { number: '', anchor: '', ...referTo(item), title },
    start: start === null || zone === null ? '' : formatClock(wallTime(start, zone).minutes),
    ...minuteWords(line),
    // What is live while this is printed has taken nothing yet that could be counted.
    ...(line.spent === null && { actual: start === null ? 'not run' : 'not over' }),
  };
}

function minuteWords({
  planned,
  spent,
  over,
}: { readonly [K in keyof Totals]: Totals[K] | null }): PrintMinutes {
  return {
    planned: planned === null ? '' : String(minutesOf(planned)),
    actual: spent === null ? '' : String(minutesOf(spent)),
    over: over === null ? '' : deltaWord(over),
  };
}
