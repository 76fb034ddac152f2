// What is shown of a passage that was found: the line that says most of what was asked for, shortened around it, and where
// in it the words stand.

import { foldWord, searchWords } from '../../../shared/domain/search/search-words.ts';
import type { Part } from './compounds.ts';
import type { MarkedText } from './search-types.ts';

/** Signs of an excerpt: two lines of the search page. */
const LONGEST = 220;
/** Signs kept before the first mark of a line that is cut. */
const BEFORE = 60;

/** A letter with its accents, or a decomposed Korean syllable. */
const SIGN = /\P{M}[\p{M}\u1160-\u11ff]*/gu;

type Marks = MarkedText['marks'];

/** What to mark of a word as `searchWords` gives it. */
export type Marker = (word: string) => 'whole' | readonly Part[] | null;

export function markText(text: string, isAsked: Marker): MarkedText {
  const marks: [number, number][] = [];
  const mark = (from: number, to: number): void => {
    const last = marks.at(-1);
    if (last && from <= last[1]) last[1] = Math.max(last[1], to);
    else marks.push([from, to]);
  };
  for (const { word, from, to } of searchWords(text)) {
    const parts = isAsked(word);
    if (parts === 'whole') mark(from, to);
    else
      for (const part of parts?.toSorted((a, b) => a.from - b.from) ?? []) {
        const [start, end] = unfold(text.slice(from, to), part);
        mark(from + start, from + end);
      }
  }
  return { text, marks };
}

/** Where a part of the folded word stands in the written one: folding changes lengths ("ß" is "ss"). */
function unfold(written: string, { from, to }: Part): readonly [number, number] {
  let [start, folded] = [0, 0];
  for (const { 0: sign, index } of written.matchAll(SIGN)) {
    if (folded <= from) start = index;
    folded += foldWord(sign).length;
    if (folded >= to) return [start, index + sign.length];
  }
  return [start, written.length];
}

/** The line of `text` with the most different words that were asked for, the first of equals; whole, and as it is shown. */
export function bestLine(
  text: string,
  isAsked: Marker,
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
