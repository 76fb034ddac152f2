// The dates that a page gives for its meeting without a label: in its title, its opening lines or its file name.

import type { CalendarDate, TimeOfDay } from '../../../domain/time.ts';
import { calendarDate, findDates, type ResolveDate, withoutDates } from '../../../grammar/dates.ts';
import { markerOf } from '../../../grammar/markers.ts';
import { type MessageKey, message } from '../../../i18n/message.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { idsOf } from '../../tree/line-ids.ts';
import type { PagePart } from '../../tree/page.ts';
import { numberedLines, partText } from '../../tree/sections.ts';
import { withAfternoons } from '../agenda/afternoon.ts';
import { findHeader } from '../columns.ts';
import type { Placed, PlacedPage } from '../placed-part.ts';
import { datesOf, isDateLine, linesOfZone, startIn } from './read-dates.ts';

interface Candidate {
  readonly date: CalendarDate;
  readonly line: number | null;
  readonly text: string;
  /** What to tell the user if it is taken and nothing else in the document agrees. */
  readonly doubt?: MessageKey | undefined;
}

const HELD =
  /\b(?:held|met|will (?:be )?meet(?:ing)?|meeting on|took place|convened|call(?:ed)? to order|meeting (?:was )?opened)\b|sitzung (?:vom|am)|\bfand am|\btenue\b|\bréunie?s?\b|celebrad[ao]/i;
const OWN_DATE =
  /^(?:\w{3,6}day(?=, .{6,20}\d{4} [–—-] \d)|date|datum|fecha|(?:meeting )?minutes|protokoll|compte.rendu|acta)\b.{0,60}$/i;
const DATE_LABEL = /^(?:(?:meeting )?date|when|datum|fecha) ?:/i;
const GATHERING =
  /\b(?:meeting|call|tele?con\w*|agenda|minutes)\b|sitzung|treffen|versammlung|r[eé]uni[oó]n/i;
const NEXT_HEADING = /^.{0,30}\b(?:next meeting|nächste[rs]? \S+|prochaine réunion|próxima reunión):?$/i;
const EDITED = /^\W*(?:modified|updated|edited|revised)\b/i;
export const OTHER_MEETING: RegExp =
  /\b(?:next|last|previous|prior|due|by \d|approv|adopt|confirm|true record|nächste|letzte|prochaine|précédente|próxima|anterior)/i;

/** Front matter and timestamps often say when a page was published. */
function isTimestamp({ zone, part }: Placed): boolean {
  return zone === 'date' && part.kind === 'text' && (part.isMetadata || /:\d\d:\d\d/.test(partText(part)));
}

/** "Held on 6 May". A missing year is the one that puts it nearest to the timestamp. */
function heldOn({ parts, resolve }: PlacedPage, stamp: CalendarDate | null): Candidate[] {
  const lines = parts.filter(({ part }) => !('isMetadata' in part || part.corrected)).slice(0, 6);
  return lines.flatMap(({ zone, part }) =>
    numberedLines(part).flatMap(({ line, text }) => {
      const isOwn = zone === 'other' || /to order|opened/i.test(text);
      const at = isOwn && !OTHER_MEETING.test(text) ? text.search(HELD) : -1;
      const [written] = at < 0 ? [] : findDates(text.slice(at, at + 150)).map(resolve);
      if (!written || (written.year === null && stamp === null)) return [];
      const [year = 0, month = 0] = stamp?.split('-').map(Number) ?? [];
      const date = calendarDate(written, year - (written.month - month > 6 ? 1 : 0));
      return date ? [{ date, line, text }] : [];
    }),
  );
}

function inName(text: string, resolve?: ResolveDate): Candidate[] {
  const spelled = text
    .replace(/(?<!\d)(20\d\d)[_ ]?(\d\d)[_ ]?(\d\d)(?!\d)/, ' $1-$2-$3 ')
    .replace(/(?<![\d-])(\d\d)[_-](\d\d)[_-](20\d\d)(?![\d-])/, ' $1/$2/$3 ');
  const date = datesOf(spelled.replaceAll('_', ' '), resolve).first;
  return date ? [{ date, line: null, text, doubt: 'import.finding.dateFromName' }] : [];
}

