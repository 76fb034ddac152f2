import { editDistance } from '../../../shared/base/edit-distance.ts';

/**
 * One typo in a short word, two in a long one; words of three letters are taken as written. From five letters on the word
 * may go on: one is still typing.
 */
export function fuzzyMatcher(asked: string): (word: string) => boolean {
  const typos = asked.length < 4 ? 0 : asked.length < 8 ? 1 : 2;
  const letters = letterBits(asked);
  return (word) => {
    const goesOn = asked.length > 4 && word.length > asked.length + typos;
    const said = goesOn ? word.slice(0, asked.length) : word;
    if (Math.abs(said.length - asked.length) > typos) return false;
    // Each typo takes one letter away and brings one in: nearly all words are told apart by that alone.
    return countBits(letters ^ letterBits(said)) <= 2 * typos && editDistance(asked, said, typos) <= typos;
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
