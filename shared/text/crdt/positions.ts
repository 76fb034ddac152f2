// Carets: between a place in a layout and a Y.RelativePosition, which follows its character through splits, joins and moves.

import * as Y from 'yjs';
import { findItem } from '../../crdt/internals.ts';
import { textOf } from '../runs.ts';
import { type CharId, keyOf } from './char-ids.ts';
import { originalId } from './legacy/overlay.ts';
import { charsOf, isVisible, type Layout, offsetOf, type Segment, type Strand } from './model.ts';
import { markerOf } from './read/spans.ts';
import { isStrandText, strandIdOf, type TextIndex } from './read/text-index.ts';

export interface Place {
  readonly line: number;
  readonly offset: number;
}

/** Tied to what stands on its left (-1) or right (0); `null` in a placeholder line. */
export function toRelative(
  { lines }: Pick<Layout, 'lines'>,
  { line, offset }: Place,
  assoc: -1 | 0,
): Y.RelativePosition | null {
  const { spans = [], segments = [] } = lines[line] ?? {};
  const idOf = ({ client, clock }: CharId): Y.ID => Y.createID(client, clock);
  const segment = assoc < 0 ? segments[0] : segments.at(-1);
  if (!segment) return null;
  const [char] = charsOf(spans, offset + assoc, offset + assoc + 1);
  const source = char?.ghost === 'virtual' && { client: -1 - char.client, clock: char.clock };
  if (source && offsetOf(spans, source) < 0) return new Y.RelativePosition(null, null, idOf(source), assoc);
  if (char?.ghost) return toRelative({ lines }, { line, offset: offset + (assoc || 1) }, assoc);
  const item = char ?? (assoc < 0 ? segment.marker : null);
  if (item) return new Y.RelativePosition(null, null, idOf(item), assoc);
  if (assoc === 0 && segment.end !== `${segment.strand}/`) return toRelative({ lines }, { line, offset }, -1);
  const [client = 0, clock = 0] = segment.strand.split('.').map((part) => Number.parseInt(part, 36) || 0);
  return new Y.RelativePosition(idOf({ client, clock }), null, null, assoc);
}

/** `position` may come from outside. `null` if it is not in this text, or in a line that is not shown. */
export function fromRelative(index: TextIndex, { item, type, assoc }: Y.RelativePosition): Place | null {
  const layout = index.layout();
  const id = item ?? type;
  const found = id && findItem(index.doc, id);
  const strand = found && strandAround(index, found);
  if (!strand) return null;
  const place = (segment: Segment | undefined, before: number): Place | null => {
    const line = layout.lineOf.get(segment?.id ?? '');
    if (!segment || line === undefined) return null;
    const { segments = [], spans: shown = [] } = layout.lines[line] ?? {};
    const earlier = segments.slice(
      0,
      segments.findIndex((other) => other.id === segment.id),
    );
    let offset = textOf(earlier.flatMap(({ spans }) => spans).filter(isVisible)).length;
    let rest = before;
    for (const span of segment.spans) {
      if (rest > 0 && isVisible(span)) offset += Math.min(rest, span.text.length);
      rest -= span.text.length;
    }
    for (const seam of shown) if (seam.ghost === 'seam' && offsetOf(shown, seam) < offset) offset += 1;
    return { line, offset };
  };
  if (!item)
    return assoc < 0 ? place(strand.segments[0], 0) : place(strand.segments.at(-1), Number.POSITIVE_INFINITY);
  // Whoever is typing a version that is not shown has the caret behind the one that is.
  const rival =
    assoc < 0 &&
    strand.overlaps.find(
      ({ shown, versions }) =>
        offsetOf(shown, item) < 0 && versions.some(({ chars }) => offsetOf(chars.slice(-1), item) === 0),
    );
  const last = rival ? rival.shown.at(-1) : undefined;
  const holder = last && strand.segments.find(({ spans }) => offsetOf(spans, last) >= 0);
  if (last && holder) return place(holder, offsetOf(holder.spans, last) + 1);
  // From an erased character, back to the nearest one that exists.
  for (let at: Y.Item | null = found; at; at = at.left) {
    if (at.deleted) continue;
    const [char, marker] = [originalId(at.parent, at === found ? item : at.lastId), markerOf(at)];
    for (const segment of strand.segments) {
      if (marker && segment.marker?.marker === marker) return place(segment, 0);
      // A merge may show a copy of it elsewhere in the word, and the caret stays with that.
      const isShown = offsetOf(segment.spans.filter(isVisible), char) >= 0;
      const copy = isShown ? -1 : offsetOf(segment.spans, { client: -1 - char.client, clock: char.clock });
      const offset = copy >= 0 ? copy : offsetOf(segment.spans, char);
      if (offset >= 0) return place(segment, at === found && assoc >= 0 ? offset : offset + 1);
    }
  }
  return place(strand.segments[0], 0);
}

function strandAround(index: TextIndex, item: Y.Item): Strand | null {
  for (let at: Y.Item | null = item; at; at = at.parent instanceof Y.AbstractType ? at.parent._item : null) {
    const strand = index.find(isStrandText(at.parent) ? strandIdOf(at.parent) : keyOf(at.id));
    if (strand) return strand;
  }
  return null;
}
