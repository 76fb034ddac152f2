// Clock times at the head of a cell or heading: "09:00", "9.10 am", "09:00-09:30", "13:00 to 14:00 MST". Approximate ones
// ("13:00ish", "~9:00") are not read: their words are kept and no start is set.

import { parseClock } from '../domain/plan/plan-times.ts';
import type { TimeOfDay } from '../domain/time.ts';

export interface WrittenTime {
  readonly start: TimeOfDay;
  readonly end: TimeOfDay | null;
  /** Those of the two that may be on a 12-hour clock: "1:15", but not "01:15" or "1:15 am". */
  readonly halfless?: readonly TimeOfDay[];
  /** The words that were read. */
  readonly text: string;
  /** What follows them. */
  readonly rest: string;
}

const HALF = '(?:\\s?[ap]\\.?m\\b\\.?)';
// "1.10" numbers a section; with a dot the hour has two digits, or "am" or "pm" follows.
const CLOCK = `(?:(?:[01]?\\d|2[0-4])(?:[:h][0-5]\\d(?:${HALF})?|${HALF})|(?:[01]\\d|2[0-4])\\.[0-5]\\d(?:${HALF})?|[1-9]\\.[0-5]\\d${HALF})`;
const HOUR = `(?:[01]?\\d|2[0-4])(?:[:.h][0-5]\\d)?(?:${HALF})?`;
const TO = '\\s*(?:-|–|—|−|→|\\bto\\b|\\buntil\\b|\\btill\\b|\\bbis\\b|à)\\s*';
// Either side of a range may be a bare hour ("9-10:30"), never both. "10:00 - 15 min" is a start and a length.
const RANGE = new RegExp(
  `^(?:(${CLOCK})${TO}(${HOUR})|(${HOUR})${TO}(${CLOCK}))(?![\\w:.]\\d|[\\p{L}\\d]|(?<![:.h]\\d\\d) (?:m|mins?|minutes?|h|hrs?|hours?)\\b)`,
  'iu',
);
const SINGLE = new RegExp(`^(${CLOCK})(?![\\p{L}\\d]|[:.]\\d)`, 'iu');
const HALFLESS = /^(?:[1-9]|1[0-2])(?:[:.]\d\d)?$/;

/** Letters of a heading or a title; a longer line is a text. */
const LONGEST_TITLE = 160;

export function readTime(text: string): WrittenTime | null {
  // Spreadsheets write seconds, and timetables "0900-1030", which "2015-2020" is not.
  const trimmed = text
    .trim()
    .replace(/^(\d\d?:\d\d):00(?!\d)/, '$1')
    .replace(/^(0\d|1[0-8])([0-5][05]) ?[-–] ?([0-2]\d)([0-5][05])\b/, '$1:$2-$3:$4')
    // "9h" and "18 Uhr". Fewer hours are a length.
    .replace(/^([7-9]|[01]\d|2[0-3])(?:h| Uhr)(?![\p{L}\d]| \d| \p{Ll})/u, '$1:00');
  const word = /^(?:noon|midday|midnight)(?!\p{L})/iu.exec(trimmed)?.[0];
  const named = word === undefined ? null : parseClock(word);
  if (word !== undefined && named !== null) {
    return { start: named, end: null, text: word, rest: trimmed.slice(word.length).trim() };
  }
  const range = RANGE.exec(trimmed);
  const match = range ?? SINGLE.exec(trimmed);
  if (!match) return null;
  const last = match[2] ?? match[4];
  const first = match[1] ?? match[3] ?? '';
  const half = /[ap]\.?m\b/i.exec(last ?? '')?.[0];
  const end = last === undefined ? null : readClock(last);
  const own = readClock(first);
  // "1:00-2:30 pm": the half of the day is written once.
  const shared = half !== undefined && !/[ap]\.?m/i.test(first) ? readClock(`${first} ${half}`) : null;
  const start = shared !== null && end !== null && shared <= end ? shared : own;
  if (start === null || (last !== undefined && end === null)) return null;
  const rest = trimmed
    .slice(match[0].length)
    .replace(/^ Uhr\b/, '')
    .trim();
  const written = text.trim();
  const halfless = [
    HALFLESS.test(first) && !half ? start : null,
    HALFLESS.test(last ?? '') ? end : null,
  ].filter((time) => time !== null);
  return { start, end, halfless, text: written.slice(0, written.length - rest.length).trim(), rest };
}

/**
 * "Morning (09:00–12:00)" as its words and its hours. A single time counts where something sets it apart, as in "Morning,
 * 9:00": "Screens 16:10" has none.
 */
export function takeHours(text: string): { readonly words: string; readonly hours: WrittenTime | null } {
  const title = text.length > LONGEST_TITLE ? '' : text;
  for (const { index } of title.matchAll(/(?<![\p{L}\d:.])\d/gu)) {
    const [before, hours] = [text.slice(0, index), readTime(text.slice(index))];
    if (!hours || !/^[\s):]*$/.test(hours.rest)) continue;
    if (hours.end === null && !/(?:^|[(,:–—-]|\sat|\sfrom)\s*$/i.test(before)) continue;
    return { words: before.replace(/(?:\s(?:at|from))?[\s(,:–—-]*$/i, ''), hours };
  }
  return { words: text, hours: null };
}

function readClock(text: string): TimeOfDay | null {
  const bare = /^\d{1,2}$/.test(text.trim());
  return parseClock(bare ? `${text.trim()}:00` : text.replaceAll('.m', 'm').replace(/m\.$/i, 'm'));
}
