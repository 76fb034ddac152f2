// The marks by which release 0.5 told later notes from a meeting's own (domain/follow-up/old-notes.ts). They are in the map `review`:
//   NOTE_KEY         In the reviewing meeting: the note was written in this review.
//   NOTE_KEY/HASH    Beside the line: the note is automatic. The value is its change.
//   NOTE_KEY/rHASH   Beside the line: the note was written in a review. The value says whose, and whether that is confidential.
// HASH is that of the note's first `length` characters. No new note gets a mark.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type * as Y from 'yjs';
import type { Details, LaterNote } from '../../domain/follow-up/updates.ts';
import type { MeetingId, PersonId } from '../../domain/ids.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import { canonicalIds } from '../../domain/people/aliases.ts';
import { collectRegisters, keyedNotes, NOTE_KEY, plainText } from '../../domain/registers/registers.ts';
import { DATE, PEOPLE, type RichAttr, STATUS } from '../../text/rich-text-attrs.ts';
import { withPeopleMapped } from '../../text/rich-text-check.ts';
import { MAX_ENTRIES } from '../check-document.ts';
import { isEntityId } from '../schema.ts';
import { reviewEntriesOf } from './review.ts';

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
  const marks = Map.groupBy(
    all.filter(({ isReview }) => isReview === (kind === 'review')),
    ({ day }) => day,
  );
  const days = Map.groupBy(notes, ({ key }) => key.slice(0, key.lastIndexOf('/')));
  return new Map(
    [...marks].flatMap(([day, own]) => [...matchDay(own, days.get(day) ?? [], kind === 'review')]),
  );
}

const begins = (text: string, { hash, value: { length } }: NoteMark): boolean =>
  Number.isSafeInteger(length) && hash === hashOf(text.slice(0, length as number));

const says = (text: string, mark: NoteMark): boolean =>
  mark.value.length === text.length && begins(text, mark);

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
  give((text, rank) => [...free].find((mark) => mark.rank === rank && says(text, mark)));
  give((text) => [...free].find((mark) => says(text, mark)));
  // While a confidential note has no exact match, any other of that day may be what it became.
  const secret = [...free].find(isSecretMark);
  give(() => secret);
  give((text) => [...free].find((mark) => begins(text, mark)));
  if (!isReview) {
    // Two people who make the same change at once write two notes and one mark.
    give((text) => marks.find((mark) => says(text, mark)));
    return found;
  }
  for (const end of [0, 1])
    give((text) => [...free].find(({ value }) => Object(value.ends)[end] === endsOf(text)[end]));
  // A note that may be from either of two reviews is withheld, since one of them may be confidential by now.
  const [any] = free;
  if (any && [...free].some(({ value }) => value.review !== any.value.review))
    give(() => ({ ...any, value: { confidential: true } }));
  // A rewritten note goes by its rank, and the second half of a split note by the first. In doubt, a note is a review's.
  give(
    (_, rank) =>
      [...free].findLast((mark) => mark.rank <= rank) ??
      found.get(notes[rank - 1]?.key ?? '') ??
      [...free][0],
  );
  return found;
}

const DETAILS = new Map<string, RichAttr>(
  Object.entries({ status: STATUS, due: DATE, assignees: PEOPLE, helpers: PEOPLE }),
);

/** The valid details among the fields of `value`. */
function detailsIn(value: unknown): Partial<Details> {
  return Object.fromEntries(
    Object.entries(Object(value)).filter(([name, field]) => DETAILS.get(name)?.check(field)),
  );
}

const notesIn = (record: MeetingRecord): readonly KeyedText[] =>
  collectRegisters(record)
    .actions.flatMap(({ action }) => keyedNotes(action))
    .map(([key, note]) => ({ key, text: plainText(note) }));

/** `record` is that of `doc`, before its aliases are resolved. */
export function withLaterNotes(doc: Y.Doc, record: MeetingRecord): MeetingRecord {
  const marks = readNoteMarks(doc);
  if (marks.length === 0) return record;
  const notes = notesIn(record);
  const [reviews, changes] = [matchMarks(marks, notes, 'review'), matchMarks(marks, notes, 'change')];
  const details = (value: unknown): Partial<Details> =>
    withPeopleMapped('actionItem', detailsIn(value), (ids) => canonicalIds(record.people, ids as PersonId[]));
  const laterNotes = notes.flatMap(({ key, text }): LaterNote[] => {
    const [found, change] = [reviews.get(key), changes.get(key)?.value];
    // An automatic note that is still as it was written cannot be another note.
    const mark = found && (change?.length !== text.length || says(text, found)) ? found : undefined;
    if (!mark && !change) return [];
    const review = mark?.value.review;
    return [
      {
        key,
        ...(change && {
          change: {
            before: details(change.before),
            after: details(change.after),
            length: Number(change.length),
          },
        }),
        ...(typeof review === 'string' && isEntityId(review) && { review: review as MeetingId }),
        ...(mark &&
          isSecretMark(mark) && { confidential: true, ...(!says(text, mark) && { isDoubtful: true }) }),
      },
    ];
  });
  return laterNotes.length > 0 ? { ...record, laterNotes } : record;
}

/** The keys of the notes that were written in this meeting's review. */
export function readOldNoteKeys(doc: Y.Doc): readonly string[] {
  return [...reviewEntriesOf(doc).keys()]
    .slice(0, MAX_ENTRIES)
    .filter((key) => NOTE_KEY.test(key))
    .sort();
}

/** Keeps the marks of old notes that are imported or moved. `doc` has the action items of `record`. */
export function copyNoteMarks(doc: Y.Doc, record: MeetingRecord): void {
  const marks = reviewEntriesOf(doc);
  for (const { key, from } of record.review?.tasks.flatMap(({ notes = [] }) => notes) ?? [])
    if (!from) marks.set(key, true);
  if (!record.laterNotes) return;
  const texts = new Map(notesIn(record).map(({ key, text }) => [key, text]));
  for (const { key, change, isDoubtful: _, ...facts } of record.laterNotes) {
    const text = texts.get(key);
    if (text === undefined) continue;
    if (!change || facts.review || facts.confidential)
      marks.set(`${key}/r${hashOf(text)}`, { length: text.length, ends: endsOf(text), ...facts });
    if (change) marks.set(`${key}/${hashOf(text.slice(0, change.length))}`, change);
  }
}
