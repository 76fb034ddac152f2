// Text pasted as an agenda (cells of a spreadsheet, a table, a list of lines) to days of items for a meeting that exists.
// Whatever is pasted gives an answer: items, and findings about what was not understood. It changes no meeting.

import { fail, ok, type Result } from '../base/result.ts';
import type { Day, RecordItem } from '../domain/meeting.ts';
import type { CalendarDate } from '../domain/time.ts';
import { calendarDate } from '../grammar/dates.ts';
import { isFullName } from '../grammar/names.ts';
import { readOutlineAgenda } from './paste/outline-agenda.ts';
import { type Pasted, type PasteOptions, type PasteProblem, readPasted } from './paste/paste-text.ts';
import type { DayDraft } from './recognise/agenda/agenda-draft.ts';
import { readAgenda } from './recognise/agenda/agenda-reader.ts';
import { buildDays } from './recognise/agenda/build-agenda.ts';
import { placedText } from './recognise/placed-part.ts';
import { type SplitCall, splitCall } from './recognise/split-call.ts';
import { isAgendaHeading, zoneOf } from './recognise/vocabulary.ts';
import { compareItems, type Heading } from './report/compare-items.ts';

export interface AgendaOptions extends PasteOptions {
  /** Date of the day that it is pasted into. */
  readonly date: CalendarDate;
}

export interface PastedAgenda extends Pasted {
  readonly days: readonly PastedDay[];
  /** The call of a pasted invitation. */
  readonly call: Omit<SplitCall, 'text'>;
}

export interface PastedDay extends Day<RecordItem> {
  /** The text itself says which day it is. */
  readonly isDated: boolean;
}

/** More than any agenda has, and as much as one act should add. */
const MOST_ITEMS = 1000;

export function readPastedAgenda(text: string, options: AgendaOptions): Result<PastedAgenda, PasteProblem> {
  const { newId, date, readLine } = options;
  const { text: rest, ...call } = withoutCall(text);
  if (rest.trim() === '' && call.dialIn.length > 0) return ok({ days: [], people: [], findings: [], call });
  const headings = rest.split('\n').flatMap(headingOf);
  const agenda = readPasted(withoutHeading(rest), options, (parts, { report, people }) => {
    const mayBeNew = (name: string): boolean =>
      parts.kind === 'table' ? name.includes(' ') : isFullName(name);
    const accepts = (name: string): boolean => people.isKnown(name) || (people.isEmpty() && mayBeNew(name));
    const drafts =
      parts.kind === 'outline'
        ? readOutlineAgenda(parts.points, { report, accepts, readLine })
        : readAgenda([placedText('agenda', '', parts.table)], { report, accepts });
    const count = drafts.flatMap(({ blocks }) => blocks.flatMap(({ items }) => items)).length;
    if (count === 0) return fail('empty');
    if (count > MOST_ITEMS) return fail('too-long');
    const context = {
      newId,
      report,
      people,
      isAgenda: parts.kind === 'outline',
      from: date,
      firstDay: date,
      today: date,
      opening: null,
      moderators: [],
    };
    const days = buildDays(drafts, context).map((day, i) => ({ ...day, isDated: isDated(drafts[i], date) }));
    compareItems(drafts, days, { headings, isMinutes: false, isPerson: people.isKnown }, report);
    return ok({ days });
  });
  if (!agenda.ok) return agenda;
  // Who presents in a meeting comes to it.
  const people = agenda.value.people.map((person) => ({ ...person, kind: 'attendee' as const }));
  return ok({ ...agenda.value, people, call });
}

/** A heading of Markdown, or the word "Agenda" in a line of its own. */
function headingOf(written: string, index: number): Heading[] {
  const level = /^#{1,6}(?= )/.exec(written)?.[0].length;
  const text = written.replace(/[#*]/g, '').trim();
  return level || (/^\**\p{L}/u.test(written) && isAgendaHeading(text))
    ? [{ line: index + 1, level: level ?? 1, text }]
    : [];
}

/** "Agenda" over the items is none of them. Its line stays, so that findings name the lines of the text. */
function withoutHeading(text: string): string {
  const [first = ''] = text.trimStart().split('\n', 1);
  return first.length < 80 &&
    !/^(?:[-*+•]|\d+[.)])\s/.test(first) &&
    zoneOf(first.replace(/[#*]/g, '')) === 'agenda'
    ? text.replace(first, '').replace(/^(\s*)(?:={3,}|-{3,})$/my, '$1')
    : text;
}

function isDated(draft: DayDraft | undefined, date: CalendarDate): boolean {
  const written = draft?.label?.date;
  return written != null && calendarDate(written, Number(date.slice(0, 4))) !== null;
}

/** A call is looked for in plain text, with links as Outlook writes them. The other lines keep their Markdown. */
function withoutCall(text: string): SplitCall {
  const split = splitCall(
    text.replace(/\[([^[\]\n]*)\]\(([^\s[]+)\)/g, (_, words: string, href: string) =>
      words === href ? href : `${words}<${href}>`,
    ),
  );
  const kept = split.text.split('\n');
  return {
    ...split,
    text: text
      .split('\n')
      .map((line, at) => (kept[at] ? line : ''))
      .join('\n'),
  };
}
