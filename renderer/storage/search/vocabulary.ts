// All words of the library, each with a number, and which of them a question means: the word itself, those that begin with
// it or contain it, and where it was never written those that are spelt nearly so.

import { isUnspaced, searchWords } from '../../../shared/domain/search/search-words.ts';
import { isHangul, partFinder } from './compounds.ts';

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
        const stands = near & bit ? soundsLike(word) : startsWith(word);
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

/**
 * One slip in a short word, two in a long one; words of three letters are taken as written. From five letters on the word
 * may go on: one is still typing.
 */
function soundsLike(asked: string): (word: string) => boolean {
  const slips = asked.length < 4 ? 0 : asked.length < 8 ? 1 : 2;
  const letters = letterBits(asked);
  return (word) => {
    const goesOn = asked.length > 4 && word.length > asked.length + slips;
    const said = goesOn ? word.slice(0, asked.length) : word;
    if (Math.abs(said.length - asked.length) > slips) return false;
    // Each slip takes one letter away and brings one in: nearly all words are told apart by that alone.
    return countBits(letters ^ letterBits(said)) <= 2 * slips && isWithin(asked, said, slips);
  };
}

function letterBits(word: string): number {
  let bits = 0;
  for (let at = 0; at < word.length; at += 1) bits |= 1 << (word.charCodeAt(at) & 31);
  return bits;
}

function countBits(bits: number): number {
  let count = 0;
  for (let rest = bits; rest !== 0; rest &= rest - 1) count += 1;
  return count;
}

/** Whether `a` becomes `b` by at most `slips` letters added, left out, changed, or swapped with their neighbour. */
export function isWithin(a: string, b: string, slips: number): boolean {
  if (slips === 0) return a === b;
  let before: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    let least = i;
    for (let j = 1; j <= b.length; j += 1) {
      const isSame = a[i - 1] === b[j - 1];
      let cost = Math.min((row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1, (row[j - 1] ?? 0) + (isSame ? 0 : 1));
      const isSwapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      if (isSwapped) cost = Math.min(cost, (before[j - 2] ?? 0) + 1);
      next.push(cost);
      least = Math.min(least, cost);
    }
    if (least > slips) return false;
    before = row;
    row = next;
  }
  return (row[b.length] ?? 0) <= slips;
}
