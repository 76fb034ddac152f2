// All words of the library, each with a number, and which of them a question means: the word itself, those that begin with
// it or contain it, and where it was never written those that are spelt nearly so.

import { isUnspaced, searchWords } from '../../../shared/domain/search/search-words.ts';
import { isHangul, partFinder } from './compounds.ts';
import { fuzzyMatcher } from './fuzzy-search.ts';

/** Words of a question that are looked at; a bit of a number for each. */
export const MOST_WORDS = 30;

/** For each word of the library, by its number: one bit for each word of the question. */
export interface Reading {
  /** It is that word. */
  readonly same: Uint32Array;
  /** It only contains that word. */
  readonly inside: Uint32Array;
  /** It stands for that word in any way. */
  readonly meant: Uint32Array;
}

export interface Vocabulary {
  /** The numbers of the words of `text`, in order. */
  number(text: string): Uint32Array;
  /** `near` has a bit for each word of the question that may be misspelt, `loose` for each that may be inside another. */
  read(words: readonly string[], near: number, loose?: number): Reading;
  numberOf(word: string): number | undefined;
}

export function createVocabulary(): Vocabulary {
  const numbers = new Map<string, number>();
  const words: string[] = [];

  function numberFor(word: string): number {
    const known = numbers.get(word);
    if (known !== undefined) return known;
    numbers.set(word, words.length);
    return words.push(word) - 1;
  }

  return {
    number: (text) => Uint32Array.from(searchWords(text), ({ word }) => numberFor(word)),
    numberOf: (word) => numbers.get(word),
    read: (asked, near, loose = 0) => {
      const same = new Uint32Array(words.length);
      const inside = new Uint32Array(words.length);
      const meant = new Uint32Array(words.length);
      for (const [index, word] of asked.slice(0, MOST_WORDS).entries()) {
        const bit = 1 << index;
        const exact = numbers.get(word);
        if (exact !== undefined) same[exact] = (same[exact] ?? 0) | bit;
        const stands = near & bit ? fuzzyMatcher(word) : startsWith(word);
        const findPart = loose & bit ? partFinder(word) : null;
        for (let number = 0; number < words.length; number += 1) {
          const written = words[number] ?? '';
          if (number !== exact && !stands(written)) {
            if (!findPart?.(written)) continue;
            inside[number] = (inside[number] ?? 0) | bit;
          }
          meant[number] = (meant[number] ?? 0) | bit;
        }
      }
      return { same, inside, meant };
    },
  };
}

/** One letter begins too many words to say anything. A Chinese character or a Korean syllable can be a word. */
function startsWith(start: string): (word: string) => boolean {
  return start.length === 1 && !isUnspaced(start) && !isHangul(start)
    ? () => false
    : (word) => word.startsWith(start);
}
