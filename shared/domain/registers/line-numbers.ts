// The numbers by which people speak of lines: A3, D1, Q2. They are counted in agenda order until they leave the app. From
// then on a line keeps the number that others may have written down, and what is added gets the next ones, wherever it stands.

import type { MeetingMeta, Publication, SentNumber } from '../meeting.ts';
import type { CalendarDate } from '../time.ts';

export interface LineNumber {
  /** From 1 on, each kind of line for itself. */
  readonly number: number;
  /** "b" in A6b: another line was sent as A6 first. */
  readonly suffix?: string;
  /** The meeting's first day when the number left the app; `null` if unknown. Absent while the number can still change. */
  readonly fixedOn?: CalendarDate | null;
}

/** "6", "6b": what follows the letter. */
export function numberText({ number, suffix = '' }: LineNumber): string {
  return `${number}${suffix}`;
}

/** The letter of a line's number and its id: `A-k3vQ...`. */
export const lineName = (letter: string, id: string): string => `${letter}-${id}`;

/** False also for a line that has no id yet. */
export function isLineName(name: string): boolean {
  return /^[A-Z]-[A-Za-z0-9_-]{1,128}$/.test(name);
}

export const NUMBER_TEXT = /^[1-9]\d{0,5}z{0,9}[b-y]?$/;

/** Each closed session of a meeting has a hundred numbers of its own: A101, A201. So the open ones tell nothing of its lines. */
export const NUMBERS_PER_SESSION = 100;

/**
 * Gives the number of the line of this name. Lines without a fixed one are numbered as they are asked for: in agenda order.
 * A number that was ever given out is not given again, even if its line has gone.
 */
export function createNumbering(
  publications: readonly Pick<Publication, 'lines'>[],
  sent: readonly SentNumber[] = [],
  { kind, numbersAfter = NUMBERS_PER_SESSION }: Pick<MeetingMeta, 'kind' | 'numbersAfter'> = {},
): (name: string) => LineNumber {
  const numbers = new Map<string, LineNumber>();
  const last = new Map<string, number>();
  const taken = new Set<string>();
  const next = (name: string): number => (last.get(name.charAt(0)) ?? 0) + 1;
  const give = (name: string, given: LineNumber): LineNumber => {
    last.set(name.charAt(0), Math.max(next(name) - 1, given.number));
    taken.add(name.charAt(0) + numberText(given));
    if (isLineName(name)) numbers.set(name, given);
    return given;
  };
  for (const { lines } of publications)
    for (const name of lines) if (!numbers.has(name)) give(name, { number: next(name), fixedOn: null });

  const claims = sent.toSorted(byPrecedence).map(({ line, number: text, day }) => {
    const suffix = text.replace(/\d+/, '');
    const given = { number: Number.parseInt(text, 10), ...(suffix && { suffix }), fixedOn: day };
    return { line, label: line.charAt(0) + text, given };
  });
  for (const { line, label, given } of claims) {
    const known = numbers.get(line);
    if (known?.fixedOn === null) numbers.set(line, { ...known, fixedOn: given.fixedOn });
    else if (!known && !taken.has(label)) give(line, given);
  }
  for (const { line, label, given } of claims) {
    taken.add(label);
    last.set(line.charAt(0), Math.max(next(line) - 1, given.number));
  }
  for (const { line, given } of claims) {
    let suffix = 'b';
    while (!numbers.has(line) && taken.has(`${line.charAt(0)}${given.number}${suffix}`))
      suffix = nextSuffix(suffix);
    if (!numbers.has(line)) give(line, { ...given, suffix });
  }
  const first = kind === 'closed' ? numbersAfter + 1 : 1;
  return (name) => numbers.get(name) ?? give(name, { number: Math.max(first, next(name)) });
}

/** A suffix that was sent has settled a clash. Otherwise the earlier one counts. */
function byPrecedence(a: SentNumber, b: SentNumber): number {
  const isPlain = ({ number }: SentNumber): number => Number(/\d$/.test(number));
  const key = ({ line, number, day }: SentNumber): string => `${line} ${number} ${day}`;
  return isPlain(a) - isPlain(b) || a.at - b.at || (key(a) < key(b) ? -1 : 1);
}

/** b to z, then zb. */
function nextSuffix(suffix: string): string {
  if (suffix.endsWith('z')) return `${suffix}b`;
  return suffix.slice(0, -1) + String.fromCharCode(suffix.charCodeAt(suffix.length - 1) + 1);
}