/** Down to anything that announces the next meeting. */
function firstLines(parts: readonly PagePart[]): { line: number; text: string }[] {
  const lines = parts.flatMap((part) => ('isMetadata' in part || part.corrected ? [] : numberedLines(part)));
  const end = lines.slice(0, 12).findIndex(({ text }) => NEXT_HEADING.test(text));
  return lines
    .slice(0, end < 0 ? 12 : end)
    .filter(({ text }) => text.length <= 400 && !OTHER_MEETING.test(text) && !EDITED.test(text));
}

/** Among the first lines, whatever they were read as: "Date: 4 May 2026", "Minutes of 4 May 2026", or a date alone. */
function inHead({ page, resolve }: PlacedPage): Candidate[] {
  return firstLines(
    page.parts.slice(0, 8).filter((part) => part.kind !== 'table' || !findHeader(part)?.includes('due')),
  ).flatMap(({ line, text }) => {
    const date = (OWN_DATE.test(text) || isDateLine(text)) && datesOf(text, resolve).first;
    return date ? [{ date, line, text }] : [];
  });
}

/** The only heading that names a meeting with its date, or line with the label "Date", wherever it stands. */
function inHeading({ page, resolve }: PlacedPage): Candidate[] {
  let isOther = false;
  const found = page.parts.flatMap((part): Candidate[] => {
    if (part.kind === 'heading') isOther = OTHER_MEETING.test(part.text);
    if (part.kind === 'table' || part.corrected || isOther) return [];
    return numberedLines(part).flatMap(({ line, text }) => {
      const isOwn = text.length <= 200 && (part.kind === 'heading' ? GATHERING : DATE_LABEL).test(text);
      const date = isOwn && datesOf(text, resolve).first;
      return date ? [{ date, line, text, doubt: 'import.finding.dateFromLine' }] : [];
    });
  });
  return found.length === 1 ? found : [];
}

/** Any date above the agenda. One in a sentence may be about something else. */
function inOpening({ parts }: PlacedPage, resolve?: ResolveDate): Candidate[] {
  const opening = parts.slice(0, 8).flatMap(({ zone, part }) => (/other|logistics/.test(zone) ? part : []));
  return firstLines(opening).flatMap(({ line, text }) => {
    const date = !markerOf(text) && datesOf(text.replace(/https?:\S+/g, ''), resolve).first;
    const isProse = withoutDates(text).split(' ').length > 7 || /(?:\p{Ll}{3}|\d{4})\.$/u.test(text);
    return date ? [{ date, line, text, doubt: isProse ? 'import.finding.dateFromLine' : undefined }] : [];
  });
}

/** What the title and the opening words state. A timestamp that says otherwise is only a detail, unless it is a calendar event's. */
export function statedDates(placed: PlacedPage): { parts: readonly Placed[]; stated: readonly Candidate[] } {
  const { parts, title, titleLine, resolve } = placed;
  const stamp = parts.find(isTimestamp);
  if (stamp && placed.page.isInvitation) return { parts, stated: [] };
  const text = stamp ? partText(stamp.part) : '';
  const date = datesOf(text, resolve).first;
  const titled = datesOf(title, date ? resolve : undefined).first;
  const stated = [
    ...(titled ? [{ date: titled, line: titleLine, text: title }] : []),
    ...heldOn(placed, date),
  ];
  if (!stamp || !date || !stated[0] || stated[0].date === date) return { parts, stated };
  return {
    parts: parts.map((one) => (one === stamp ? ({ ...one, zone: 'other' } as Placed) : one)),
    stated: [...stated, { date, line: stamp.part.line, text }],
  };
}

/** The line that states a date: under its label, or else the first to have it. Day and month may stand either way round. */
export function linesOfDate({ page, parts, corrected }: PlacedPage, date: CalendarDate): string[] {
  if (corrected?.keptDate)
    return [...corrected.roles].flatMap(([id, kinds]) => (kinds.includes('date') ? id : []));
  const [, month, day] = date.split('-').map(Number);
  const lines = [...linesOfZone(parts, 'date'), ...page.parts.slice(0, 50).flatMap(numberedLines)];
  const found = lines.find(({ text }) =>
    findDates(text.slice(0, 400)).some(
      (one) => (one.day === day && one.month === month) || (one.day === month && one.month === day),
    ),
  );
  return idsOf(found?.nodes ?? []).slice(0, 1);
}

