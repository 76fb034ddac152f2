// Real conflicts: people changed the same words while apart, or one typed in a line that another deleted. They are derived
// from the text, so every peer finds the same ones, and resolving one is an ordinary edit.

import * as Y from 'yjs';
import { type CharId, indexInRanges, keyOf } from './char-ids.ts';
import { originalId } from './legacy/overlay.ts';
import {
  type Char,
  charsOf,
  DELETED_BY_OLD_APP,
  type Deletion,
  isDeleted,
  isVisible,
  type Line,
  type Segment,
  type SharedText,
} from './model.ts';
import { findItem } from './read/spans.ts';
import { indexOf, isStrandText } from './read/text-index.ts';
import { newDeletion, writeDeletion } from './write/deletions.ts';
import { setFields } from './write/strands.ts';

export interface Reading {
  /** The Yjs client whose reading it is, or `DELETED_BY_OLD_APP`. */
  readonly client: number;
  /** What it shows of the disputed characters. */
  readonly chars: readonly Char[];
}

export interface Conflict {
  readonly key: string;
  readonly kind: 'same-words' | 'deleted-line' | 'old-app';
  readonly segment: Segment;
  /** The disputed characters, hidden ones included. */
  readonly chars: readonly Char[];
  readonly deletions: readonly Deletion[];
  readonly readings: readonly Reading[];
}

/** In scripts without spaces, each character counts as a word. */
const WORD = /(?![\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}])[\p{L}\p{N}\p{M}]/u;
const isWord = (char: Char | undefined): boolean => char !== undefined && WORD.test(char.text);

const known = new WeakMap<Segment, readonly Conflict[]>();

export function conflictsIn(doc: Y.Doc, { segments }: Pick<Line, 'segments'>): Conflict[] {
  return segments.flatMap((segment) => {
    const found = known.get(segment) ?? findConflicts(doc, segment);
    known.set(segment, found);
    return found;
  });
}

/** Keeps one reading, or with `null` the merged text as it is shown. To be called in a transaction. */
export function resolveConflict(
  text: SharedText,
  { segment, chars, deletions }: Conflict,
  reading: Reading | null,
): void {
  const index = indexOf(text);
  const strand = index.strand(segment.strand);
  const shown = new Set((reading?.chars ?? chars.filter(isVisible)).map(keyOf));
  const disputed = new Set(chars.map(keyOf));
  const keys = deletions.map(({ key }) => key).sort();
  const hidden = charsOf(strand.segments.flatMap(({ spans }) => spans)).filter((char) =>
    disputed.has(keyOf(char)) ? !shown.has(keyOf(char)) : char.hiddenBy.some(({ key }) => keys.includes(key)),
  );
  // It takes the place of the rival deletions, so of two resolutions made apart exactly one wins.
  const resolution = newDeletion(index, strand, hidden);
  writeDeletion(index, strand, { ...resolution, key: keys[0] ?? resolution.key });
  for (const key of keys.slice(1)) writeDeletion(index, strand, { ...resolution, key, ranges: [] });
  if (isDeleted(segment) && shown.size > 0) setFields(index, segment, { state: 'line' });
}

/** Whether the deleter knew of a character or another deletion. */
function saw(deletion: Deletion, { client, clock }: CharId): boolean {
  return (
    clock <
    (client === deletion.client
      ? deletion.clock
      : (deletion.seen.find(([other]) => other === client)?.[1] ?? 0))
  );
}

const missed = (deletion: Deletion, id: CharId): boolean =>
  id.client !== deletion.client && !saw(deletion, id);
const areConcurrent = (a: Deletion, b: Deletion): boolean => missed(a, b) && missed(b, a);

function findConflicts(doc: Y.Doc, segment: Segment): Conflict[] {
  if (segment.isEmpty) return [];
  const deletions = [...new Set(segment.spans.flatMap(({ hiddenBy }) => hiddenBy))];
  if (isDeleted(segment)) return [deletedLine(doc, segment, deletions)];
  const edits = [...segment.spans, ...deletions];
  const suspects = deletions.filter((deletion) =>
    edits.some((edit) =>
      missed(deletion, 'text' in edit ? { ...edit, clock: edit.clock + edit.text.length - 1 } : edit),
    ),
  );
  const chars = suspects.length > 0 ? charsOf(segment.spans) : [];
  const conflicts: Conflict[] = [];
  for (const deletion of suspects) {
    if (conflicts.some((conflict) => conflict.deletions.includes(deletion))) continue;
    const found = sameWords(doc, chars, deletion);
    if (found) conflicts.push({ key: segment.id + deletion.key, kind: 'same-words', segment, ...found });
  }
  return conflicts;
}

