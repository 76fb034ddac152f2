// Where lines went that were cut from one item and pasted into another. People go on writing in the gap, so a line there is
// a stray (moved-lines.ts) only if the cutter had not seen an edit of it, and its writer had not seen the paste.

import type * as Y from 'yjs';
import { clockOf, idOfType } from '../crdt/internals.ts';
import type { ItemId } from '../domain/ids.ts';
import { type CharId, keyOf } from '../text/crdt/char-ids.ts';
import { conflictsIn } from '../text/crdt/conflicts.ts';
import { isDeleted, isVisible, type Line, type Segment, type SharedText } from '../text/crdt/model.ts';
import { baseOrder } from '../text/crdt/read/order.ts';
import { indexOf, layoutOf } from '../text/crdt/read/text-index.ts';
import type { Draft } from '../text/crdt/write/draft.ts';
import { nextId } from '../text/crdt/write/strands.ts';
import { isLeaf } from '../text/flatten.ts';
import { placeOfText } from './comments/anchors.ts';
import { movedLinesOf } from './schema.ts';

export interface Gap {
  /** The segments of the lines that the cut changed. */
  readonly inside: readonly string[];
  /** The unchanged segments on both sides of each run of those. */
  readonly ends: readonly string[];
  /** By client, the clock up to which the cutter had seen its edits. */
  readonly known: Readonly<Record<number, number>>;
}

interface Cut extends Gap {
  readonly id: string;
  readonly item: ItemId;
}

export interface CutStray {
  readonly line: number;
  readonly item: ItemId;
  /** Names this line of this cut, also in `movedLines`, where it says that the line was kept. */
  readonly key: string;
}

/** `CUT` holds a cut, `CUT by CLIENT` the clock from which that client knew of it, and `CUT in SEGMENT` marks a stray. */
export function cutsOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('cuts');
}

/** Call this right after a cut has turned the lines `before` into `drafts`. */
export function gapOf(text: SharedText, before: readonly Line[], drafts: readonly Draft[]): Gap {
  const index = indexOf(text);
  const idsOf = ({ segments }: Line): string[] => segments.map(({ id }) => id);
  const unchanged = new Set(drafts.flatMap(({ kept, origin }) => (origin && !kept ? idsOf(origin) : [])));
  const shown = new Set([...before, ...index.layout().lines].flatMap(idsOf));
  const order = baseOrder(index.strands()).flatMap(({ id }) => (shown.has(id) ? id : []));
  const clients = index
    .strands()
    .flatMap(({ child, spans }) => [child.id, ...spans].map(({ client }) => client));
  return {
    inside: order.filter((id) => !unchanged.has(id)),
    ends: order.filter(
      (id, i) => unchanged.has(id) && [i - 1, i + 1].some((at) => !unchanged.has(order[at] ?? id)),
    ),
    known: Object.fromEntries(clients.map((client) => [client, clockOf(index.doc, client)])),
  };
}

/** Call this in the transaction of the paste. */
export function noteCutPasted(source: SharedText, gap: Gap, target: SharedText): void {
  const [{ doc }, item] = [indexOf(target), placeOfText(target)?.item];
  const text = idOfType(source);
  if (!item || !text) return;
  const id = keyOf(nextId({ doc }));
  cutsOf(doc).set(id, { ...gap, text: keyOf(text), item });
  cutsOf(doc).set(`${id} by ${doc.clientID}`, 0);
}

/** Call this in a transaction before writing in a text: what follows is no stray, and a stray stays one however it is reworded. */
export function noteCutsSeen(text: SharedText): void {
  const { doc } = text;
  if (!doc) return;
  const cuts = cutsOf(doc);
  for (const key of readCuts(text).map(({ id }) => `${id} by ${doc.clientID}`))
    if (!cuts.has(key)) cuts.set(key, nextId({ doc }).clock);
  for (const { key } of cutStrays(text)) if (!cuts.has(key)) cuts.set(key, true);
}

export function cutStrays(text: SharedText): readonly CutStray[] {
  const cuts = readCuts(text);
  if (cuts.length === 0) return [];
  const index = indexOf(text);
  const [order, { lineOf }] = [baseOrder(index.strands()), layoutOf(text)];
  return cuts.flatMap((cut) =>
    segmentsIn(cut, order).flatMap((segment) => {
      const line = lineOf.get(segment.id);
      if (line === undefined || (segment.isEmpty && !isLeaf(segment.fields))) return [];
      const key = `${cut.id} in ${segment.id}`;
      const isStray = cutsOf(index.doc).has(key) || wasEditedUnseen(text, cut, segment);
      return isStray && !movedLinesOf(index.doc).has(key) ? { line, item: cut.item, key } : [];
    }),
  );
}

/** A gap includes the lines that were added since, at either end too: typing in an emptied line may store a new one above it. */
function segmentsIn({ inside, ends }: Gap, order: readonly Segment[]): readonly Segment[] {
  const [changed, borders] = [new Set(inside), new Set(ends)];
  const runs: Segment[][] = [[]];
  for (const segment of order) {
    if (borders.has(segment.id)) runs.push([]);
    else runs.at(-1)?.push(segment);
  }
  return runs.filter((run) => run.some(({ id }) => changed.has(id))).flat();
}

function wasEditedUnseen(text: SharedText, { id, known }: Cut, segment: Segment): boolean {
  const index = indexOf(text);
  const isUnseen = ({ client, clock }: CharId, length = 1): boolean => {
    const seen = cutsOf(index.doc).get(`${id} by ${client}`);
    const from = Math.max(clock, typeof known[client] === 'number' ? known[client] : 0);
    return from < clock + length && (typeof seen !== 'number' || from < seen);
  };
  if (isLeaf(segment.fields) && isUnseen(index.strand(segment.strand).child.id)) return true;
  const isDisputed = conflictsIn(index.doc, { segments: [segment] }).length > 0;
  return (
    isDeleted(segment) ||
    segment.spans.some(
      (span) =>
        isVisible(span) &&
        ((!span.ghost && isUnseen(span, span.text.length)) ||
          (isDisputed && span.edits?.some(({ kind }) => kind === 'cut'))),
    )
  );
}

function readCuts(source: SharedText): readonly Cut[] {
  const [{ doc }, made] = [source, idOfType(source)];
  if (!doc || !made) return [];
  const own = keyOf(made);
  return [...cutsOf(doc)].flatMap(([id, value]) => {
    const { text, item, inside, ends, known } = Object(value);
    const isCut = text === own && typeof item === 'string' && Array.isArray(inside) && Array.isArray(ends);
    return isCut ? { id, item: item as ItemId, inside, ends, known: Object(known) } : [];
  });
}
