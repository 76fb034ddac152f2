// Editing a line that schema 1 wrote. The line stays where it is; the first edit adds an overlay, a strand that holds a
// copy of its characters under their old ids. Overlays that people made apart, and late edits from an old app, merge by
// those ids. So there is no conversion that peers would have to agree on.

import * as Y from 'yjs';
import { type Fields, sameValue } from '../../flatten.ts';
import { textOf } from '../../runs.ts';
import {
  type CharId,
  type IdRange,
  idInRanges,
  indexInRanges,
  isTuples,
  keyOf,
  toRanges,
} from '../char-ids.ts';
import { charsOf, type Edit, type LegacyLine, LOST, type Span, type StrandSource } from '../model.ts';
import { readSpans } from '../read/spans.ts';
import { spansOf, unitsOf } from '../units.ts';

export const OVERLAY = 'overlay';

interface Overlay {
  readonly line: string;
  /** The old ids of the copied characters. The copies have the clocks that follow the overlay's own. */
  readonly ranges: readonly IdRange[];
  /** For when an old app deletes the line. */
  readonly fields: Fields;
}

export function overlayOf(text: Y.Text): Overlay | null {
  const value: unknown = text.getAttribute(OVERLAY);
  if (!Array.isArray(value)) return null;
  const [line, ranges, fields] = value;
  const isValid = typeof line === 'string' && /^[\w.+]{1,64}$/.test(line) && isTuples(ranges, 3);
  return isValid && typeof fields === 'object' && fields ? { line, ranges, fields } : null;
}

/** `text` must have been inserted just before. */
export function fillOverlay(text: Y.Text, { id, spans, fields }: LegacyLine): void {
  text.insert(0, textOf(spans), {});
  let at = 0;
  for (const span of spans) {
    text.format(at, span.text.length, span.formats);
    at += span.text.length;
  }
  text.setAttribute(OVERLAY, [id, toRanges(charsOf(spans)), fields]);
}

/** Whether `fillOverlay` wrote the item. */
export function isPartOfCopy(text: Y.Text, { id }: Y.Item): boolean {
  const last = text._map.get(OVERLAY)?.id;
  return last?.client === id.client && id.clock <= last.clock;
}

/** The id that a character has in this Y.Text. */
export function storedId(text: Y.Text, id: CharId): CharId {
  const index = indexInRanges(overlayOf(text)?.ranges ?? [], id);
  const own = text._item?.id;
  return own && index >= 0 ? { client: own.client, clock: own.clock + 1 + index } : id;
}

/** The inverse of `storedId`. */
export function originalId(
  text: unknown,
  id: CharId,
  overlay = text instanceof Y.Text ? overlayOf(text) : null,
): CharId {
  const own = text instanceof Y.Text ? text._item?.id : null;
  return (overlay && own?.client === id.client && idInRanges(overlay.ranges, id.clock - own.clock - 1)) || id;
}

interface Link {
  span: Span | null;
  next: Link | null;
  /** As the old line has it now; `null` where that has lost it, `undefined` where it never had it. */
  readonly original: Span | null | undefined;
}

/**
 * One sequence from the old line and its overlays. What the old line has lost reads as erased. But an old app converts,
 * splits or moves by deleting and copying: where it deleted a line or phrase that was also edited here, the edited reading
 * is kept whole and `isDisputed`, to be shown as a conflict.
 */
export function weaveOverlays(
  { id, legacy, texts }: StrandSource,
  { isEdited, edits }: { readonly isEdited: boolean; readonly edits: readonly Edit[] },
  unknown: Set<string>,
): { spans: Span[]; isDisputed: boolean } {
  const start: Link = { span: null, next: null, original: undefined };
  const links = new Map<string, Link>();
  const insert = (after: Link, span: Span, original: Link['original']): Link => {
    after.next = { span, next: after.next, original };
    links.set(keyOf(span), after.next);
    return after.next;
  };
  charsOf(legacy?.spans ?? []).reduce((after, char) => insert(after, char, char), start);
  let hasNewText = false;
  for (const text of texts) {
    const overlay = overlayOf(text);
    let cursor = start;
    for (const stored of unitsOf(readSpans(text, id, unknown, true))) {
      const old = originalId(text, stored, overlay);
      const span = old === stored ? stored : { ...stored, ...old };
      hasNewText ||= old === stored && !stored.marker && !stored.ghost;
      cursor = links.get(keyOf(span)) ?? insert(cursor, span, old === stored ? undefined : null);
      if (cursor.original && !sameValue(cursor.original.formats, span.formats)) cursor.span = span;
    }
  }
  const all: Link[] = [];
  for (let link = start.next; link; link = link.next) all.push(link);
  const isDeleted = (char: Span): boolean =>
    edits.some(({ ranges, isPurged }) => !isPurged && indexInRanges(ranges, char) >= 0);
  const lost = all.flatMap(({ span, original }) => (span && original === null && !span.ghost ? span : []));
  const deleted = lost.filter(isDeleted).length;
  const keepsLost = legacy
    ? deleted > 0 && deleted < lost.length && /\S\s+\S/.test(textOf(lost))
    : isEdited || hasNewText || deleted > 0;
  const chars = all.flatMap(({ span, original }): Span[] => {
    if (!span) return [];
    return [original === null && !keepsLost ? { ...span, text: LOST, ghost: 'erased' } : span];
  });
  return { spans: spansOf(chars), isDisputed: keepsLost || !legacy };
}
