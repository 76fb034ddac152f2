// What is shown of a passage that was found: the line that says most of what was asked for, shortened around it, and where
// in it the words stand.

import { searchWords } from '../../../shared/domain/search/search-words.ts';
import type { MarkedText } from './search-types.ts';

/** Signs of an excerpt: two lines of the search page. */
const LONGEST = 220;
/** Signs kept before the first mark of a line that is cut. */
const BEFORE = 60;

type Marks = MarkedText['marks'];

/** `isAsked` is given words as `searchWords` gives them. */
export function markText(text: string, isAsked: (word: string) => boolean): MarkedText {
  const marks: [number, number][] = [];
  for (const { word, from, to } of searchWords(text)) {
    if (!isAsked(word)) continue;
    const last = marks.at(-1);
    if (last && from <= last[1]) last[1] = Math.max(last[1], to);
    else marks.push([from, to]);
  }
  return { text, marks };
}

/** The line of `text` with the most different words that were asked for, the first of equals; whole, and as it is shown. */
export function bestLine(
  text: string,
  isAsked: (word: string) => boolean,
): { readonly line: string; readonly excerpt: MarkedText } {
  let best = '';
  let most = -1;
  for (const line of text.split('\n')) {
    const found = new Set(searchWords(line).flatMap(({ word }) => (isAsked(word) ? word : []))).size;
    if (found <= most) continue;
    best = line;
    most = found;
  }
  const { marks } = markText(best, isAsked);
  return { line: best, excerpt: shorten(best, marks) };
}

function shorten(text: string, marks: Marks): MarkedText {
  if (text.length <= LONGEST) return { text, marks };
  const first = marks[0]?.[0] ?? 0;
  const start =
    first + BEFORE < LONGEST ? 0 : wordStart(text, Math.min(first - BEFORE, text.length - LONGEST));
  const end = start + LONGEST >= text.length ? text.length : wordStart(text, start + LONGEST);
  const head = start === 0 ? '' : '… ';
  const shift = head.length - start;
  return {
    text: `${head}${text.slice(start, end).trimEnd()}${end < text.length ? ' …' : ''}`,
    marks: marks.flatMap(([from, to]) => (to <= end ? [[from + shift, to + shift] as const] : [])),
  };
}

/** The start of the word that begins last before `at`; `at` itself where no space is near. */
function wordStart(text: string, at: number): number {
  const space = text.lastIndexOf(' ', at);
  if (space > at - 30) return space + 1;
  // Not between the halves of one sign.
  return /[\uDC00-\uDFFF]/.test(text.charAt(at)) ? at + 1 : at;
}
