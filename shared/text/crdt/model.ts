// The text model: rich text as a CRDT in which no structural edit copies a character. Indenting, splitting, joining and moving only
// change how existing characters are shown, so a concurrent edit to them still applies. docs/text-model.md has examples.
//
// What is stored. A text is a list of *strands*. A strand is one Y.Text with the characters of what began as one line, and they
// never leave it. Each character has a Yjs id, and a *span* is a run of characters with consecutive ids. Enter inserts a *split
// marker*, and markers cut a strand into *segments*. A *line* on the screen is one segment, or several that were joined at *seams*.
// Deleting is a soft delete: it appends a *record* that names the ids to hide, and undo, restore and moves append records too.
// Hidden characters are *erased*, or purged, later. Whoever edits somebody else's strand also stores a *context*, which is a vector
// clock of what they had seen of it.
//
// What is shown. The *layout* is a pure function of the stored updates, so nothing is written when a merge arrives. From the
// contexts, a reader rebuilds the *view* that each writer had (merge/history.ts). It merges a strand *stretch* by stretch: a stretch
// is a range of adjacent characters, usually a word. The *heads* of a stretch are its latest edits that no other editor of it had
// seen, and each head's writer saw one *version* of it. With one head, the stretch is shown as stored. Where the sum of concurrent
// edits is not what is shown, the stretch is an *overlap*: equal versions count once, and *rival* ones are a conflict.
//
// A *ghost* is a character that reading yields although no Y.Text holds it. It is the tombstone of an erased character, a *virtual*
// copy that the merge adds to keep a word whole, or a space at a seam. Nothing can be typed at a ghost, so an edit first stores the
// ghosts of its lines, and writes down any merge result that it would disturb. That is *settling* (write/settle.ts).
//
// The rule: every word shown was in somebody's text in exactly that form, and every character that somebody typed and nobody
// deleted is shown, unless it is in a conflict's other version or repeats the same correction.

import type * as Y from 'yjs';
import type { TreeNode } from '../build-tree.ts';
import type { Fields } from '../flatten.ts';
import type { Run } from '../runs.ts';
import type { CharId, IdRange } from './char-ids.ts';

/** The minutes or notes of one item: a list of strands, and of the elements that schema 1 wrote. */
export type SharedText = Y.XmlFragment;

/**
 * A record that hides characters or shows them again. Its id says who wrote it, and when. `cut`: deleted for the clipboard.
 * `settle`: chose a version of an overlap. `undo`: takes back the writer's own characters and records. `restore`: cancels the records in `of` for its characters.
 */
export interface Edit extends CharId {
  readonly key: string;
  readonly kind: 'delete' | 'cut' | 'settle' | 'undo' | 'restore';
  readonly ranges: readonly IdRange[];
  readonly of: readonly string[];
  /** Its characters were erased for good. */
  readonly isPurged: boolean;
  /** Only from schema 2: the deleter's state vector, restricted to the others who had edited the strand. */
  readonly seen: Clocks;
}

export type Clocks = readonly (readonly [client: number, clock: number])[];

