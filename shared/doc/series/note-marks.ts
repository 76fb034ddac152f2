// The marks of later notes (domain/registers/later-notes.ts), in the document of their action item. A new attribute on the note
// would be unknown content to release 0.4.0, so they are in the map `review`, under keys that it skips:
//   NOTE_KEY/HASH    The note is automatic. The value is its change.
//   NOTE_KEY/rHASH   The note was written in a review. The value says whose, and whether that is confidential.
// HASH is that of the note's first `length` characters. It finds the note when its rank has changed, as it does when two people
// add one at once, or when one above it is deleted. A review's note that was also corrected is found by the hashes of its `ends`.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type * as Y from 'yjs';
import { groupBy } from '../../base/group-by.ts';
import type { ProgressLine } from '../../domain/registers/register-lines.ts';
import { MAX_ENTRIES } from '../check-document.ts';
import { reviewEntriesOf } from './review-entries.ts';

const MARK = /^([\w-]+\/[\d-]+)\/(\d+)\/(r?)(\w*)$/;

export interface NoteMark {
  readonly key: string;
  /** The action item's id and the note's date, as a note's key begins. */
  readonly day: string;
  readonly rank: number;
  readonly isReview: boolean;
  readonly hash: string;
  readonly value: Readonly<Record<string, unknown>>;
}

export interface KeyedText {
  readonly key: string;
  readonly text: string;
}

const hashOf = (text: string): string => bytesToHex(sha256(utf8ToBytes(text)).slice(0, 2));

const endsOf = (text: string): readonly string[] => [text.slice(0, 8), text.slice(-8)].map(hashOf);

export const isNoteMark = (key: string): boolean => MARK.test(key);

export const isSecretMark = ({ value }: NoteMark): boolean => value.confidential === true;

/** Writes the marks of a note, or removes them if `isUndo` is set. */
export function markNote(
  doc: Y.Doc,
  key: string,
  { text, inReview, change, review, confidential }: Omit<ProgressLine, 'date' | 'by'>,
  isUndo = false,
): void {
  const marks = reviewEntriesOf(doc);
  const write = (mark: string, value: unknown): unknown =>
    isUndo ? marks.delete(mark) : marks.set(mark, value);
  if (inReview || review || confidential)
    write(`${key}/r${hashOf(text)}`, {
      length: text.length,
      ends: endsOf(text),
      ...(review && { review }),
      ...(confidential && { confidential }),
    });
  if (change) write(`${key}/${hashOf(text.slice(0, change.length))}`, change);
}

/** The marks of a document, the lowest rank first. */
export function readNoteMarks(doc: Y.Doc): readonly NoteMark[] {
  return [...reviewEntriesOf(doc)]
    .slice(0, MAX_ENTRIES)
    .flatMap(([key, value]) => {
      const [, day, rank, kind, hash = ''] = MARK.exec(key) ?? [];
      return day ? { key, day, rank: Number(rank), isReview: kind === 'r', hash, value: Object(value) } : [];
    })
    .sort((a, b) => a.rank - b.rank || (a.key < b.key ? -1 : 1));
}

/** The mark of one kind that each note has, by the note's key. `notes` are in the order of their text. */
export function matchMarks(
  all: readonly NoteMark[],
  notes: readonly KeyedText[],
  kind: 'review' | 'change',
): ReadonlyMap<string, NoteMark> {
  const marks = groupBy(
    all.filter(({ isReview }) => isReview === (kind === 'review')),
    ({ day }) => day,
  );
  const days = groupBy(notes, ({ key }) => key.slice(0, key.lastIndexOf('/')));
  return new Map(
    [...marks].flatMap(([day, own]) => [...matchDay(own, days.get(day) ?? [], kind === 'review')]),
  );
}

function matchDay(
  marks: readonly NoteMark[],
  notes: readonly KeyedText[],
  isReview: boolean,
): ReadonlyMap<string, NoteMark> {
  const found = new Map<string, NoteMark>();
  const free = new Set(marks);
  const give = (choose: (text: string, rank: number) => NoteMark | undefined): void => {
    for (const [rank, { key, text }] of notes.entries()) {
      const mark = !found.has(key) && choose(text, rank);
      if (!mark) continue;
      found.set(key, mark);
      free.delete(mark);
    }
  };
  const begins = (text: string, { hash, value: { length } }: NoteMark): boolean =>
    Number.isSafeInteger(length) && hash === hashOf(text.slice(0, length as number));
  const says = (text: string, mark: NoteMark): boolean =>
    mark.value.length === text.length && begins(text, mark);
  give((text, rank) => [...free].find((mark) => mark.rank === rank && says(text, mark)));
  give((text) => [...free].find((mark) => says(text, mark)));
  give((text) => [...free].find((mark) => begins(text, mark)));
  if (!isReview) {
    // Two people who make the same change at once write two notes and one mark.
    give((text) => marks.find((mark) => says(text, mark)));
    return found;
  }
  for (const end of [0, 1])
    give((text) => {
      const alike = [...free].filter(({ value }) => Object(value.ends)[end] === endsOf(text)[end]);
      return alike.find(isSecretMark) ?? alike[0];
    });
  // A rewritten note goes by its rank, and the second half of a split note by the first.
  give((_, rank) => [...free].findLast((mark) => mark.rank <= rank) ?? found.get(notes[rank - 1]?.key ?? ''));
  return found;
}
