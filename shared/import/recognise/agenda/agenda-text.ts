// An agenda without a page around it: lines with times or lengths, as they stand in a mail. They are read as they are when
// pasted into a plan; what stands above the first of them is the head of the page.

import { wallTime } from '../../../domain/calendar/zones.ts';
import type { MeetingRecord, RecordItem } from '../../../domain/meeting.ts';
import type { TimeZone } from '../../../domain/time.ts';
import { EMPTY_RICH_DOC } from '../../../text/rich-text.ts';
import { pastedParts } from '../../paste/paste-rows.ts';
import { LONGEST_PASTE } from '../../paste/paste-text.ts';
import { readPastedAgenda } from '../../paste-agenda.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { firstLine } from '../../tree/first-line.ts';
import { linesOf, oneLine } from '../../tree/html-text.ts';
import type { Page, PagePart } from '../../tree/page.ts';
import { datesOf, isDateLine } from '../dates/read-dates.ts';
import { linesWithin } from '../label-lines.ts';
import { placeParts } from '../place-parts.ts';
import { type ImportOptions, readRecord } from '../read-record.ts';
import { zoneOf } from '../vocabulary.ts';
import { NO_DATE } from './build-agenda.ts';
import { readItemLine } from './item-line.ts';

/** One such line may stand in any letter. */
const FEWEST = 2;

/** `null` for a text that is no agenda. */
export function readAgendaText(
  text: string,
  name: string,
  report: ReportDraft,
  options: ImportOptions,
): MeetingRecord | null {
  // A table that is an agenda was found as a part of the page.
  if (text.length > LONGEST_PASTE || pastedParts(text).kind === 'table') return null;
  const lines = text.split(/\r\n?|\n/);
  const planned = lines.flatMap((line, i) => (isPlanned(line) ? [i] : []));
  const [start = 0] = planned;
  if (planned.length < FEWEST) return null;
  const head = lines.slice(0, start);
  const page = { title: titleOf(name), parts: head.flatMap(partOf) };
  const record = readRecord(placeParts(page, report, false), report, options);

  const { newId, now } = options;
  const today = wallTime(now, record.meta.timeZone ?? ('UTC' as TimeZone)).date;
  const { first } = datesOf([...head, page.title].join('\n'));
  // Lines keep their numbers.
  const agenda = readPastedAgenda([...head.map(() => ''), ...lines.slice(start)].join('\n'), {
    newId,
    people: record.people,
    meant: (written) => written,
    readLine: () => null,
    date: first ?? today,
  });
  if (!agenda.ok) return null;
  const { days, people, findings } = agenda.value;
  // A line that is planned only as part of a page: "### 09:00 Welcome".
  const above = record.days
    .flatMap(({ blocks }) => blocks)
    .map((block) => ({ ...block, items: block.items.filter(saysSomething) }))
    .filter(({ items }) => items.length > 0);
  if (first === null && !days[0]?.isDated && above.length === 0) report.find('date', start + 1, '', NO_DATE);
  for (const { kind, line, text: words, message, suggestion } of findings)
    report.find(kind, line, words, message, suggestion);
  return {
    ...record,
    people: [...record.people, ...people],
    days: days.map(({ isDated: _, ...day }, index) =>
      index === 0 ? { ...day, blocks: [...above, ...day.blocks] } : day,
    ),
  };
}

/** "09:30–11:00" over the lines is no item. */
function saysSomething({ title, prep, minutes }: RecordItem): boolean {
  return title !== '' || prep !== EMPTY_RICH_DOC || minutes !== EMPTY_RICH_DOC;
}

/** Whether a line says when something is, or how long it takes. */
function isPlanned(line: string): boolean {
  const { start, duration, title } = readItemLine(line.replace(/^[\s>•◦▪*–-]+/, ''), () => false);
  return title !== '' && (start !== null || duration !== '');
}

/** A line above the agenda; the first is the title, unless it says what it is: "Attendees: Wanda Ferro", a date. */
function partOf(written: string, index: number, head: readonly string[]): PagePart[] {
  const text = oneLine(written.replace(/^[\s#]+/, ''));
  if (text === '') return [];
  const part = { line: index + 1, nodes: [{ type: 'text' as const, text }] };
  const isFirst = head.slice(0, index).every((line) => line.trim() === '');
  const isLabelled = text.includes(':') && zoneOf(text.split(':', 1)[0] ?? '') !== null;
  return isFirst && !isLabelled && !isDateLine(text)
    ? [{ kind: 'heading', level: 1, text, ...part }]
    : [{ kind: 'text', ...part }];
}

/** A file is named for what is in it; what was pasted has a name of ours (renderer/app/drop-import.tsx). */
function titleOf(name: string): string {
  return name.replace(/\.\w+$/, '').replace(/^Pasted (?:text|page)$/, '');
}

/** The words of a page, each in its line as far as there is room, and what is nested below a line further in. */
export function textOfPage({ parts }: Page): string {
  const lines: string[] = [];
  const put = (line: number, texts: readonly string[]): void => {
    while (lines.length < line - 1) lines.push('');
    lines.push(...texts);
  };
  for (const part of parts) {
    if (part.kind === 'heading') put(part.line, [`# ${part.text}`]);
    else if (part.kind === 'table') {
      for (const { line, cells } of part.rows) put(line, linesOf(cells.flatMap(({ nodes }) => nodes)));
    } else {
      for (const { nodes, line } of linesWithin(part.nodes, part.line)) {
        const { first, rest } = firstLine(nodes);
        put(line, [first.text, ...linesOf(rest).map((inner) => `  ${inner}`)]);
      }
    }
  }
  return lines.join('\n');
}
