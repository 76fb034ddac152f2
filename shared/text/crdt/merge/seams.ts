// Where a line is put together from parts that were apart, no strand holds the word that runs across the seam, so its
// edits cannot be compared. Such a word is shown only as somebody left it: the field `seam` then lists its characters.

import { sameValue } from '../../flatten.ts';
import { textOf } from '../../runs.ts';
import { toRanges } from '../char-ids.ts';
import { type Char, charsOf, isVisible, REJOINED, type Segment, type Span } from '../model.ts';
import { virtual } from './versions.ts';
import { isInWord, REACH } from './words.ts';

/** The visible spans of a line, with a space wherever a merge made two words run into each other. */
export function spansAcrossSeams(segments: readonly Segment[]): Span[] {
  const spans: Span[] = [];
  let last: Segment | undefined;
  /** The segment that continues `last` in its own strand. */
  let next: string | undefined;
  for (const segment of segments) {
    const own = segment.spans.filter(isVisible);
    const { id, end, fields } = segment;
    const isRejoined = id === next && (!fields.seam || fields.seam === REJOINED);
    const isSeam = last && (last.fields.seam || fields.seam) && !isRejoined;
    const word = isSeam ? wordAcross(spans, own).flat() : [];
    if (own[0] && word.length > 0 && !sameValue(toRanges(word), fields.seam))
      spans.push({ ...virtual(own[0]), text: ' ', ghost: 'seam' });
    for (const span of own) spans.push(span);
    if (own.length > 0) last = segment;
    if (own.length > 0 || isRejoined) next = end;
  }
  return spans;
}

/** The two parts of the word that runs from `left` into `right`; both empty if there is none. */
export function wordAcross(left: readonly Span[], right: readonly Span[]): readonly [Char[], Char[]] {
  const text = textOf(left) + textOf(right);
  const seam = textOf(left).length;
  const isInside = (at: number): boolean =>
    isInWord(text.slice(Math.max(0, at - REACH), at), text.slice(at, at + REACH));
  let [from, to] = [seam, seam];
  while (isInside(from)) from -= 1;
  while (isInside(to)) to += 1;
  return [charsOf(left, from), charsOf(right, 0, to - seam)];
}
