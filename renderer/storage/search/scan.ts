// Which passages have which words of a question, and where in them. Only compares numbers: it goes through every place of
// every word that is meant, for each letter that is typed.

import { type Entry, FIELDS, type PassageIndex } from './passage-index.ts';
import type { AskedWords } from './question.ts';
import type { Reading } from './vocabulary.ts';

/** A bit for each word of the question, by where it stands. */
export interface Match {
  readonly entry: Entry;
  readonly title: number;
  /** In the text or among the people. */
  readonly text: number;
  readonly about: number;
  /** Those that are written as they were asked for. */
  readonly same: number;
  /** Those that are there other than inside a longer word. */
  readonly apart: number;
}

/** Passages that have any of the words for their own. */
export function scan(
  index: PassageIndex,
  { same, inside, meant }: Reading,
  lets: (entry: Entry) => boolean,
): readonly Match[] {
  const { entries } = index;
  const seen = new Uint32Array(entries.length * FIELDS.length);
  const exact = new Uint32Array(entries.length);
  const apart = new Uint32Array(entries.length);
  for (let word = 0; word < meant.length; word += 1) {
    const bits = meant[word] ?? 0;
    if (bits === 0) continue;
    const sameBits = same[word] ?? 0;
    const apartBits = bits & ~(inside[word] ?? 0);
    for (const place of index.places(word)) {
      seen[place] = (seen[place] ?? 0) | bits;
      const entry = Math.floor(place / FIELDS.length);
      if (sameBits !== 0) exact[entry] = (exact[entry] ?? 0) | sameBits;
      apart[entry] = (apart[entry] ?? 0) | apartBits;
    }
  }
  const matches: Match[] = [];
  for (let number = 0; number < entries.length; number += 1) {
    const at = number * FIELDS.length;
    const title = seen[at] ?? 0;
    const text = (seen[at + 1] ?? 0) | (seen[at + 2] ?? 0);
    const entry = entries[number];
    if ((title | text) === 0 || !entry || !lets(entry)) continue;
    matches.push({
      entry,
      title,
      text,
      about: seen[at + 3] ?? 0,
      same: exact[number] ?? 0,
      apart: apart[number] ?? 0,
    });
  }
  return matches;
}

/** Whether a passage has all words, and those together that must be. */
export function hasAll(
  { entry, title, text, about }: Match,
  { meant }: Reading,
  { bits, together }: AskedWords,
): boolean {
  return (title | text | about) === bits && together.every((words) => standTogether(entry, meant, words));
}

/** Whether words stand one after the other in any field of a passage. */
export function standTogether(
  entry: Entry,
  meant: Uint32Array,
  [first, last]: AskedWords['together'][number],
): boolean {
  return FIELDS.some((field) => {
    const numbers = entry[field];
    for (let start = 0; start + last - first < numbers.length; start += 1) {
      let word = first;
      while (word <= last && (meant[numbers[start + word - first] ?? 0] ?? 0) & (1 << word)) word += 1;
      if (word > last) return true;
    }
    return false;
  });
}
