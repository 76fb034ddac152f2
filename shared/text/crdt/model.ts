// The parts of the text model; docs/text-model.md explains how they fit together.

import type * as Y from 'yjs';
import type { TreeNode } from '../build-tree.ts';
import type { Fields } from '../flatten.ts';
import type { Run } from '../runs.ts';
import type { CharId, IdRange } from './char-ids.ts';

/** The minutes or notes of one item: a list of strands, and of the elements that schema 1 wrote. */
export type SharedText = Y.XmlFragment;

/** A soft deletion: it hides characters until it is undone or purged. Its id says who deleted, and when. */
export interface Deletion extends CharId {
  readonly key: string;
  readonly ranges: readonly IdRange[];
  /** The deleter's state vector, restricted to the others who had edited the strand. */
  readonly seen: readonly (readonly [client: number, clock: number])[];
}

export interface Move {
  readonly key: string;
  /** Lamport timestamp: moves are replayed in this order. */
  readonly stamp: number;
  /** Segments from the first id up to the second in the order before any move; so later splits are included. */
  readonly ranges: readonly (readonly [first: string, until: string | null])[];
  /** The destination: before this segment, at the place where the move `via` had put it; `null` is the end. */
  readonly before: string | null;
  readonly via: string;
}

/** Characters with consecutive ids. */
export interface Span extends Run, CharId {
  readonly strand: string;
  readonly hiddenBy: readonly Deletion[];
  /** Set on a split marker, which has no text. */
  readonly marker?: string;
}

/** A span of one UTF-16 code unit. */
export type Char = Span;

/** The part of a strand between two split markers: a line, or a part of one. */
export interface Segment {
  readonly id: string;
  /** Names the end of the segment in a way that survives its being split. */
  readonly end: string;
  readonly strand: string;
  /** `null` for the first segment of its strand. */
  readonly marker: Span | null;
  /**
   * The line's fields, and two of the segment. `join`: the end of the segment that it continues. `state`: 'line' is shown,
   * 'blank' is hidden while empty, and a number is the client that deleted the line.
   */
  readonly fields: Fields;
  /** Hidden ones included. */
  readonly spans: readonly Span[];
  readonly isEmpty: boolean;
}

/** A line as schema 1 stored it. */
export interface LegacyLine {
  readonly id: string;
  readonly fields: Fields;
  readonly spans: readonly Span[];
  /** Holds its attributes. */
  readonly element: Y.XmlElement | null;
}

/** Where a strand is stored. */
export interface StrandSource {
  readonly id: string;
  /** The child of the shared text that it is, or is part of. */
  readonly child: Y.Item;
  readonly legacy: LegacyLine | null;
  /** Its one Y.Text; for a schema 1 line, its overlays. */
  readonly texts: readonly Y.Text[];
}

/** The characters of what began as one line. They never leave it. */
export interface Strand extends StrandSource {
  /** The end of the segment that it was added after, where its place in the list cannot say that. */
  readonly after: string | null;
  readonly segments: readonly Segment[];
  readonly deletions: readonly Deletion[];
  readonly moves: readonly Move[];
  readonly unknown: readonly string[];
}

export interface Line {
  readonly fields: Fields;
  /** None for a placeholder. */
  readonly segments: readonly Segment[];
  /** The visible ones. */
  readonly spans: readonly Span[];
}

/** A text as it is shown. Immutable; `tree` and `paths` keep their identity while only characters change. */
export interface Layout {
  /** In reading order. */
  readonly lines: readonly Line[];
  readonly tree: TreeNode<{ readonly index: number }>;
  /** For each line, the child indexes that lead to its node. */
  readonly paths: readonly (readonly number[])[];
  /** Segment id to the index of the line that shows it. */
  readonly lineOf: ReadonlyMap<string, number>;
  /** What this version does not understand. */
  readonly unknown: readonly string[];
}

/** Prefixes of a strand's attribute keys. Other keys are fields: `name`, or `marker/name` after a split. */
export const DELETION = '-';
export const MOVE = '>';

/** The `state` of a line that an app on schema 1 deleted or replaced. */
export const DELETED_BY_OLD_APP = -1;

export const VISIBLE: readonly Deletion[] = [];

export function isVisible({ hiddenBy }: Span): boolean {
  return hiddenBy.length === 0;
}

export function isDeleted({ fields }: Segment): boolean {
  return typeof fields.state === 'number';
}

/** A line that began with a split exists for the sake of its text. */
export function hidesWhenEmpty({ fields, marker }: Segment): boolean {
  return (fields.state ?? (marker ? 'blank' : 'line')) !== 'line';
}

/** The characters from offset `from` up to `to`. */
export function charsOf(spans: readonly Span[], from = 0, to = Number.POSITIVE_INFINITY): Char[] {
  const chars: Char[] = [];
  let at = 0;
  for (const { client, clock, text, formats, strand, hiddenBy } of spans) {
    for (let i = Math.max(0, from - at); i < Math.min(text.length, to - at); i += 1)
      chars.push({ client, clock: clock + i, text: text.charAt(i), formats, strand, hiddenBy });
    at += text.length;
  }
  return chars;
}

/** The offset of a character in `spans`, or -1. */
export function offsetOf(spans: readonly Span[], id: CharId): number {
  let at = 0;
  for (const { client, clock, text } of spans) {
    if (client === id.client && id.clock >= clock && id.clock < clock + text.length)
      return at + id.clock - clock;
    at += text.length;
  }
  return -1;
}

export function fieldKey({ marker }: Pick<Segment, 'marker'>, name: string): string {
  return marker ? `${marker.marker}/${name}` : name;
}
