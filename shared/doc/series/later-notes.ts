// Marks the later notes (domain/registers/later-notes.ts) of a document's own action items. A new attribute on the note would
// be unknown content to release 0.4.0, so the marks are in the map `review`, under keys that it skips:
//   NOTE_KEY/       This note was written in a review, and so were those after it on that date.
//   NOTE_KEY/HASH   The note that begins with these words is automatic. The value is its change.
// The hash finds the note when its rank has changed, as it does when two people add one at once.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type * as Y from 'yjs';
import { groupBy } from '../../base/group-by.ts';
import type { PersonId } from '../../domain/ids.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import { canonicalIds } from '../../domain/people/aliases.ts';
import type { Details, LaterNote } from '../../domain/registers/later-note.ts';
import { detailsIn, keyedNotes } from '../../domain/registers/later-notes.ts';
import type { ProgressLine } from '../../domain/registers/register-lines.ts';
import { collectRegisters, plainText } from '../../domain/registers/registers.ts';
import { withPeopleMapped } from '../../text/rich-text-check.ts';
import { MAX_ENTRIES } from '../check-document.ts';
import { reviewEntriesOf } from './review-entries.ts';

const MARK = /^([\w-]+\/[\d-]+)\/(\d+)\/(\w*)$/;

const hashOf = (text: string): string => bytesToHex(sha256(utf8ToBytes(text)).slice(0, 3));
const notesIn = (record: MeetingRecord): ReturnType<typeof keyedNotes> =>
  collectRegisters(record).actions.flatMap(({ action }) => keyedNotes(action));

export const isNoteMark = (key: string): boolean => MARK.test(key);

/** Writes the marks of a note, or removes them if `isUndo` is set. */
export function markNote(
  doc: Y.Doc,
  key: string,
  { text, inReview, change }: Pick<ProgressLine, 'text' | 'inReview' | 'change'>,
  isUndo = false,
): void {
  const marks = reviewEntriesOf(doc);
  const write = (mark: string, value: unknown): unknown =>
    isUndo ? marks.delete(mark) : marks.set(mark, value);
  if (inReview) write(`${key}/`, true);
  if (change) write(`${key}/${hashOf(text.slice(0, change.length))}`, change);
}

/** Gives `doc`, which has the action items of `record`, the same marks. */
export function writeLaterNotes(doc: Y.Doc, record: MeetingRecord): void {
  if (!record.laterNotes) return;
  const notes = new Map(notesIn(record));
  for (const { key, change } of record.laterNotes) {
    const note = notes.get(key);
    if (note) markNote(doc, key, { text: plainText(note), ...(change ? { change } : { inReview: true }) });
  }
}

/** `record` is that of `doc`, before its aliases are resolved. */
export function withLaterNotes(doc: Y.Doc, record: MeetingRecord): MeetingRecord {
  const marks = [...reviewEntriesOf(doc)].slice(0, MAX_ENTRIES).flatMap(([key, value]) => {
    const [, day, rank, hash] = MARK.exec(key) ?? [];
    return day ? { day, rank: Number(rank), hash, value: Object(value) } : [];
  });
  if (marks.length === 0) return record;
  const byDay = groupBy(
    marks.sort((a, b) => a.rank - b.rank),
    ({ day }) => day,
  );
  const used = new Set<unknown>();
  const details = (value: unknown): Partial<Details> =>
    withPeopleMapped('actionItem', detailsIn(value), (ids) => canonicalIds(record.people, ids as PersonId[]));
  const laterNotes = notesIn(record).flatMap(([key, note]): LaterNote[] => {
    const [, day = '', rank] = MARK.exec(`${key}/`) ?? [];
    const own = byDay.get(day) ?? [];
    const text = plainText(note);
    const alike = own.filter(
      ({ hash, value: { length } }) => Number.isSafeInteger(length) && hash === hashOf(text.slice(0, length)),
    );
    alike.sort((a, b) => b.value.length - a.value.length);
    const found =
      alike.find((mark) => !used.has(mark)) ?? alike.find(({ value }) => value.length === text.length);
    if (!found) return own.some((mark) => mark.hash === '' && mark.rank <= Number(rank)) ? [{ key }] : [];
    used.add(found);
    const { before, after, length } = found.value;
    return [{ key, change: { before: details(before), after: details(after), length } }];
  });
  return laterNotes.length > 0 ? { ...record, laterNotes } : record;
}
