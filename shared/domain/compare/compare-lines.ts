// What changed between two lists of lines: a diff, and in each gap of it the lines that are the
// same one in other words. Deterministic: the same lists give the same changes on every computer.

import { diffArrays } from 'diff';
import type { Change } from './compare-cards.ts';

export interface Line {
  readonly words: string;
  /** Says that two lines are the same one, however they changed. */
  readonly id: string | null;
}

/** A line that is in both (with the same words, or others), only in the old list, or only in the new one. */
export type LinePair<L extends Line = Line> =
  | { readonly before: L; readonly after: L }
  | { readonly before: L; readonly after: null }
  | { readonly before: null; readonly after: L };

/** Pairs of lines. Texts that differ in more than that are shown as taken out and put in. */
const MAX_DIFFED = 4_000_000;
/** Pairs of lines looked at in one gap. */
const MAX_PAIRS = 10_000;
/** How alike two lines have to be to be one line that was changed; 0 to 1. */
const ALIKE = 0.4;

export function linesChanged(pairs: readonly LinePair[]): Change[] {
  return pairs.flatMap(({ before: old, after: now }) => {
    if (old === null) return { kind: 'added', before: '', after: now.words } as const;
    if (now === null) return { kind: 'removed', before: old.words, after: '' } as const;
    return same(old, now) ? [] : ({ kind: 'changed', before: old.words, after: now.words } as const);
  });
}

/** All lines of both lists, in the order of `after`. A removed line stands where it had been. */
export function alignLines<L extends Line>(before: readonly L[], after: readonly L[]): LinePair<L>[] {
  let start = 0;
  let [endBefore, endAfter] = [before.length, after.length];
  while (start < endBefore && start < endAfter && same(before[start], after[start])) start += 1;
  while (endBefore > start && endAfter > start && same(before[endBefore - 1], after[endAfter - 1])) {
    endBefore -= 1;
    endAfter -= 1;
  }
  const [old, now] = [before.slice(start, endBefore), after.slice(start, endAfter)];
  return [
    ...both(before.slice(0, start), after.slice(0, start)),
    ...diffLines(old, now),
    ...both(before.slice(endBefore), after.slice(endAfter)),
  ];
}

function diffLines<L extends Line>(old: readonly L[], now: readonly L[]): LinePair<L>[] {
  if (old.length * now.length > MAX_DIFFED) return gapPairs(old, now);
  const parts: LinePair<L>[][] = [];
  let [gapOld, gapNow, i, j] = [0, 0, 0, 0];
  const wordsOf = ({ words }: Line): string => words;
  for (const { added, removed, count } of diffArrays(old.map(wordsOf), now.map(wordsOf))) {
    if (!added && !removed) {
      parts.push(gapPairs(old.slice(gapOld, i), now.slice(gapNow, j)));
      [gapOld, gapNow] = [i + count, j + count];
      parts.push(both(old.slice(i, gapOld), now.slice(j, gapNow)));
    }
    if (!added) i += count;
    if (!removed) j += count;
  }
  return [...parts.flat(), ...gapPairs(old.slice(gapOld), now.slice(gapNow))];
}

/** Two lists of the same length, line by line. */
function both<L extends Line>(before: readonly L[], after: readonly L[]): LinePair<L>[] {
  return before.flatMap((old, index) => {
    const now = after[index];
    return now ? { before: old, after: now } : [];
  });
}

function same(a: Line | undefined, b: Line | undefined): boolean {
  return a?.words === b?.words;
}

function gapPairs<L extends Line>(old: readonly L[], now: readonly L[]): LinePair<L>[] {
  const partners = pairUp(old, now);
  const paired = new Set(partners.values());
  const pairs: LinePair<L>[] = [];
  let told = 0;
  const tellRemoved = (until: number) => {
    for (; told < until; told += 1) {
      const line = old[told];
      if (line && !paired.has(told)) pairs.push({ before: line, after: null });
    }
  };
  for (const [j, line] of now.entries()) {
    const partner = partners.get(j);
    const from = partner === undefined ? undefined : old[partner];
    if (partner !== undefined) tellRemoved(partner);
    pairs.push(from ? { before: from, after: line } : { before: null, after: line });
  }
  tellRemoved(old.length);
  return pairs;
}

interface Counted {
  readonly line: Line;
  readonly words: ReadonlyMap<string, number>;
  readonly count: number;
}

/** For lines of `now` the line of `old` that they were: the same action or decision, or the most alike. */
function pairUp(old: readonly Line[], now: readonly Line[]): Map<number, number> {
  if (old.length * now.length > MAX_PAIRS) return new Map();
  const pairs: { readonly i: number; readonly j: number; readonly score: number }[] = [];
  const [before, after] = [old.map(countWords), now.map(countWords)];
  for (const [i, a] of before.entries()) {
    for (const [j, b] of after.entries()) {
      const isOther = a.line.id !== b.line.id;
      const score = isOther ? 0 : a.line.id !== null ? 2 : likeness(a, b);
      if (score >= ALIKE) pairs.push({ i, j, score });
    }
  }
  pairs.sort(
    (a, b) => b.score - a.score || Math.abs(a.i - a.j) - Math.abs(b.i - b.j) || a.i - b.i || a.j - b.j,
  );
  const partners = new Map<number, number>();
  const taken = new Set<number>();
  for (const { i, j } of pairs) {
    if (taken.has(i) || partners.has(j)) continue;
    taken.add(i);
    partners.set(j, i);
  }
  return partners;
}

function countWords(line: Line): Counted {
  const list = line.words.split(/\s+/);
  const words = new Map<string, number>();
  for (const word of list) words.set(word, (words.get(word) ?? 0) + 1);
  return { line, words, count: list.length };
}

/** The share of equal letters at both ends, or of equal words, whichever is larger; 0 to 1. */
function likeness(a: Counted, b: Counted): number {
  const [old, now] = [a.line.words, b.line.words];
  const shorter = Math.min(old.length, now.length);
  let head = 0;
  while (head < shorter && old[head] === now[head]) head += 1;
  let tail = 0;
  while (tail < shorter - head && old[old.length - 1 - tail] === now[now.length - 1 - tail]) tail += 1;
  let shared = 0;
  for (const [word, count] of a.words) shared += Math.min(count, b.words.get(word) ?? 0);
  return Math.max((head + tail) / Math.max(old.length, now.length), (2 * shared) / (a.count + b.count));
}
