// One person's deletion in a text, seen as a whole: what it hid, and what else it takes to reverse it.

import { type Fields, isLeaf, LAYOUT_FIELDS, lineId, sameValue } from '../flatten.ts';
import { textOf } from '../runs.ts';
import { type CharId, type IdRange, toRanges } from './char-ids.ts';
import { type Edit, isDeleted, isVisible, type Layout, type Segment, type Span } from './model.ts';
import type { TextIndex } from './read/text-index.ts';

/** Stands for a picture or a rule, which has no text. */
export const LEAF = '\uFFFC';

/** The deletion is what `client` wrote from `clock` up to `until`. */
export interface Deletion extends CharId {
  readonly until: number;
  /** The lines that it joined, lifted or converted: the id of the first segment, and the layout fields from before. */
  readonly reshaped: readonly (readonly [segment: string, fields: Fields])[];
  /** Characters that it hid, but that a merge had already left out. */
  readonly unseen: readonly IdRange[];
}

export function isPartOf({ client, clock, until }: Deletion, write: CharId | undefined): boolean {
  return write?.client === client && write.clock >= clock && write.clock < until;
}

export function isRecordOf(deletion: Deletion, edit: Edit): boolean {
  return (edit.kind === 'delete' || edit.kind === 'cut') && !edit.isPurged && isPartOf(deletion, edit);
}

export function segmentsOf(index: TextIndex): Segment[] {
  return index.strands().flatMap(({ segments }) => segments);
}

export function layoutFields(fields: Fields): Fields {
  return Object.fromEntries([...LAYOUT_FIELDS, 'parent'].map((name) => [name, fields[name] ?? null]));
}

/** Compares the text with its layout from `before` a deletion. */
export function sideEffects(index: TextIndex, before: Layout): Pick<Deletion, 'reshaped' | 'unseen'> {
  const now = new Map(segmentsOf(index).map((segment) => [segment.id, segment]));
  const reshaped = before.lines.flatMap(({ segments: [head] }) => {
    const after = head && now.get(head.id);
    if (!head || !after || after === head) return [];
    const fields = layoutFields(head.fields);
    if (sameValue(fields, layoutFields(after.fields)) && after.fields.join === head.fields.join) return [];
    const set = Object.entries({ ...fields, id: lineId(head.fields) }).filter(([, value]) => value !== null);
    return [[head.id, Object.fromEntries(set)] as const];
  });
  const overlaps = before.lines.flatMap(({ segments }) => segments.flatMap((one) => one.overlaps));
  const unseen = overlaps.flatMap(({ chars, shown }) => chars.filter((char) => !shown.includes(char)));
  return { reshaped, unseen: toRanges(unseen.filter(({ ghost }) => !ghost)) };
}

/** The words that a deletion still hides, line by line. */
export function hiddenLines(index: TextIndex, deletion: Deletion): string[] {
  const heads = new Set(deletion.reshaped.map(([id]) => id));
  const isHidden = (span: Span): boolean =>
    !isVisible(span) && span.hiddenBy.some((edit) => isRecordOf(deletion, edit));
  const byEnd = new Map<unknown, string[]>();
  for (const segment of segmentsOf(index)) {
    const { id, end, fields, spans, writers } = segment;
    const isGone = isLeaf(fields) && isDeleted(segment) && isPartOf(deletion, writers.state);
    const parts = (!heads.has(id) && byEnd.get(fields.join)) || [];
    parts.push(isGone ? LEAF : textOf(spans.filter(isHidden)));
    byEnd.set(end, parts);
  }
  return [...new Set(byEnd.values())].map((parts) => parts.join('').trim()).filter(Boolean);
}

export function shownLines({ lines }: Pick<Layout, 'lines'>): string[] {
  return lines.map(({ fields, spans }) => (isLeaf(fields) ? LEAF : textOf(spans).trim())).filter(Boolean);
}
