// Lines that people added at one place without seeing each other's. Those that two commands wrote alike count once.

import type * as Y from 'yjs';
import { attrsOf } from '../../build-tree.ts';
import { containersOf, typeOf } from '../../flatten.ts';
import { textOf } from '../../runs.ts';
import { type CharId, keyOf } from '../char-ids.ts';
import { isDeleted, isVisible, type Segment, type Strand } from '../model.ts';
import { wordsOf } from './words.ts';

/** Two runs of new lines, in the order in which they stand. */
export type RivalRuns = readonly [first: readonly Strand[], second: readonly Strand[]];

/** Each run is compared with this many before it. */
const MAX_RIVALS = 16;
/** Lines of older releases may be restored or typed. They are twins from this length or a second word on. */
const MIN_TYPED = 8;

export function findRivalRuns(strands: readonly Strand[]): RivalRuns[] {
  const client = strands[0]?.child.id.client;
  if (strands.every(({ child }) => child.id.client === client)) return [];
  const name = (id: CharId | null): string => (id ? keyOf(id) : '');
  const places = new Map(strands.map(({ child }, i) => [name(child.id), i]));
  const runOf = new Map<string, { readonly first: Y.Item; readonly strands: Strand[] }>();
  const byOrigin = new Map<string, { readonly first: Y.Item; readonly strands: Strand[] }[]>();
  const pairs: RivalRuns[] = [];
  for (const [at, strand] of strands.entries()) {
    const { child } = strand;
    if (strand.id !== name(child.id) || strand.legacy) continue;
    let run = child.origin?.client === child.id.client ? runOf.get(name(child.origin)) : undefined;
    if (!run || name(run.first.rightOrigin) !== name(child.rightOrigin)) {
      run = { first: child, strands: [] };
      const earlier = byOrigin.get(name(child.origin)) ?? [];
      for (const other of earlier.slice(-MAX_RIVALS)) {
        const hadNotSeen = (places.get(name(other.first.rightOrigin)) ?? strands.length) > at;
        if (hadNotSeen && other.first.id.client !== child.id.client) pairs.push([other.strands, run.strands]);
      }
      earlier.push(run);
      byOrigin.set(name(child.origin), earlier);
    }
    run.strands.push(strand);
    runOf.set(strand.id, run);
  }
  return pairs;
}

/**
 * From each line that is left out to the one that is shown for it. The field `whole` is true for a line that was written
 * in one go, as by a restore, and false for one that somebody typed, or made alike on purpose.
 */
export function findTwins(pairs: readonly RivalRuns[]): Map<string, string> {
  const twins = new Map<string, string>();
  for (const [first, second] of pairs) {
    const waiting = new Map<string, Segment[]>();
    for (const line of linesIn(first).reverse())
      if (!twins.has(line.id) && !waiting.get(describe(line))?.push(line))
        waiting.set(describe(line), [line]);
    const found = linesIn(second).flatMap((line) => {
      const kept = twins.has(line.id) ? undefined : waiting.get(describe(line))?.pop();
      return kept ? { line, kept } : [];
    });
    const typed = found.map(({ line }) => textOf(line.spans.filter(isVisible))).join(' ');
    const isLong = typed.trim().length >= MIN_TYPED || wordsOf(typed).length > 1;
    for (const { line, kept } of found)
      if (isLong || line.fields.whole || kept.fields.whole) twins.set(line.id, kept.id);
  }
  return twins;
}

function linesIn(run: readonly Strand[]): Segment[] {
  return run.flatMap(({ segments, overlaps }) =>
    segments.length > 1 || overlaps.length > 0
      ? []
      : segments.filter(
          (line) =>
            !isDeleted(line) &&
            line.fields.state !== 'blank' &&
            !line.fields.join &&
            line.fields.whole !== false,
        ),
  );
}

function describe({ fields, spans }: Segment): string {
  const type = typeOf(fields);
  const kind = [type, Boolean(fields.list), containersOf(fields).length, attrsOf(type, fields)];
  return JSON.stringify(kind) + textOf(spans.filter(isVisible));
}
