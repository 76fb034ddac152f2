// Finds entries of one list that may be one person. Only a user can tell, so nothing here merges them.

import type { Person } from '../meeting.ts';
import { foldName, goesBy, meansWriter } from './person-search.ts';

export interface LikelySame {
  readonly person: Person;
  /** The entries whose names are fuller, or equal. */
  readonly others: readonly Person[];
}

export function findLikelySame(people: readonly Person[]): readonly LikelySame[] {
  const named = people
    .filter(({ name }) => name.trim() !== '' && !meansWriter(name))
    .map((person) => ({ person, words: foldName(person.name).match(/[^\s.,]+/g) ?? [] }));
  return named.flatMap(({ person, words }, at) => {
    const others = named.filter((other, index) => {
      const isEqual = other.words.join() === words.join();
      const isFuller = isEqual
        ? index < at
        : goesBy(other.person, person.name) || shortens(words, other.words, person.kind === 'named');
      return isFuller && !differ(person, other.person);
    });
    return others.length > 0 ? { person, others: others.map((other) => other.person) } : [];
  });
}

/** "Carl", "Ostrom", "Carl O." and "C. Ostrom" for Carl Ostrom. "Sam" for Samuel only where it was just mentioned. */
function shortens(short: readonly string[], full: readonly string[], isMentioned: boolean): boolean {
  const fits = (word = '', whole = ''): boolean =>
    word === whole || (whole.startsWith(word) && (word.length === 1 || (isMentioned && word.length > 2)));
  if (short.length === 1)
    return full.length > 1 && (full.includes(short[0] ?? '') || fits(short[0], full[0]));
  const isShorter = short.length === 2 && short.join().length < full.join().length;
  return isShorter && full.length > 1 && fits(short[0], full[0]) && fits(short[1], full.at(-1));
}

function differ(a: Person, b: Person): boolean {
  return (['email', 'organisation'] as const).some(
    (field) => a[field] !== '' && b[field] !== '' && foldName(a[field]) !== foldName(b[field]),
  );
}
