// Finds a word inside a longer one: "budget" in "Marketingbudget", "예산" in "마케팅예산을", "ميزانية" in "والميزانية".

const HANGUL = /^\p{Script=Hangul}/u;
const ABJAD = /^[\p{Script=Arabic}\p{Script=Hebrew}]/u;
const ARABIC_ARTICLE = /^ال(?=.{3})/u;
const DIGIT = /\d/;

export interface Part {
  readonly from: number;
  readonly to: number;
}

export type PartFinder = (word: string) => Part | null;

export const isHangul = (word: string): boolean => HANGUL.test(word);

/** For folded words. `null` where `asked` is so short that it would be inside many words by chance. */
export function partFinder(asked: string): PartFinder | null {
  const stem = asked.replace(ARABIC_ARTICLE, '');
  const isAbjad = ABJAD.test(stem);
  const shortest = isHangul(stem) ? 2 : isAbjad ? 3 : 4;
  // Three letters count as the last part of a compound, after another of at least four: "amt" in "Finanzamt".
  const isEnding = stem.length === 3 && shortest > 3;
  if (stem.length < shortest && !isEnding) return null;
  return (word) => {
    const from = isEnding ? word.length - stem.length : word.indexOf(stem);
    if (isEnding ? from < 4 || !word.endsWith(stem) : from < 0) return null;
    // 2026 is in "FY2026", but not in 12026.
    if (DIGIT.test(stem.charAt(0)) && DIGIT.test(word.charAt(from - 1))) return null;
    // Joined letters change their shape where a highlight cuts them.
    return isAbjad ? { from: 0, to: word.length } : { from, to: from + stem.length };
  };
}
