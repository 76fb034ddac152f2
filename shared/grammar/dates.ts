// Calendar dates as people write them in English, German, French and Spanish.

import { oneLine } from '../base/one-line.ts';
import { MONTHS } from '../domain/calendar/month-names.ts';
import type { CalendarDate } from '../domain/time.ts';
import { isCalendarDate } from '../text/rich-text-attrs.ts';

export interface WrittenDate {
  /** Place in the text. */
  readonly index: number;
  readonly length: number;
  /** `null` when the year is not written. */
  readonly year: number | null;
  readonly month: number;
  readonly day: number;
  /** Month by name: the form in which wikis show a date that was picked, not typed. */
  readonly named: boolean;
  /** Set on the first date of a range ("2020-05-12/14", "10–12 March 2026"). */
  readonly range: { readonly lastDay: number } | null;
  /** "3/9/2027": day and month may be the other way round. No calendar date until it is resolved (date-order.ts). */
  readonly ambiguous?: boolean;
}

export type ResolveDate = (date: WrittenDate) => WrittenDate;

export const UNRESOLVED: ResolveDate = (date) => date;

const LONGEST_TEXT = 20_000;
const MONTH_NAMES = MONTHS.map((names) => new RegExp(`^(?:${names})$`, 'i'));
const MONTH = `(?<month>${MONTHS.join('|')})`;
/** Source of a pattern for the name of a weekday. */
export const WEEKDAY =
  '(?:(?:mon|diens|donners|frei|sams|sonn)tag|mittwoch|(?:lun|mar|mercre|jeu|vendre|same)di|dimanche|lunes|martes|miércoles|jueves|viernes|sábado|domingo|(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?)\\b\\.?';
const DAY = '(?<day>\\d{1,2})(?:st|nd|rd|th|er|º)?';
const DAYS = `${DAY}(?<to>\\s*(?:[-–—/]|to|and)\\s*\\d{1,2}(?:st|nd|rd|th)?)?`;
const YEAR = '(?<year>(?:19|20)\\d\\d)';

const NAMED = [
  `\\b${DAYS}\\.?(?:\\s+(?:of|de))?[\\s-]+${MONTH}(?:,?(?:\\s+del?)?[\\s-]+${YEAR})?\\b`,
  `\\b${MONTH}\\s+${DAYS}(?:(?:,\\s*|\\s+)${YEAR})?\\b`,
  `\\b${DAY}-${MONTH}-(?<year>\\d\\d)\\b`,
  `\\b${YEAR}[ -]${MONTH}[ -]${DAY}\\b(?!:)`,
];
const NUMERIC = [
  `\\b${YEAR}-(?<month>\\d\\d?)-(?<day>\\d\\d?)(?<to>\\s*(?:/|to|–|—)\\s*\\d{1,2}(?!\\d|[:.]\\d))?(?!\\d)`,
  `\\b${YEAR}[/.](?<month>\\d\\d?)[/.](?<day>\\d\\d?)(?!\\d)`,
  `\\b(?<day>\\d{1,2})\\. ?(?<month>\\d{1,2})\\. ?${YEAR}\\b`,
  '(?<![\\w.])(?<day>\\d\\d)\\.(?<month>\\d\\d)\\.(?<year>\\d\\d)(?!\\w|\\.\\d)',
  `\\b(?<day>\\d{1,2})(?<either>[/-])(?<month>\\d{1,2})[/-]${YEAR}\\b`,
  '(?<![\\w/])(?<day>\\d{1,2})(?<either>/)(?<month>\\d{1,2})/(?<year>\\d\\d)(?![\\w/])',
];
const PATTERNS = [
  ...NAMED.map((source) => ({ pattern: new RegExp(source, 'gi'), named: true })),
  ...NUMERIC.map((source) => ({ pattern: new RegExp(source, 'g'), named: false })),
];

/** All dates of a text in their order. Prose of any length costs little: only its head is read. */
export function findDates(whole: string): WrittenDate[] {
  const text = whole.slice(0, LONGEST_TEXT);
  if (!/\d/.test(text)) return [];
  const found: WrittenDate[] = [];
  for (const { pattern, named } of PATTERNS) {
    for (const match of text.matchAll(pattern)) {
      const { year, month: second = '', day: first = '', to, either } = match.groups ?? {};
      const [day, month] = either && Number(second) > 12 ? [second, first] : [first, second];
      const ambiguous = either && Number(day) <= 12 && Number(day) !== Number(month);
      const date: WrittenDate = {
        index: match.index,
        length: match[0].length,
        year: year === undefined ? null : Number(year.padStart(4, '20')),
        month: named ? MONTH_NAMES.findIndex((name) => name.test(month)) + 1 : Number(month),
        day: Number(day),
        named,
        range: to === undefined ? null : { lastDay: Number(to.replace(/\D/g, '')) },
      };
      if (calendarDate(date, 2000) !== null) found.push(ambiguous ? { ...date, ambiguous } : date);
    }
  }
  // "in August. 16 Mar 2026": of readings that overlap the fuller one is meant.
  found.sort((a, b) => Number(a.year === null) - Number(b.year === null) || b.length - a.length);
  const kept: WrittenDate[] = [];
  const overlaps = (a: WrittenDate, b: WrittenDate): boolean =>
    a.index < b.index + b.length && b.index < a.index + a.length;
  for (const date of found) if (!kept.some((other) => overlaps(date, other))) kept.push(date);
  return kept.sort((a, b) => a.index - b.index);
}

/** `year` stands in where none is written; `null` for a day that month does not have. */
export function calendarDate(date: WrittenDate, year: number): CalendarDate | null {
  if (date.ambiguous) return null;
  const pad = (n: number, width: number): string => String(n).padStart(width, '0');
  const text = `${pad(date.year ?? year, 4)}-${pad(date.month, 2)}-${pad(date.day, 2)}`;
  return isCalendarDate(text) ? (text as CalendarDate) : null;
}

/** "Board, Tuesday 4 March 2025" is "Board". */
export function withoutDates(text: string): string {
  const bare = findDates(text).reduceRight(
    (rest, { index, length }) => `${rest.slice(0, index)} ${rest.slice(index + length)}`,
    text,
  );
  return oneLine(bare.replace(new RegExp(`\\b${WEEKDAY}`, 'gi'), '').replace(/[([][\s,]*[)\]]/g, '')).replace(
    /^[ ,:|–—-]{1,9}|(?: (?:of|on|for|vom|am|du|del))?[ ,:|–—-]{0,9}$/g,
    '',
  );
}

export function inOrder(date: WrittenDate, order: 'dmy' | 'mdy'): WrittenDate {
  return { ...date, ambiguous: false, ...(order === 'mdy' && { day: date.month, month: date.day }) };
}

/** Without a year, it is the first such day from `earliest` on. */
export function nextDate(date: WrittenDate, earliest: CalendarDate | null): CalendarDate | null {
  if (date.year !== null) return calendarDate(date, 0);
  const year = Number(earliest?.slice(0, 4));
  return (
    earliest &&
    ([year, year + 1].map((one) => calendarDate(date, one)).find((one) => one && one >= earliest) ?? null)
  );
}
