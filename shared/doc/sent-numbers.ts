// The numbers under which lines have left the app. A grow-only set: each entry is all in its key, so none replaces another.
// It is outside undo, versions and the seal.

import type * as Y from 'yjs';
import type { SentNumber } from '../domain/meeting.ts';
import { isLineName, type LineNumber, NUMBER_TEXT, numberText } from '../domain/registers/line-numbers.ts';
import type { CalendarDate, Instant } from '../domain/time.ts';
import { MAX_ENTRIES } from './check-document.ts';
import { command } from './entity.ts';
import { NUMBERED } from './origins.ts';
import { calendarDate } from './read-fields.ts';

export function sentNumbersOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('numbers');
}

/** As a part of a record. Passes over what it cannot read. */
export function readNumbers(doc: Y.Doc): { readonly numbers?: readonly SentNumber[] } {
  const numbers = [...sentNumbersOf(doc).keys()].sort().flatMap((key): SentNumber[] => {
    const [at = '', line = '', number = '', day] = key.split(' ');
    if (!/^\d{1,15}$/.test(at) || !isLineName(line) || !NUMBER_TEXT.test(number)) return [];
    return [{ line, number, at: Number(at) as Instant, day: calendarDate(day) }];
  });
  return numbers.length > 0 ? { numbers: numbers.slice(0, MAX_ENTRIES) } : {};
}

export function writeNumbers(doc: Y.Doc, numbers: readonly SentNumber[]): void {
  for (const { at, line, number, day } of numbers)
    sentNumbersOf(doc).set(`${Math.floor(at)} ${line} ${number} ${day ?? ''}`, true);
}

/** Stores the numbers that are leaving, by the names of their lines. `day` is the meeting's first. */
export function fixNumbers(
  doc: Y.Doc,
  lines: ReadonlyMap<string, LineNumber>,
  day: CalendarDate | null,
  at: Instant,
): true {
  const known = new Set(readNumbers(doc).numbers?.map(({ line, number }) => `${line} ${number}`));
  const added = [...lines]
    .map(([line, given]) => ({ line, number: numberText(given), at, day: given.fixedOn ?? day }))
    .filter(({ line, number }) => isLineName(line) && !known.has(`${line} ${number}`));
  if (added.length > 0) doc.transact(() => command(doc, () => writeNumbers(doc, added)), NUMBERED);
  return true;
}
