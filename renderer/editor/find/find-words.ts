import { LETTERS } from '../../../shared/domain/search/search-words.ts';

// Finds words in one line of text. Pure: what is found are places in the line as it was given.

export interface FindQuery {
  readonly words: string;
  readonly matchCase: boolean;
  readonly wholeWord: boolean;
  /** Off, "Zurich" finds "Zürich", and the other way round. */
  readonly matchAccents: boolean;
}

export interface Found {
  readonly from: number;
  readonly to: number;
}

export type Finder = (line: string) => readonly Found[];

/** `null`: nothing is looked for. */
export function createFinder(query: FindQuery): Finder | null {
  const wanted = fold(query.words, query).text;
  // Nothing but accents is looked for as it is.
  if (wanted.trim() === '') return query.matchAccents ? null : createFinder({ ...query, matchAccents: true });
  return (line) => {
    const { text, at } = fold(line, query);
    const found: Found[] = [];
    for (let index = text.indexOf(wanted); index >= 0; index = text.indexOf(wanted, index)) {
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
}

interface Folded {
  readonly text: string;
  /** Where a letter of the folded text stands in the line. */
  readonly at: (index: number) => number;
}

const IS_ASCII = /^[\0-\x7f]*$/;

function fold(line: string, { matchCase, matchAccents }: FindQuery): Folded {
  if (IS_ASCII.test(line)) return { text: matchCase ? line : line.toLowerCase(), at: (index) => index };
  let text = '';
  const places: number[] = [];
  let place = 0;
  for (const sign of line) {
    let folded = /\s/.test(sign) ? ' ' : matchCase ? sign : sign.toLowerCase();
    if (!matchAccents) folded = bare(folded);
    for (let index = 0; index < folded.length; index += 1) places.push(place);
    text += folded;
    place += sign.length;
  }
  places.push(place);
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

/** Whether a place stands between two letters. */
function isWithinWord(line: string, place: number): boolean {
  return /[\p{L}\p{N}\p{M}_]$/u.test(line.slice(0, place)) && /^[\p{L}\p{N}\p{M}_]/u.test(line.slice(place));
}