function deletedLine(doc: Y.Doc, segment: Segment, all: readonly Deletion[]): Conflict {
  const deleter = Number(segment.fields.state);
  const chars = charsOf(segment.spans);
  const typed = chars.filter(isVisible);
  const deletions = all
    .filter(({ client }) => client === deleter)
    .sort((a, b) => a.clock - b.clock)
    .slice(-1);
  const isOld = deleter === DELETED_BY_OLD_APP;
  const isInOldLine = (char: Char): boolean => {
    const item = findItem(doc, char);
    return item?.deleted === false && !isStrandText(item.parent);
  };
  const kept = chars.filter(({ hiddenBy }) => hiddenBy.every((deletion) => deletions.includes(deletion)));
  const readings = [
    {
      client:
        (isOld ? (all[0] ?? typed.find((char) => isStrandText(findItem(doc, char)?.parent))) : typed[0])
          ?.client ?? 0,
      chars: kept,
    },
    { client: deleter, chars: isOld ? typed.filter(isInOldLine) : [] },
  ];
  return { key: segment.id, kind: isOld ? 'old-app' : 'deleted-line', segment, chars, deletions, readings };
}

function sameWords(
  doc: Y.Doc,
  all: readonly Char[],
  deletion: Deletion,
): Pick<Conflict, 'chars' | 'deletions' | 'readings'> | null {
  const isHit = (char: Char): boolean => char.hiddenBy.includes(deletion);
  const [first, last] = [all.findIndex(isHit), all.findLastIndex(isHit)];
  const tookAll = all.every((char) => !isVisible(char) || !saw(deletion, char));
  const deletions = new Set([deletion]);
  const sides = new Set([deletion.client]);
  const isNew = (char: Char): boolean =>
    sides.has(char.client) &&
    [...deletions].every((one) => !saw(one, char) || (one.client === char.client && deletions.size > 1));

  // The disputed stretch grows to whole words, and over all that the rivals changed there.
  let [from, to] = [first, last];
  for (let size = -1; size !== to - from + deletions.size + sides.size; ) {
    size = to - from + deletions.size + sides.size;
    const belongs = (at: number, inner: number): boolean => {
      const char = all[at];
      if (!char) return false;
      return (
        tookAll ||
        (isWord(char) && isWord(all[inner])) ||
        isNew(char) ||
        char.hiddenBy.some((one) => deletions.has(one))
      );
    };
    while (belongs(from - 1, from)) from -= 1;
    while (belongs(to + 1, to)) to += 1;
    for (const char of all.slice(from, to + 1)) {
      for (const other of char.hiddenBy) {
        if (![...deletions].some((one) => areConcurrent(one, other))) continue;
        deletions.add(other);
        sides.add(other.client);
      }
      if (
        isVisible(char) &&
        !sides.has(char.client) &&
        missed(deletion, char) &&
        wasTypedInto(doc, char, deletion)
      )
        sides.add(char.client);
    }
  }
  const chars = all.slice(from, to + 1);
  // Two deletions alone agree, and so does what someone wrote after seeing both.
  const isRival = (char: Char): boolean =>
    isVisible(char) && isNew(char) && [...deletions].some((one) => wasTypedInto(doc, char, one));
  if (sides.size < 2 || !chars.some(isRival)) return null;
  const readings = [...sides].map((client) => ({
    client,
    chars: chars.filter(
      (char) =>
        (char.client === client || !isNew(char)) &&
        char.hiddenBy.every((one) => deletions.has(one) && one.client !== client),
    ),
  }));
  return { chars, deletions: [...deletions], readings };
}

/** Whether a character was typed directly after one that the deletion hides: only its author does that knowingly. */
function wasTypedInto(doc: Y.Doc, char: Char, { ranges }: Deletion): boolean {
  let id: CharId | null = char;
  for (let item = findItem(doc, id); item && id; ) {
    id = id.clock > item.id.clock && !item.deleted ? { client: id.client, clock: id.clock - 1 } : item.origin;
    if (id && indexInRanges(ranges, originalId(item.parent, id)) >= 0) return true;
    item = id && findItem(doc, id);
    // Formats and erased typos stand in between without meaning.
    if (item && !item.deleted && !(item.content instanceof Y.ContentFormat)) return false;
  }
  return false;
}
