// Reads and validates the records among a strand's attributes, and notes on its characters which of them name each.

import { bisect } from '../../../base/sorted.ts';
import { type CharId, isCount, isTuples } from '../char-ids.ts';
import { type Context, type Edit, LOST, type Move, type Paste, RESTORATION, type Span } from '../model.ts';

/** Bounds the work that one strand from a peer can cause: stretches times the records that name them. */
const MAX_WORK = 2_000_000;

/** A deletion is `[client, clock, ranges, seen, kind?, isPurged?]`, a restoration `[client, clock, ranges, of]`. */
export function readEdit(key: string, value: unknown): Edit[] {
  const [client, clock, ranges, list, kind, isPurged] = Array.isArray(value) ? value : [];
  if (!isCount(client) || !isCount(clock) || !isTuples(ranges, 3) || !Array.isArray(list)) return [];
  const edit = { key, client, clock, ranges, of: [], seen: [], isPurged: isPurged === true };
  if (key[0] === RESTORATION)
    return [{ ...edit, kind: 'restore', of: list.filter((one) => typeof one === 'string') }];
  return isTuples(list, 2)
    ? [{ ...edit, kind: ['cut', 'settle', 'undo'].includes(kind) ? kind : 'delete', seen: list }]
    : [];
}

/** The id under which a deletion or context was first written. A purge writes it again, under the same key. */
export function recordId(key: string): CharId {
  const [client = Number.NaN, clock = Number.NaN] = key
    .slice(1)
    .split('.')
    .map((part) => Number.parseInt(part, 36));
  return { client, clock };
}

/** `[seen, copies, isLive?, base?]`, under a key that holds its id. */
export function readContext(key: string, value: unknown): Context[] {
  const { client, clock } = recordId(key);
  const [seen, copies, live, parent] = Array.isArray(value) ? value : [];
  const isCopy = (copy: unknown): boolean =>
    Array.isArray(copy) && isCount(copy[0]) && isCount(copy[1]) && typeof copy[2] === 'string';
  const isValid =
    isCount(client) && isCount(clock) && isTuples(seen, 2) && Array.isArray(copies) && copies.every(isCopy);
  const [isLive, base] = [
    typeof live === 'boolean' ? live : null,
    typeof parent === 'string' ? parent : null,
  ];
  return isValid ? [{ key, client, clock, seen, copies, isLive, base }] : [];
}

export function readMove(key: string, value: unknown): Move[] {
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

export function readPaste(value: unknown): Paste[] {
  const [client, clock, strand, from, to] = Array.isArray(value) ? value : [];
  const isValid =
    isCount(client) && isCount(clock) && typeof strand === 'string' && isTuples(from, 3) && isTuples(to, 3);
  return isValid ? [{ text: { client, clock }, strand, from, to }] : [];
}

/** Clocks of one client from `from` up to the next stretch, with the records that name them all. */
interface Stretch {
  readonly from: number;
  readonly edits: Edit[];
}

/**
 * Cuts the spans at the edges of records, and gives each part its `edits`. An erased character gets its text from a
 * context that copied it, and is left out if nothing names it. `null` if that is too much work.
 */
export function annotate(
  spans: readonly Span[],
  edits: readonly Edit[],
  contexts: readonly Context[],
): Span[] | null {
  const stretches = toStretches(edits);
  if (!stretches) return null;
  const parts = spans.flatMap((span) => {
    const own = stretches.get(span.client);
    if (!own) return span;
    const end = span.clock + Math.max(1, span.text.length);
    const found: Span[] = [];
    for (let i = indexAt(own, span.clock), clock = span.clock; clock < end; i += 1) {
      const next = Math.min(end, own[i + 1]?.from ?? end);
      const text = span.text.slice(clock - span.clock, next - span.clock);
      const named = own[i]?.edits ?? [];
      found.push(named.length > 0 ? { ...span, clock, text, edits: named } : { ...span, clock, text });
      clock = next;
    }
    return found;
  });
  if (!parts.some(({ ghost }) => ghost)) return parts;
  const copies = contexts.flatMap((context) => context.copies);
  return parts.flatMap((span) => (span.ghost ? revive(span, copies) : span));
}

function revive(span: Span, copies: Context['copies']): Span[] {
  const known = new Map<number, string>();
  const end = span.clock + span.text.length;
  for (const [client, from, text] of copies)
    for (
      let clock = Math.max(from, span.clock);
      client === span.client && clock < Math.min(end, from + text.length);
      clock += 1
    )
      known.set(clock, text.charAt(clock - from));
  if (known.size === 0) return span.edits ? [span] : [];
  return Array.from(span.text, (_, i) => span.clock + i).flatMap((clock) =>
    known.has(clock) || span.edits ? { ...span, clock, text: known.get(clock) ?? LOST } : [],
  );
}

function toStretches(edits: readonly Edit[]): Map<number, Stretch[]> | null {
  const edges = new Map<number, Set<number>>();
  for (const { ranges } of edits)
    for (const [client, from, length] of ranges)
      edges.set(client, (edges.get(client) ?? new Set([0])).add(from).add(from + length));
  const stretches = new Map<number, Stretch[]>();
  for (const [client, clocks] of edges)
    stretches.set(
      client,
      [...clocks].sort((a, b) => a - b).map((from) => ({ from, edits: [] })),
    );
  let work = 0;
  for (const edit of edits) {
    for (const [client, from, length] of edit.ranges) {
      const own = stretches.get(client) ?? [];
      for (let i = indexAt(own, from); (own[i]?.from ?? Number.POSITIVE_INFINITY) < from + length; i += 1) {
        work += own[i]?.edits.push(edit) ?? 0;
        if (work > MAX_WORK) return null;
      }
    }
  }
  return stretches;
}

function indexAt(stretches: readonly Stretch[], clock: number): number {
  return Math.max(0, bisect(stretches, ({ from }) => from <= clock) - 1);
}
