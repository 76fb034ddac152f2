// Dates as people type them: "16 mar", "next fri", "in 2 weeks", "3/4", and the same in the language of the interface or the
// system. The regional date order decides what "3/4" means.

import { type Chrono, de, en, es, fr, it, nl, pt, sv } from 'chrono-node';
import { currentRegion, displayLanguage } from '../../../shared/domain/calendar/region.ts';
import { addDays } from '../../../shared/domain/calendar/zones.ts';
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
  const phrase = typed.trim().replace(/\s+/g, ' ').replace(FRENCH_WITHIN, '$&dans ');
  const prefix = DEADLINE_WORDS.find(([, pattern]) => pattern.test(phrase));
  const text = prefix ? phrase.replace(prefix[1], '') : phrase;
  const languages = prefix ? [prefix[0]] : [displayLanguage(), language];
  return (
    readPeriodEnd(text, today, (month, of) =>
      readDay(`1 ${month}`, today.replace(/\d\d$/, '01') as CalendarDate, [of]),
    ) ?? readDay(text, today, languages)
  );
}

/** chrono reads "dans 2 semaines" but not "d'ici 2 semaines". */
const FRENCH_WITHIN = /^d['’]ici (?=\S+ (?:jours?|semaines?|mois)$)/i;

/** "by", which also tells the language of what follows. */
const DEADLINE_WORDS: readonly (readonly [string, RegExp])[] = [
  ['en', /^(?:by|until|before|no later than|due(?: on| by)?) (?:the )?/i],
  ['de', /^(?:(?:bis|spätestens|fällig|vor dem) )+(?:zum |am |zur )?/i],
  ['fr', /^(?:d['’]ici(?: à| au)?|avant|pour|au plus tard|échéance|jusqu['’](?:à|au)) (?:le |la )?/i],
  ['es', /^(?:para|hasta|antes del?|a m[aá]s tardar|vence|vencimiento) (?:el )?/i],
];

/** "Pour" and "para" also mean "for": "pour Sam" is not Saturday, and "pour 10 minutes" is no deadline. */
const NO_DEADLINE = /^(?:pour|para) (?:[\p{Lu}\d]|une? |(?!hoy)\p{L}{3}$)/u;

/** A deadline such as "by Friday" at the end of `line`, and where the text before it ends. */
export function findDeadline(
  line: string,
  today: CalendarDate,
): { readonly date: CalendarDate; readonly to: number } | null {
  for (const { index, 1: phrase = '' } of line.matchAll(/[\s,(]+(?=([^,;()]{6,45}?)\)?(?:\.|\s?!)?\s*$)/g)) {
    const isDeadline = DEADLINE_WORDS.some(
      ([, word]) => word.test(phrase) && phrase.replace(word, '').length >= 3,
    );
    const date = isDeadline && !NO_DEADLINE.test(phrase) ? readDateWords(phrase, today) : null;
    if (date) return { date, to: index };
  }
  return null;
}

/** Everyday phrases that chrono lacks, in words that it knows. */
// i18n-ignore: input for the parser
const SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/^(?:après-demain|pasado mañana)$/i, 'in 2 days'],
  [/^(?:la )?(?:semaine prochaine|próxima semana|semana (?:próxima|que viene))$/i, 'next week'],
  [/^(?:le |el )?(?:mois prochain|próximo mes|mes (?:próximo|que viene))$/i, 'next month'],
];

function readDay(typed: string, today: CalendarDate, languages: readonly string[]): CalendarDate | null {
  const synonym = SYNONYMS.find(([pattern]) => pattern.test(typed));
  if (synonym) return read(en.casual, synonym[1], today);
  const text = typed
    .replace(/^(?:el|le|am) /i, '')
    .replace('’', "'")
    .replace(/^(\d{1,2})\.(\d{1,2})\.?$/, '$1/$2');
  // Dates with dots ("3.4.") are day-first wherever they are used.
  const isMonthFirst = currentRegion().dateOrder === 'month-first' && /^\d+[/-]/.test(typed);
  // A bare number is a day of the month to chrono only with more words.
  if (!/[\p{L}/.-]/u.test(text)) return null;
  // "march 16" is a day here and a year to the British parser.
  const english =
    isMonthFirst || /^\p{L}+\s+\d{1,2}(?:st|nd|rd|th)?(?:,? \d{4})?$/u.test(text) ? en.casual : en.GB;
  // German wants the dot in "15. März", and not everybody types it.
  const dotted = text.replace(/^(\d{1,2})\s/, '$1. ');
  let date = read(english, text, today);
  for (const language of languages) {
    const own = BESIDE_ENGLISH[language.slice(0, 2)]?.casual;
    if (own) date ??= read(own, text, today) ?? read(own, dotted, today);
  }
  return date;
}

/** "This Friday" in the languages that are read, and the weekend, which chrono takes for a weekday. */
const THIS_WEEK =
  /(?<!\p{L})(?:this|weekend|diese[mnrs]?|ce|cette|est[ae]|quest[ao]|deze|nest[ae]|denna)(?!\p{L})/iu;

function read(parser: Parser, text: string, today: CalendarDate): CalendarDate | null {
  const [year = 0, month = 1, day = 1] = today.split('-').map(Number);
  const [found, ...more] = parser.parse(text, new Date(year, month - 1, day, 12), { forwardDate: true });
  if (!found || more.length > 0 || found.text.length !== text.length || found.end) return null;
  const { start } = found;
  // "10:30" and "afternoon" are of today, and no date.
  if (!['day', 'weekday', 'month'].some((part) => start.isCertain(part as 'day'))) return null;
  const two = (value: number | null) => String(value ?? 1).padStart(2, '0');
  const date = `${String(start.get('year')).padStart(4, '0')}-${two(start.get('month'))}-${two(start.get('day'))}`;
  // Whoever means today says so: "by Friday", said on a Friday, is a week away.
  const isWeekday = start.isCertain('weekday') && !start.isCertain('day') && !THIS_WEEK.test(text);
  return isWeekday && date === today ? addDays(today, 7) : (date as CalendarDate);
}
