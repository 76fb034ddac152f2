// A question taken apart: its words, and which of them must stand together.

import { searchWords } from '../../../shared/domain/search/search-words.ts';
import { MOST_WORDS } from './vocabulary.ts';

export interface AskedWords {
  readonly words: readonly string[];
  /** A bit for each word. */
  readonly bits: number;
  /** The bits of the words that may be part of a longer one: those that stand alone, without quotes. */
  readonly loose: number;
  /** From which word to which, the last one included. */
  readonly together: readonly (readonly [first: number, last: number])[];
}

/** What stands between spaces or in quotes stands together: "ARCH-118" is two words, one after the other. */
export function readQuestion(text: string): AskedWords {
  const words: string[] = [];
  const together: [number, number][] = [];
  let loose = 0;
  for (const [all, quoted] of text.replace(/[“”„«»]/g, '"').matchAll(/"([^"]+)"?|[^\s"]+/g)) {
    const first = words.length;
    for (const { word } of searchWords(quoted ?? all)) if (words.length < MOST_WORDS) words.push(word);
    if (words.length > first + 1) together.push([first, words.length - 1]);
    else if (words.length > first && quoted === undefined) loose |= 1 << first;
  }
  return { words, bits: 2 ** words.length - 1, loose, together };
}
