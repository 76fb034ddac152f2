// Decides which characters of a strand are shown.

import { type Char, type Edit, LOST, type Overlap, type Span, VISIBLE } from '../model.ts';
import { lastOf, spansOf, unitsOf } from '../units.ts';
import { findChunks } from './cuts.ts';
import type { Placed } from './hiding.ts';
import { type History, NOW } from './history.ts';
import { merge } from './overlaps.ts';

/** Hides what no record hides: an erased character, or a version that is not the one shown. */
const LEFT_OUT: readonly Edit[] = [
  { key: '', kind: 'delete', client: -1, clock: 0, ranges: [], of: [], seen: [], isPurged: false },
];

/** `isShared`: several people wrote in the strand. */
export function mergeChars(
  history: History,
  spans: readonly Span[],
  isShared: boolean,
): { spans: readonly Span[]; overlaps: readonly Overlap[] } {
  const summed = spans.map((span) => {
    if (!span.edits && !span.ghost) return span;
    if (history.shows(span, NOW) && !isLost(span)) return span;
    const hiders = history.hiders(span, NOW);
    return { ...span, hiddenBy: hiders.length > 0 ? hiders : LEFT_OUT };
  });
  // An epoch that is inferred can begin within a span.
  const parts = (isShared ? summed : []).flatMap((span) =>
    history.viewOf(span) === history.viewOf(lastOf(span)) ? span : unitsOf([span]),
  );
  const { chars, chunks } = findChunks(history, parts);
  const overlaps = chunks.flatMap(({ range, hasPhrase }) =>
    merge({ history, chars, scope: NOW, depth: 0, hasPhrase }, range),
  );
  return { spans: overlaps.length === 0 ? summed : showOverlaps(chars, overlaps), overlaps };
}

/** `overlaps` are in order. */
export function showOverlaps(chars: readonly Char[], overlaps: readonly Placed[]): Span[] {
  let at = 0;
  const parts = overlaps.flatMap((overlap) => {
    const before = chars.slice(at, overlap.range[0]);
    at = overlap.range[1];
    return [before, show(overlap)];
  });
  return spansOf([...parts, chars.slice(at)].flat());
}

function isLost({ ghost, text }: Span): boolean {
  return ghost === 'erased' && text[0] === LOST;
}

function show({ chars, shown, versions }: Overlap): Char[] {
  const isDisputed = versions.length > 0;
  const result: Char[] = [];
  let next = 0;
  const take = (): void => {
    const char = shown[next++] as Char;
    result.push(isLost(char) ? { ...char, hiddenBy: LEFT_OUT } : { ...char, hiddenBy: VISIBLE, isDisputed });
  };
  for (const char of chars) {
    while (shown[next]?.ghost === 'virtual') take();
    if (shown[next] === char) take();
    else result.push(char.hiddenBy.length > 0 ? char : { ...char, hiddenBy: LEFT_OUT });
  }
  while (next < shown.length) take();
  return result;
}
