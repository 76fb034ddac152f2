// What a page says of the meeting's date, opening time and zone outside its agenda.

import { daysBetween, isTimeZone } from '../../../domain/calendar/zones.ts';
import type { CalendarDate, TimeOfDay, TimeZone } from '../../../domain/time.ts';
import { calendarDate, findDates, type ResolveDate, UNRESOLVED, WEEKDAY } from '../../../grammar/dates.ts';
import { readTime, type WrittenTime } from '../../../grammar/times.ts';
import { message } from '../../../i18n/message.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { oneLine } from '../../tree/html-text.ts';
import { numberedLines } from '../../tree/sections.ts';
import { withAfternoons } from '../agenda/afternoon.ts';
import type { Placed } from '../placed-part.ts';
import type { Zone } from '../vocabulary.ts';

export interface PageDates {
  readonly first: CalendarDate | null;
  readonly last: CalendarDate | null;
  readonly opening: TimeOfDay | null;
  /** As written, where they include the end, for which a meeting has no field. */
  readonly hours?: string | undefined;
  readonly line: number;
  /** A zone named exactly beside the date. */
  readonly zone: TimeZone | null;
}

/** Dates in rising order within this many days are the days of one meeting. */
export const LONGEST_MEETING = 6;
const LONGEST_LINE = 2000;
const FILLER = new RegExp(
  `\\b${WEEKDAY}|\\b(?:to|from|at|until|and|on|through|um|von|bis|uhr|de[nm]|le|de|a las)\\b|à|[^\\p{L}\\p{N}]+`,
  'giu',
);
const ZONE = /\b[A-Z][A-Za-z]+(?:\/[A-Z][A-Za-z_-]+){1,2}\b|\bUTC\b(?! ?[+−-] ?\d)/;
const ABBREVIATION =
  /\b(?:UTC|GMT|MST|MDT|PST|PDT|EST|EDT|CST|CDT|CET|CEST|BST|IST|JST|AEST|AEDT|EET|EEST|WET|WEST|CLT|CLST|HST|AKST|SGT|KST|NZST|NZDT)\b(?:\s?[+−-]\s?\d{1,2})?/;
