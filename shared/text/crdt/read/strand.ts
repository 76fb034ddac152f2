// Reads and validates one strand: its segments with their fields, its deletions and its moves.

import { type Fields, isContainer, LAYOUT_FIELDS, LINE_TYPES } from '../../flatten.ts';
import { nodeRule } from '../../rich-text-check.ts';
import { isCount, isTuples } from '../char-ids.ts';
import { OVERLAY, overlayOf, weaveOverlays } from '../legacy/overlay.ts';
import {
  DELETED_BY_OLD_APP,
  DELETION,
  type Deletion,
  isVisible,
  MOVE,
  type Move,
  type Segment,
  type Span,
  type Strand,
  type StrandSource,
} from '../model.ts';
import { readSpans } from './spans.ts';

const ATTRIBUTES = new Set([...LINE_TYPES].flatMap((type) => Object.keys(nodeRule(type)?.attrs ?? {})));
/** `distinct` lists similar lines that someone chose to keep beside this one. */
const FIELDS = new Set([...ATTRIBUTES, ...LAYOUT_FIELDS, 'join', 'state', 'distinct']);
/** Bounds the work that one strand from a peer can cause: spans times deleted ranges. */
const MAX_WORK = 20_000_000;

export function readStrand(source: StrandSource): Strand {
  const { id, child, legacy, texts } = source;
  const unknown = new Set<string>();
  const deletions: Deletion[] = [];
  const moves: Move[] = [];
  const fields = new Map<string, Record<string, unknown>>();
  let after: string | null = null;
  let isEdited = false;
  for (const [key, value] of attributesOf(source)) {
    if (key[0] === DELETION) deletions.push(...readDeletion(key, value));
    else if (key[0] === MOVE) moves.push(...readMove(key, value));
    else if (key === 'after') after = typeof value === 'string' ? value : null;
    else if (key !== OVERLAY) {
      const slash = key.indexOf('/');
      const [marker, name] = [key.slice(0, Math.max(0, slash)), key.slice(slash + 1)];
      if (!isKnown(name, value)) unknown.add(name === 'type' && typeof value === 'string' ? value : name);
      if (!FIELDS.has(name)) continue;
      const own = fields.get(marker) ?? {};
      own[name] = value;
      fields.set(marker, own);
      isEdited ||= ATTRIBUTES.has(name);
    }
  }
  // Attributes arrive in a different order at each peer.
  deletions.sort((a, b) => (a.key < b.key ? -1 : 1));

  const [text] = texts;
  const overlay = text && overlayOf(text);
  const woven = overlay && weaveOverlays(source, { isEdited, deletions }, unknown);
  const spans = woven?.spans ?? (text ? readSpans(text, id, unknown) : (legacy?.spans ?? []));
  const replaced = woven?.isDisputed && { state: DELETED_BY_OLD_APP };
  const base = legacy?.fields ?? overlay?.fields;
  const fieldsOf = (marker: string): Fields =>
    base ? { ...(marker === '' && base), ...replaced, ...fields.get(marker) } : (fields.get(marker) ?? {});
  const segments = toSegments(id, applyDeletions(spans, deletions, unknown), fieldsOf);
  return { id, child, legacy, texts, after, segments, deletions, moves, unknown: [...unknown] };
}

/** Of several overlays, the last one's value counts. Everyone writes to the last one that they know. */
function attributesOf({ texts }: StrandSource): ReadonlyMap<string, unknown> {
  const attributes = new Map<string, unknown>();
  for (const text of texts)
    for (const [key, item] of text._map)
      if (!item.deleted) attributes.set(key, plainValue(text.getAttribute(key)));
  return attributes;
}

/** A peer can put a shared type or bytes where plain data belongs. */
function plainValue(value: unknown): unknown {
  const isPlain = typeof value !== 'object' || !value || Array.isArray(value) || value.constructor === Object;
  return isPlain ? value : null;
}

function isKnown(name: string, value: unknown): boolean {
  if (value === null) return true;
  if (name === 'type') return LINE_TYPES.has(value);
  if (name === 'in') return Array.isArray(value) && value.every(isContainer);
  return FIELDS.has(name);
}

function readDeletion(key: string, value: unknown): Deletion[] {
  const [client, clock, ranges, seen] = Array.isArray(value) ? value : [];
  return isCount(client) && isCount(clock) && isTuples(ranges, 3) && isTuples(seen, 2)
    ? [{ key, client, clock, ranges, seen }]
    : [];
}

function readMove(key: string, value: unknown): Move[] {
  const [stamp, ranges, before, via] = Array.isArray(value) ? value : [];
  const isEnd = (id: unknown): boolean => id === null || typeof id === 'string';
  const isRange = (range: unknown): boolean =>
    Array.isArray(range) && typeof range[0] === 'string' && isEnd(range[1]);
  const isValid =
    isCount(stamp) &&
    Array.isArray(ranges) &&
    ranges.every(isRange) &&
    isEnd(before) &&
    typeof via === 'string';
  return isValid ? [{ key, stamp, ranges, before, via }] : [];
}

/** Cuts the spans at the edges of deletions, and notes which of them hide each part. */
function applyDeletions(
  spans: readonly Span[],
  deletions: readonly Deletion[],
  unknown: Set<string>,
): readonly Span[] {
  if (deletions.length === 0) return spans;
  const ranges = deletions.flatMap((deletion) =>
    deletion.ranges.map(([client, from, length]) => ({ deletion, client, from, to: from + length })),
  );
  if (ranges.length * (spans.length + ranges.length) > MAX_WORK) {
    unknown.add('too many deletions');
    return spans;
  }
  return spans.flatMap((span) => {
    const end = span.clock + span.text.length;
    const hits = span.marker
      ? []
      : ranges.filter(({ client, from, to }) => client === span.client && from < end && to > span.clock);
    if (hits.length === 0) return span;
    const edges = hits
      .flatMap(({ from, to }) => [from, to])
      .filter((clock) => clock > span.clock && clock < end);
    const starts = [...new Set([span.clock, ...edges])].sort((a, b) => a - b);
    return starts.map((clock, i) => ({
      ...span,
      clock,
      text: span.text.slice(clock - span.clock, (starts[i + 1] ?? end) - span.clock),
      hiddenBy: hits.filter(({ from, to }) => from <= clock && clock < to).map(({ deletion }) => deletion),
    }));
  });
}

/** A marker is named after the character behind it, so two people who split at one place make one split. */
function toSegments(strand: string, spans: readonly Span[], fieldsOf: (marker: string) => Fields): Segment[] {
  const segments: Segment[] = [];
  let names: Set<string> | undefined;
  let marker: Span | null = null;
  let own: Span[] = [];
  const close = (next: string): void => {
    const name = marker?.marker ?? '';
    const id = marker ? `${strand}/${name}` : strand;
    segments.push({
      id,
      end: `${strand}/${next}`,
      strand,
      marker,
      fields: fieldsOf(name),
      spans: own,
      isEmpty: !own.some(isVisible),
    });
  };
  for (const span of spans) {
    if (!span.marker) own.push(span);
    else if (!names?.has(span.marker)) {
      names = (names ?? new Set<string>()).add(span.marker);
      close(span.marker);
      [marker, own] = [span, []];
    }
  }
  close('');
  return segments;
}