/** For a page that labels no date: a stated one, else one from its first lines or its name. */
export function fallbackDate(stated: readonly Candidate[], placed: PlacedPage): Candidate | undefined {
  const { page, fileName, resolve } = placed;
  const named = () => [...inName(page.title, resolve), ...inName(fileName, resolve)];
  return (
    stated[0] ?? inHead(placed)[0] ?? named()[0] ?? inOpening(placed, resolve)[0] ?? inHeading(placed)[0]
  );
}

/** The full stop in "31. Mai" ends none. */
export function sentencesOf(line: string): string[] {
  const dates = findDates(line);
  const isInDate = (at: number): boolean =>
    dates.some(({ index, length }) => at > index && at < index + length - 1);
  return line
    .replace(/(?<=\d|\p{L}{3}|[ap]\.?m)[.;!] (?=\p{Lu})/gu, (end, at: number) => (isInDate(at) ? end : '\n'))
    .split('\n');
}

/** The time in the title or sentence that gives the meeting's date. */
export function statedStart(
  candidates: readonly Candidate[],
  firstDay: CalendarDate | null,
  report: ReportDraft,
): TimeOfDay | null {
  const times = candidates.flatMap(({ date, line, text, doubt }) => {
    if (date !== firstDay || line === null || doubt) return [];
    const sentences = sentencesOf(text.slice(0, 400));
    const time = startIn(sentences.find((one) => findDates(one).length > 0) ?? '');
    return time ? { ...time, line, title: text } : [];
  });
  return withAfternoons(times.slice(0, 1), null, report)[0]?.start ?? null;
}

/** Reports a guess that no second source confirms, and each candidate that is none of the meeting's days. */
export function reportOtherDates(
  stated: readonly Candidate[],
  placed: PlacedPage,
  days: readonly CalendarDate[],
  report: ReportDraft,
): void {
  const { page, parts, fileName } = placed;
  const [usedDate] = days;
  const known = new Set(days);
  const loose = page.series === undefined ? inOpening(placed) : [];
  const others = page.series === undefined ? [...inHead(placed), ...inName(fileName)] : [];
  const sources = [...stated, ...others, ...loose].filter(({ date }) => known.has(date));
  const [guess] = stated;
  if (guess?.doubt && known.has(guess.date) && sources.every(({ text }) => text === guess.text))
    report.find('date', guess.line, guess.text, { key: guess.doubt });
  // A page's clock, the day of a blog post, or that on which the minutes were signed.
  const dated = parts.find(({ zone }) => zone === 'date')?.part;
  const isPost = page.findings?.some(({ text }) => /^(?:layout: ?post|slug:)/.test(text));
  const isStamp = isPost || (dated && /\d{4}-\d\d-\d\d[T ](?!\d\d:[03]0:00)\d\d:\d\d:/.test(partText(dated)));
  if (
    dated &&
    sources.length === 0 &&
    (isStamp || parts.filter(({ part }) => part.line < dated.line).length > 10)
  )
    report.find('date', dated.line, partText(dated), message('import.finding.dateFromLine'));
  const sections = parts.flatMap((one) =>
    'role' in one && one.role === 'block' ? inName(one.part.text) : [],
  );
  for (const { date, line, text } of [
    ...stated,
    ...sections,
    ...others,
    ...loose.filter(({ doubt }) => !doubt),
  ]) {
    // Front matter with a later date says when the page was published.
    const isPublished =
      date > (usedDate ?? '') && parts.some(({ part }) => 'isMetadata' in part && part.line === line);
    const tell = isPublished ? report.hint : report.find;
    if (usedDate && !known.has(date))
      tell('date', line, text, message('import.finding.otherDate', { otherDate: date, usedDate }));
    known.add(date);
  }
}