/** The causal context of a client's edits to a strand, from its own clock up to the client's next context. */
export interface Context extends CharId {
  readonly key: string;
  /** The writer's state vector, restricted to the others who had edited the strand, as far as it differs from `base`. */
  readonly seen: Clocks;
  /** The key of an earlier context. */
  readonly base: string | null;
  /** Whether the typist was in touch with others. `null` for a command, such as a restore, and before schema 4. */
  readonly isLive: boolean | null;
  /** Other people's characters in the words being edited, so that this version outlasts their erasure. */
  readonly copies: readonly (readonly [client: number, clock: number, text: string])[];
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

/** Says that the characters `to` are a copy of `from`, which were cut from a strand of another text. */
export interface Paste {
  readonly text: CharId;
  readonly strand: string;
  readonly from: readonly IdRange[];
  readonly to: readonly IdRange[];
}

/** Characters with consecutive ids. */
export interface Span extends Run, CharId {
  readonly strand: string;
  /** Why it is not shown. */
  readonly hiddenBy: readonly Edit[];
  /** All records that name it, also those that were undone. */
  readonly edits?: readonly Edit[];
  /** Set on a split marker, which has no text. */
  readonly marker?: string;
  /** Set where no Y.Text holds it: it was erased, or a merge made it up to keep words whole, in a strand or at a seam. */
  readonly ghost?: 'erased' | 'virtual' | 'seam';
  /** It is shown as one of several rival versions. */
  readonly isDisputed?: boolean;
}

/** A span of one UTF-16 code unit. */
export type Char = Span;

/** One person's version of a stretch of text. */
export interface Version {
  readonly client: number;
  readonly chars: readonly Char[];
}

/** A stretch of a strand where concurrent edits meet, and their plain sum is not what is shown. */
export interface Overlap {
  /** All of it, hidden characters and split markers included. */
  readonly chars: readonly Char[];
  readonly shown: readonly Char[];
  /** The rivals of a conflict, the shown one first; none where the edits agree. */
  readonly versions: readonly Version[];
}

/** Rival values of one field, the shown one first. */
export interface FieldConflict {
  readonly name: string;
  readonly versions: readonly { readonly client: number; readonly value: unknown }[];
  /** The second value was never written: it stands for words that the writer of the first had not seen. */
  readonly isReworded?: boolean;
}

/** The part of a strand between two split markers: a line, or a part of one. */
export interface Segment {
  readonly id: string;
  /** Names the end of the segment in a way that survives its being split. */
  readonly end: string;
  readonly strand: string;
  /** `null` for the first segment of its strand. */
  readonly marker: Span | null;
  /**
   * The line's fields, and the segment's own. `join`: the end of the segment that it continues.
   * `state`: 'line' is shown, 'blank' is hidden while empty, and a number is the client that deleted the line.
   * For `seam`, `parent` and `whole`, see seams.ts, parents.ts and rival-lines.ts in merge/.
   */
  readonly fields: Fields;
  /** The last write to each field. */
  readonly writers: Readonly<Record<string, CharId>>;
  readonly conflicts: readonly FieldConflict[];
  /** Those that begin in it. */
  readonly overlaps: readonly Overlap[];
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
  /** As stored, with markers and erased characters, each hidden or shown as in the segments. */
  readonly spans: readonly Span[];
  readonly edits: readonly Edit[];
  readonly contexts: readonly Context[];
  /** The last clock of each client that wrote in it. */
  readonly clocks: ReadonlyMap<number, number>;
  readonly overlaps: readonly Overlap[];
  readonly moves: readonly Move[];
  readonly pastes: readonly Paste[];
  readonly unknown: readonly string[];
}

export interface Line {
  readonly fields: Fields;
  /** None for a placeholder. */
  readonly segments: readonly Segment[];
  /** The visible ones. */
  readonly spans: readonly Span[];
  /** Pasted characters whose originals in another text have a conflict. */
  readonly copies?: readonly { chars: readonly Char[]; text: SharedText; overlap: Overlap }[];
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
  /** From a nested line to its list item, both by their first segment. */
  readonly parents: ReadonlyMap<string, string>;
  /** Strands that were added at one place by people who had not seen each other's. */
  readonly rivals: ReadonlySet<string>;
  /** From a line that is left out to the equal one that is shown. */
  readonly twins: ReadonlyMap<string, string>;
  /** What this version does not understand. */
  readonly unknown: readonly string[];
}

/** Prefixes of a strand's attribute keys. Other keys are fields: `name`, or `marker/name` after a split. */
export const DELETION = '-';
export const RESTORATION = '+';
export const CONTEXT = '^';
export const MOVE = '>';
export const PASTE = '<';

/** The `seam` of a segment whose split was taken back. It is derived, never stored. */
export const REJOINED = 'rejoined';

/** Stands for an erased character whose text nobody kept. */
export const LOST = '\uFFFD';

/** The `state` of a line that an app on schema 1 deleted or replaced. */
export const DELETED_BY_OLD_APP = -1;

export const VISIBLE: readonly Edit[] = [];

export function isVisible({ hiddenBy }: Span): boolean {
  return hiddenBy.length === 0;
}

export function isDeleted({ fields }: Segment): boolean {
  return typeof fields.state === 'number';
}

/** A line that began with a split exists for the sake of its text. One whose deletion is disputed is shown. */
export function hidesWhenEmpty({ fields, marker, conflicts }: Segment): boolean {
  const state = fields.state ?? (marker ? 'blank' : 'line');
  return state !== 'line' && !conflicts.some(({ name }) => name === 'state');
}

/** The characters from offset `from` up to `to`. */
export function charsOf(spans: readonly Span[], from = 0, to = Number.POSITIVE_INFINITY): Char[] {
  const chars: Char[] = [];
  let at = 0;
  for (const span of spans) {
    const { clock, text } = span;
    for (let i = Math.max(0, from - at); i < Math.min(text.length, to - at); i += 1)
      chars.push({ ...span, clock: clock + i, text: text.charAt(i) });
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
