// Dates as people type them: "16 mar", "next fri", "in 2 weeks", "3/4", and the same in the language of their computer. The
// regional date order decides what "3/4" means.

import { type Chrono, de, en, es, fr, it, nl, pt, sv } from 'chrono-node';
import { currentRegion } from '../../../shared/domain/calendar/region.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { readPeriodEnd } from './period-end.ts';

type Parser = Pick<Chrono, 'parse'>;

const BESIDE_ENGLISH: Readonly<Record<string, { readonly casual: Parser }>> = { de, es, fr, it, nl, pt, sv };

/** The date that all of `typed` says, seen from `today`; one without a year is the next one. `null`: it says none. */
export function readDateWords(
  typed: string,
  today: CalendarDate,
  language = navigator.language,
): CalendarDate | null {
  const phrase = typed.trim().replace(/\s+/g, ' ');
  const prefix = DEADLINE_WORDS.find(([, pattern]) => pattern.test(phrase));
  const text = prefix ? phrase.replace(prefix[1], '') : phrase;
  const spoken = prefix?.[0] ?? language;
  return (
    readPeriodEnd(text, today, (month, of) =>
      readDay(`1 ${month}`, today.replace(/\d\d$/, '01') as CalendarDate, of),
    ) ?? readDay(text, today, spoken)
  );
}

/** "by", which also tells the language of what follows. */
const DEADLINE_WORDS: readonly (readonly [string, RegExp])[] = [
  ['en', /^(?:by|until|due(?: on| by)?) (?:the )?/i],
  ['de', /^bis (?:zum )?/i],
  ['fr', /^(?:d['’]ici|avant|pour) (?:le |la )?/i],
  ['es', /^(?:para|hasta|antes del?) (?:el )?/i],
];

function readDay(typed: string, today: CalendarDate, language: string): CalendarDate | null {
  const text = typed.replace(/^(\d{1,2})\.(\d{1,2})\.?$/, '$1/$2');
  // Dates with dots ("3.4.") are day-first wherever they are used.
  const isMonthFirst = currentRegion().dateOrder === 'month-first' && /^\d+[/-]/.test(typed);
  // A bare number is a day of the month to chrono only with more words.
  if (!/[\p{L}/.-]/u.test(text)) return null;
  // "march 16" is a day here and a year to the British parser.
  const english =
    isMonthFirst || /^\p{L}+\s+\d{1,2}(?:st|nd|rd|th)?(?:,? \d{4})?$/u.test(text) ? en.casual : en.GB;
  const own = BESIDE_ENGLISH[language.slice(0, 2)]?.casual;
  // German wants the dot in "15. März", and not everybody types it.
  const dotted = text.replace(/^(\d{1,2})\s/, '$1. ');
  return read(english, text, today) ?? (own ? (read(own, text, today) ?? read(own, dotted, today)) : null);
}

function read(parser: Parser, text: string, today: CalendarDate): CalendarDate | null {
  const [year = 0, month = 1, day = 1] = today.split('-').map(Number);
  const [found, ...more] = parser.parse(text, new Date(year, month - 1, day, 12), { forwardDate: true });
  if (!found || more.length > 0 || found.text.length !== text.length || found.end) return null;
  const { start } = found;
  // "10:30" and "afternoon" are of today, and no date.
  if (!['day', 'weekday', 'month'].some((part) => start.isCertain(part as 'day'))) return null;
  const two = (value: number | null) => String(value ?? 1).padStart(2, '0');
  const date = `${String(start.get('year')).padStart(4, '0')}-${two(start.get('month'))}-${two(start.get('day'))}`;
  return date as CalendarDate;
}
