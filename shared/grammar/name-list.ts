// A list of names in an action item, and the known people that it means.

import { anyOf, only } from './words.ts';

const SHORT_WORD = only(anyOf('shortWord'));
const BETWEEN_NAMES = new RegExp(`,? ${anyOf('and')} | ?[,/&+] ?`);

export const namesIn = (text = ''): string[] => text.split(BETWEEN_NAMES).filter(Boolean);

/** In haste, in lower case. */
const isInitials = (word: string): boolean => /^[a-z]{2,3}$/.test(word) && !SHORT_WORD.test(word);

/** `null` unless all are known or handles. `isHasty`: they may be in lower case. */
export function knownNames(
  text: string,
  { isKnown }: { isKnown(name: string): boolean },
  isHasty = false,
): string[] | null {
  const found = (isKnown(text) ? [text] : namesIn(text)).map((written) => {
    // HackMD signs with "[name=Ann]".
    const name = written.replace(/^@|^name=|@$/, '');
    const capital = name.replace(/(?<!\S)\p{Ll}/gu, (letter) => letter.toUpperCase());
    // "AnnL" is Ann L.
    const spaced = name.replace(/(?<=^\p{Lu}\p{Ll}+)(?=\p{Lu}$)/u, ' ');
    if (isKnown(name) || isKnown(spaced)) return isKnown(name) ? name : spaced;
    if ((isHasty || name !== written) && isKnown(capital)) return capital;
    if (isHasty && isInitials(name) && isKnown(name.toUpperCase())) return name.toUpperCase();
    return /^@[\w-]+$/.test(written) ? name : '';
  });
  return found.length > 0 && found.every(Boolean) ? found : null;
}