/** North American zones without their season: "11am PT", "2:00 Eastern", "Pacific Time". */
const REGION =
  /(?<=(?:\d:\d\d|\d ?[AaPp]\.?[Mm]\.?)[ (]{0,2}(?:US )?)(?:[PMCE]T|Pacific|Mountain|Central|Eastern)\b(?! (?!or |on |and |[Tt]ime)\p{L})|(?<!Australian )\b(?:Pacific|Mountain|Central|Eastern)(?=(?: Standard| Daylight)? Time\b)/u;
const MENTION = new RegExp(`${ABBREVIATION.source}|${REGION.source}`, 'u');

/** The first zone that a line mentions, which is that of its first time. */
export function zoneMentionedIn(text: string): string {
  return MENTION.exec(text)?.[0].replace(/[a-z]$/, '$& Time') ?? '';
}

export function linesOfZone(parts: readonly Placed[], zone: Zone): ReturnType<typeof numberedLines> {
  const lines = parts.flatMap((placed) => (placed.zone === zone ? numberedLines(placed.part) : []));
  return lines.filter(({ text }) => text !== '');
}

/** Dates of the section about them, else of the title; a title keeps its words. */
export function readPageDates(
  parts: readonly Placed[],
  title: string,
  titleLine: number,
  report: ReportDraft,
  resolve: ResolveDate,
  isOwn = false,
): PageDates {
  let dates: PageDates = { first: null, last: null, opening: null, line: titleLine, zone: null };
  for (const { text: written, line } of linesOfZone(parts, 'date')) {
    const { text, remark } = splitRemark(
      written.length > LONGEST_LINE || /^\D*https?:/.test(written) ? '' : written,
    );
    const found = datesOf(text, resolve);
    const named = ZONE.exec(text)?.[0] ?? '';
    // Beside another zone, UTC may not be that of the first time.
    const isUnsure =
      (ABBREVIATION.test(text.replace('UTC', '')) && !text.includes('/')) ||
      (named === 'UTC' && zoneMentionedIn(text) !== named);
    const zone = isUnsure ? '' : named;
    const hours = openingOf(isTimeZone(zone) ? text.replace(zone, ' ') : text);
    // The hours in Quorum's own exports may be measured ones, so they stay text.
    const opening = isOwn && hours.time ? { time: null, rest: text } : hours;
    if (found.first === null && hours.time === null) {
      report.find('leftover', line, written, message('import.finding.notADate'));
      continue;
    }
    // A date without a year, or that of another event.
    const isFar =
      dates.first && found.first && Math.abs(daysBetween(dates.first, found.first)) > LONGEST_MEETING;
    if (isFar || (found.first === null && findDates(text).length > 0))
      report.find('leftover', line, written, message('import.finding.besideDate'));
    const first =
      !isFar && opening.time && dates.opening === null ? [{ ...opening.time, line, title: text }] : [];
    dates = {
      first: dates.first ?? found.first,
      last: found.last ?? dates.last,
      opening: dates.opening ?? withAfternoons(first, null, report)[0]?.start ?? null,
      hours: opening.time?.end ? opening.time.text : dates.hours,
      line,
      zone: dates.zone ?? (isTimeZone(zone) ? zone : null),
    };
    const rest = withoutOuterFiller(opening.rest);
    report.read(line, text, 'date');
    if (remark !== '') report.find('leftover', line, remark, message('import.finding.besideDate'));
    if (rest === '') continue;
    const reason = message(MENTION.test(rest) ? 'import.finding.unknownZone' : 'import.finding.besideDate');
    report.find('leftover', line, rest, reason);
  }
  return dates.first === null ? { ...dates, ...datesOf(title, resolve) } : dates;
}

const REMARK =
  /\([^()]*\)|#.*|\b(?:(?:moved|postponed|rescheduled|changed|adjourned|brought forward) from|originally|instead of|verschoben vom|ursprünglich|anstatt|statt (?=de|am|\d)|au lieu d|initialement|en lugar de).*/gi;

/** Sets apart what follows a date and speaks of another: "5 January 2027 (moved from 4 January)". */
export function splitRemark(line: string): { readonly text: string; readonly remark: string } {
  for (const { 0: remark, index } of line.matchAll(REMARK)) {
    const [before, other] = [findDates(line.slice(0, index)), findDates(remark)];
    const keepsYear = before.some(({ year }) => year) || other.every(({ year }) => !year);
    if (before.length > 0 && other.length > 0 && keepsYear)
      return { text: oneLine(line.slice(0, index) + line.slice(index + remark.length)), remark };
  }
  return { text: line, remark: '' };
}

function withoutOuterFiller(text: string): string {
  const words = oneLine(text.replace(/\ba las\b/gi, ' ')).split(' ');
  const says = (word: string): boolean => word.replace(FILLER, '') !== '';
  return words
    .slice(words.findIndex(says), words.findLastIndex(says) + 1)
    .join(' ')
    .replace(/[,;:]$/, '');
}

/** A line that says when the meeting is, and nothing else. */
export function isDateLine(text: string): boolean {
  if (text.length > 120 || findDates(text).every(({ year }) => year === null)) return false;
  return oneLine(openingOf(text).rest.replace(ABBREVIATION, ' ').replace(FILLER, ' ')) === '';
}

/** The first and the last day of which a line speaks; `null` without a year. */
export function datesOf(text: string, resolve: ResolveDate = UNRESOLVED): Pick<PageDates, 'first' | 'last'> {
  const found = findDates(text).map(resolve);
  const year = found.find((date) => date.year !== null)?.year ?? null;
  if (year === null) return { first: null, last: null };
  const days = found.flatMap((date) => (date.range ? [date, { ...date, day: date.range.lastDay }] : date));
  const sorted = days.flatMap((date) => calendarDate(date, year) ?? []).sort();
  return { first: sorted[0] ?? null, last: sorted.at(-1) ?? null };
}

const AT = /(?:\b(?:at|from|um|von|ab|a las)|à|@) ?$/i;
const ENDING = /\b(?:clos|end|adjourn|finish|until|till\b|by\b|bis\b|jusqu|hasta)/i;

/** The start that a title or a sentence gives with its date: "held on 6 May in the Hall at 7.30pm". */
export function startIn(sentence: string): WrittenTime | null {
  // "2h" is a length.
  const { time, before } = openingOf(sentence.replace(/\b[1-6] ?h\b/g, ''), '\n');
  if (!time || ENDING.test(before)) return null;
  // "Release 10.15, 6 May" and "Screens 16:10, 6 May" give none.
  const isBeside = /(?:^|\n)[\s,(|–—-]*$/.test(before);
  return AT.test(before) || isBeside || (before.includes('\n') && /[:m]/i.test(time.text)) ? time : null;
}

/** The first time of a text, and the text without it and with `gap` for each date. */
function openingOf(text: string, gap = ' '): { time: WrittenTime | null; before: string; rest: string } {
  let rest = text.replace(
    /(?<![\d:.])(\d\d?) ?(?:h|uhr)\b(?: (\d\d)\b)?/gi,
    (_, hour, minute = '00') => `${hour.padStart(2, '0')}:${minute}`,
  );
  for (const date of findDates(rest).toReversed()) {
    rest = rest.slice(0, date.index) + gap + rest.slice(date.index + date.length);
  }
  // The offset in "T18:44:28-05:00" is no time.
  for (const match of rest.matchAll(/(?<![\d:.]|T[\d:.]{5,15}[+-])\d{1,2}/g)) {
    const time = readTime(rest.slice(match.index));
    const before = rest.slice(0, match.index);
    if (time) return { time, before, rest: `${before} ${time.rest}` };
  }
  return { time: null, before: rest, rest };
}

/** Only an exact zone name counts as stated; anything else is left to the user, with what the page says of it. */
export function readTimeZone(
  parts: readonly Placed[],
  given: TimeZone | null,
  beside: TimeZone | null,
  report: ReportDraft,
): TimeZone | null {
  let stated = beside;
  for (const { text, line } of linesOfZone(parts, 'time-zone')) {
    if ((text.includes('/') || text === 'UTC') && isTimeZone(text)) {
      stated ??= text;
      report.read(line, text, 'time zone');
    } else report.find('leftover', line, text, message('import.finding.unknownZone'));
  }
  const zone = given ?? stated;
  if (zone !== null) return zone;
  const mention = [...linesOfZone(parts, 'date'), ...parts.flatMap(({ part }) => numberedLines(part))].find(
    ({ text }) => MENTION.test(text),
  );
  const [line, text] = [mention?.line ?? null, zoneMentionedIn(mention?.text ?? '')];
  const reason =
    line === null
      ? message('import.finding.noZone')
      : message('import.finding.zoneMentioned', { text, line });
  report.find('time-zone', line, text, reason);
  return null;
}
