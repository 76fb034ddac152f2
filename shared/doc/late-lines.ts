// When each line of the minutes was begun. A line is late if the meeting had moved on by then and its writer had not learned of
// it, as when they were offline. One that is late for a confidential item is withheld as a stray (moved-lines.ts).

import type * as Y from 'yjs';
import type { ItemId } from '../domain/ids.ts';
import { deriveRun, type Stay } from '../domain/run/run-state.ts';
import type { Instant } from '../domain/time.ts';
import type { SharedText } from '../text/crdt/model.ts';
import { indexOf, layoutOf } from '../text/crdt/read/text-index.ts';
import { isLeaf } from '../text/flatten.ts';
import { isFull } from './limits.ts';
import { WRITER } from './origins.ts';
import { readRun } from './read-run.ts';
import { movedLinesOf, runOf } from './schema.ts';

export interface LateLine {
  readonly line: number;
  readonly item: ItemId;
  /** Names the line in `movedLines`, where it says that the line was kept. */
  readonly key: string;
}

/** By segment id: the time, then the presses that began the last two turns that the writer knew. */
export function lineStartsOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('lineStarts');
}

/** The segments that begin a line in which this client wrote everything from clock `since` on. */
export function linesBegun(text: SharedText, since: number): readonly string[] {
  const index = indexOf(text);
  const isNew = ({ client, clock }: { client: number; clock: number }): boolean =>
    client === index.doc.clientID && clock >= since;
  return index.layout().lines.flatMap(({ fields, spans, segments: [first] }) => {
    if (!first) return [];
    if (isLeaf(fields)) return isNew(index.strand(first.strand).child.id) ? first.id : [];
    return spans.length > 0 && spans.every(isNew) ? first.id : [];
  });
}

/** Not undoable. A late line stays one however it is reworded. */
export function noteLinesBegun(text: SharedText, segments: readonly string[], at: Instant): void {
  const { doc } = indexOf(text);
  const starts = lineStartsOf(doc);
  if (isFull(starts)) return;
  const late = new Set(lateLines(text).map(({ line }) => line));
  const { lineOf } = layoutOf(text);
  // The turn before the last counts too, because an undo may make it live again.
  const known = deriveRun(readRun(runOf(doc))).stays.slice(-2);
  doc.transact(() => {
    for (const id of segments)
      if (!late.has(lineOf.get(id) ?? -1)) starts.set(id, [at, ...known.map(({ begunBy }) => begunBy)]);
  }, WRITER);
}

export function lateLines(text: SharedText): readonly LateLine[] {
  const { doc } = text;
  if (!doc || lineStartsOf(doc).size === 0) return [];
  const run = readRun(runOf(doc));
  const { stays } = deriveRun(run);
  // A start that was corrected afterwards makes no line late.
  const pressedAt = new Map(run.map(({ id, at }) => [id, at]));
  const missed = ([at, ...known]: readonly unknown[]): Stay | undefined =>
    stays.find(
      ({ start, end, begunBy }) =>
        typeof at === 'number' &&
        at > Math.max(start, pressedAt.get(begunBy) ?? start) &&
        (end === null || at < end) &&
        !known.includes(begunBy),
    );
  const { lineOf } = layoutOf(text);
  return indexOf(text)
    .strands()
    .flatMap(({ segments }) => {
      let stay: Stay | undefined;
      // What is split off a line was begun with it.
      return segments.flatMap(({ id, isEmpty, fields }) => {
        const start = lineStartsOf(doc).get(id);
        if (Array.isArray(start)) stay = missed(start);
        const [line, key] = [lineOf.get(id), `late ${id}`];
        const isShown = line !== undefined && (!isEmpty || isLeaf(fields));
        return stay && isShown && !movedLinesOf(doc).has(key) ? { line, item: stay.item, key } : [];
      });
    });
}
