// A passage is a set of characters, named by their ids. It follows them through splits, joins and moves, and writes
// nothing into the text.

import * as Y from 'yjs';
import { bisect } from '../../base/sorted.ts';
import { reworded, sliceRuns, textOf } from '../runs.ts';
import { type CharId, type IdRange, toRanges } from './char-ids.ts';
import { isInWord } from './merge/words.ts';
import { charsOf, type Layout, type Line, type SharedText, type Span } from './model.ts';
import { fromRelative, type Place } from './positions.ts';
import { indexOf, layoutOf } from './read/text-index.ts';
import { storeGhosts } from './write/settle.ts';
import { replaceInLine } from './write/typing.ts';

/** A stretch of one line of a layout. */
export type LineRange = readonly [line: number, from: number, to: number];

interface Placed extends CharId {
  readonly length: number;
  readonly offset: number;
  readonly segment: number;
}

const placedSpans = new WeakMap<Line, readonly Placed[]>();
const spansByClient = new WeakMap<Layout, ReadonlyMap<number, readonly (readonly [Placed, number])[]>>();

/** A character that a merge shows in another place counts as its original. */
function storedId({ client, clock }: CharId): CharId {
  return { client: client < 0 ? -1 - client : client, clock };
}

function placedIn(line: Line): readonly Placed[] {
  const known = placedSpans.get(line);
  if (known) return known;
  const segmentOf = (span: Span): number =>
    line.segments.length > 1 ? line.segments.findIndex(({ spans }) => spans.includes(span)) : 0;
  let end = 0;
  const placed = line.spans.flatMap((span) => {
    const { length } = span.text;
    end += length;
    const place = { length, offset: end - length, segment: segmentOf(span) };
    return span.ghost === 'seam' ? [] : { ...storedId(span), ...place };
  });
  placedSpans.set(line, placed);
  return placed;
}

/** One client's shown spans with their lines, in the order of their clocks. */
function spansOf(layout: Layout, client: number): readonly (readonly [Placed, number])[] {
  if (!spansByClient.has(layout)) {
    const all = new Map<number, [Placed, number][]>();
    for (const [i, line] of layout.lines.entries())
      for (const span of placedIn(line))
        if (!all.get(span.client)?.push([span, i])) all.set(span.client, [[span, i]]);
    for (const own of all.values()) own.sort(([a], [b]) => a.clock + a.length - b.clock - b.length);
    spansByClient.set(layout, all);
  }
  return spansByClient.get(layout)?.get(client) ?? [];
}

export function idsIn({ lines }: Layout, ranges: readonly LineRange[]): IdRange[] {
  const chars = ranges.flatMap(([line, from, to]) => charsOf(lines[line]?.spans ?? [], from, to));
  return toRanges(chars.filter(({ ghost }) => ghost !== 'seam').map(storedId));
}

/** With a newline between two ranges. */
export function wordsIn({ lines }: Layout, ranges: readonly LineRange[]): string {
  return ranges.map(([line, from, to]) => textOf(lines[line]?.spans ?? []).slice(from, to)).join('\n');
}

/** Where those of the characters that are shown stand, with what was typed between them, in reading order. */
export function findIds(layout: Layout, ids: readonly IdRange[]): LineRange[] {
  const bySegment = new Map<string, LineRange>();
  for (const [client, clock, length] of ids) {
    const spans = spansOf(layout, client);
    const first = bisect(spans, ([span]) => span.clock + span.length <= clock);
    for (let i = first; Number(spans[i]?.[0].clock) < clock + length; i += 1) {
      const [span, line] = spans[i] as [Placed, number];
      const from = span.offset + Math.max(0, clock - span.clock);
      const to = span.offset + Math.min(span.length, clock + length - span.clock);
      const key = `${line} ${span.segment}`;
      const [, start = from, end = to] = bySegment.get(key) ?? [];
      bySegment.set(key, [line, Math.min(start, from), Math.max(end, to)]);
    }
  }
  const ranges: LineRange[] = [];
  for (const range of [...bySegment.values()].sort((a, b) => a[0] - b[0] || a[1] - b[1])) {
    const last = ranges.at(-1);
    if (last?.[0] === range[0] && last[2] >= range[1])
      ranges[ranges.length - 1] = [last[0], last[1], Math.max(last[2], range[2])];
    else ranges.push(range);
  }
  return ranges;
}

/** Where the first of the characters stands, or stood. `null` once its line is gone. */
export function findPlace(text: SharedText, ids: readonly IdRange[]): Place | null {
  const [client, clock = 0] = ids[0] ?? [];
  if (client === undefined) return null;
  return fromRelative(indexOf(text), new Y.RelativePosition(null, null, Y.createID(client, clock), 0));
}

/** The same words in the place of characters that are gone: typed again, or by somebody who made the same correction. */
export function findRetyped(text: SharedText, ids: readonly IdRange[], words: string): LineRange[] {
  const place = words === '' ? null : findPlace(text, ids);
  if (!place) return [];
  const said = textOf(layoutOf(text).lines[place.line]?.spans ?? []);
  const from = [place.offset, place.offset - words.length].find(
    (at) => at >= 0 && said.startsWith(words, at),
  );
  return from === undefined ? [] : [[place.line, from, from + words.length]];
}

/**
 * Whole words that stay at either end keep their characters. At least one word is replaced, also by a mere insertion: the
 * merge then compares the versions of that word, and counts equal ones once. To be called in a transaction.
 */
export function replaceRange(text: SharedText, [at, from, to]: LineRange, words: string): void {
  const index = indexOf(text);
  storeGhosts(index, index.layout().lines.slice(at, at + 1));
  const line = index.layout().lines[at];
  const old = wordsIn(index.layout(), [[at, from, to]]);
  if (!line || old === words) return;
  const [head, tail] = commonEnds(old, words);
  const [start, end] = [from + head, to - tail];
  const added = words.slice(head, words.length - tail);
  const runs = reworded(sliceRuns(line.spans, start, Math.max(end, start + 1)), added);
  replaceInLine(index, line, [start, end], runs, () => false);
}

function commonEnds(old: string, next: string): readonly [head: number, tail: number] {
  const isCut = (text: string, at: number): boolean =>
    !isInWord(text.slice(0, at), text.slice(at)) && !/[\uDC00-\uDFFF]/.test(text.charAt(at));
  const leavesWord = (head: number, tail: number): boolean =>
    /[\p{L}\p{N}]/u.test(old.slice(head, old.length - tail));
  let [head, tail] = [0, 0];
  for (let n = 1; n <= next.length && old[n - 1] === next[n - 1] && leavesWord(n, 0); n += 1)
    if (isCut(old, n) && isCut(next, n)) head = n;
  for (let n = 1; head + n <= next.length && old.at(-n) === next.at(-n) && leavesWord(head, n); n += 1)
    if (isCut(old, old.length - n) && isCut(next, next.length - n)) tail = n;
  return [head, tail];
}
