// The numbers by which people speak of lines: A3, D1, Q2. They are counted in agenda order, until minutes are published:
// from then on a line keeps the number that others may have written down, and what is added gets the next ones, wherever it
// stands.

import type { Publication } from '../meeting.ts';

/** What a publication calls a line: the letter of its number and its id, `A-k3vQ...`. */
export const lineName = (letter: string, id: string): string => `${letter}-${id}`;

/** False also for a line that has no id yet. */
export function isLineName(name: string): boolean {
  return /^[A-Z]-[A-Za-z0-9_-]{1,128}$/.test(name);
}

/**
 * Gives the number of the line of this name, from 1 on. Lines that were never published are numbered as they are asked for:
 * in agenda order. A line that has gone keeps its number too, so that no other is taken for it.
 */
export function createNumbering(
  publications: readonly Pick<Publication, 'lines'>[],
): (name: string) => number {
  const numbers = new Map<string, number>();
  const last = new Map<string, number>();
  const numberOf = (name: string): number => {
    const known = numbers.get(name);
    if (known !== undefined) return known;
    const letter = name.charAt(0);
    const next = (last.get(letter) ?? 0) + 1;
    last.set(letter, next);
    if (isLineName(name)) numbers.set(name, next);
    return next;
  };
  for (const { lines } of publications) lines.forEach(numberOf);
  return numberOf;
}
