// Finds words in one line of text, for Find, Replace, Replace everywhere and `s/wrong/right/`.

import { isUnspaced, LETTERS } from './search-words.ts';

export interface FindQuery {
  readonly words: string;
  readonly matchCase: boolean;
  readonly wholeWord: boolean;
  /** Off, "Zurich" finds "Zürich", and the other way round. */
  readonly matchAccents: boolean;
}

/** Places in the line as it was given. */
export interface Found {
  readonly from: number;
  readonly to: number;
}

export interface Finder {
  (line: string): readonly Found[];
  readonly query: FindQuery;
}

type Folding = Pick<FindQuery, 'matchCase' | 'matchAccents'>;

export const EMPTY_QUERY: FindQuery = { words: '', matchCase: false, wholeWord: false, matchAccents: false };

/** `null`: nothing is looked for. */
export function createFinder(query: FindQuery): Finder | null {
  return query.words.trim() === '' ? null : finderOf(query);
}

/** Unlike `createFinder`, it also looks for mere spaces. */
export function finderOf(query: FindQuery): Finder {
  // Somebody who looks for nothing but a dash or an accent means that very sign.
  const isLiteral = !/[\p{L}\p{N}]/u.test(query.words) || fold(query.words, query).text === '';
  const read = (text: string): Folded => (isLiteral ? unmoved(text) : fold(text, query));
  const wanted = read(query.words).text;
  const find = (line: string): readonly Found[] => {
    const { text, at } = read(line);
    const found: Found[] = [];
    for (let index = wanted ? text.indexOf(wanted) : -1; index >= 0; index = text.indexOf(wanted, index)) {
      const from = at(index);
      // To the end of a letter that folds into several, such as "ß".
      let end = index + wanted.length;
      while (end < text.length && at(end) === at(end - 1)) end += 1;
      const to = at(end);
      const fits = !query.wholeWord || !(isWithinWord(line, from) || isWithinWord(line, to));
      if (fits) found.push({ from, to });
      index = fits ? end : index + 1;
    }
    return found;
  };
  return Object.assign(find, { query });
}

interface Folded {
  readonly text: string;
  /** Where a letter of the folded text stands in the line. */
  readonly at: (index: number) => number;
}

const IS_ASCII = /^[\0-\x7f]*$/;
/** A character with the accents that are stored after it. */
const SIGN = /.[\u0300-\u036f]*/gsu;
const TYPOGRAPHY: readonly (readonly [RegExp, string])[] = [
  [/[^\S\n]/, ' '],
  [/[‘’‚ʼ]/, "'"],
  [/[“”„«»]/, '"'],
  [/[\u2010-\u2015\u2212]/, '-'],
  [/…/, '...'],
  // A soft hyphen, a zero-width space, a word joiner and the marks of direction cannot be seen.
  [/[\u00ad\u200b\u2060\u200e\u200f]/, ''],
];

const unmoved = (text: string): Folded => ({ text, at: (index) => index });

/** What a keyboard has for a typographic sign: ' for ’. Any other sign stays. */
export function asTyped(sign: string): string {
  return TYPOGRAPHY.find(([signs]) => signs.test(sign))?.[1] ?? sign;
}

export function foldText(text: string, folding: Folding): string {
  return fold(text, folding).text;
}

function fold(line: string, { matchCase, matchAccents }: Folding): Folded {
  if (IS_ASCII.test(line)) return unmoved((matchCase ? line : line.toLowerCase()).replaceAll('\t', ' '));
  let text = '';
  const places: number[] = [];
  let place = 0;
  for (const sign of line.match(SIGN) ?? []) {
    let folded = matchCase ? sign : sign.toLowerCase();
    if (sign.length > 1 || sign > '~' || sign < ' ')
      folded = matchAccents ? asTyped(folded).normalize('NFC') : bare(asTyped(folded));
    for (let index = 0; index < folded.length; index += 1) places.push(place);
    text += folded;
    place += sign.length;
  }
  return { text, at: (index) => places[index] ?? place };
}

function bare(sign: string): string {
  // Composed again, or a Korean syllable would match the start of another.
  const letter = sign
    .normalize('NFD')
    .replace(/[\p{M}\u0640]/gu, '')
    .normalize('NFC');
  return LETTERS[letter] ?? letter;
}

/** Whether `pattern`, which is sticky and looks both ways, holds at a place. */
export function holdsAt(pattern: RegExp, line: string, place: number): boolean {
  pattern.lastIndex = place;
  return pattern.test(line);
}

const IN_WORD = /(?<=[\p{L}\p{N}\p{M}_\u00ad])(?=[\p{L}\p{N}\p{M}_\u00ad])/uy;
const NUMBER_GOES_ON = String.raw`[.,:'’]\d|[ \u00a0\u202f]\d{3}(?!\d)`;
const IN_NUMBER = new RegExp(String.raw`(?<=\d)(?=\d|${NUMBER_GOES_ON})|(?<=\d(?=${NUMBER_GOES_ON}).)`, 'uy');

/** Whether a place is inside a number such as 150, 1.15, 9:15 or 15 000. */
export function isWithinNumber(line: string, place: number): boolean {
  return holdsAt(IN_NUMBER, line, place);
}

/** In a script without spaces, a word can end anywhere. */
export function isWithinWord(line: string, place: number): boolean {
  return (
    isWithinNumber(line, place) ||
    (holdsAt(IN_WORD, line, place) && !isUnspaced(line.slice(place - 1, place + 1)))
  );
}
