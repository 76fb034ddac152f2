// Reads and writes the later notes of a record as marks in its document (note-marks.ts).

import type * as Y from 'yjs';
import type { MeetingId, PersonId } from '../../domain/ids.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import { canonicalIds } from '../../domain/people/aliases.ts';
import type { Details, LaterNote } from '../../domain/registers/later-note.ts';
import { detailsIn, keyedNotes } from '../../domain/registers/later-notes.ts';
import { collectRegisters, plainText } from '../../domain/registers/registers.ts';
import { withPeopleMapped } from '../../text/rich-text-check.ts';
import { isEntityId } from '../schema.ts';
import { isSecretMark, type KeyedText, markNote, matchMarks, readNoteMarks } from './note-marks.ts';
import { reviewEntriesOf } from './review-entries.ts';

const notesIn = (record: MeetingRecord): readonly KeyedText[] =>
  collectRegisters(record)
    .actions.flatMap(({ action }) => keyedNotes(action))
    .map(([key, note]) => ({ key, text: plainText(note) }));

/** Gives `doc`, which has the action items of `record`, the same marks. */
export function writeLaterNotes(doc: Y.Doc, record: MeetingRecord): void {
  if (!record.laterNotes) return;
  const texts = new Map(notesIn(record).map(({ key, text }) => [key, text]));
  for (const { key, ...note } of record.laterNotes) {
    const text = texts.get(key);
    if (text !== undefined) markNote(doc, key, { ...note, text, ...(!note.change && { inReview: true }) });
  }
}

/** Stores whether the reviews of these notes are confidential. `record` is that of `doc`. */
export function writeSecrecy(doc: Y.Doc, record: MeetingRecord, wanted: readonly LaterNote[]): void {
  const notes = notesIn(record);
  const marks = matchMarks(readNoteMarks(doc), notes, 'review');
  for (const { key, change: _, ...facts } of wanted) {
    const [note, mark] = [notes.find((each) => each.key === key), marks.get(key)];
    const { confidential: __, ...value } = mark?.value ?? {};
    const isOwn = mark && [...marks.values()].filter((each) => each === mark).length === 1;
    if (isOwn) reviewEntriesOf(doc).set(mark.key, { ...value, ...facts });
    else if (note) markNote(doc, key, { ...facts, text: note.text, inReview: true });
  }
}

/** `record` is that of `doc`, before its aliases are resolved. */
export function withLaterNotes(doc: Y.Doc, record: MeetingRecord): MeetingRecord {
  const marks = readNoteMarks(doc);
  if (marks.length === 0) return record;
  const notes = notesIn(record);
  const [reviews, changes] = [matchMarks(marks, notes, 'review'), matchMarks(marks, notes, 'change')];
  const details = (value: unknown): Partial<Details> =>
    withPeopleMapped('actionItem', detailsIn(value), (ids) => canonicalIds(record.people, ids as PersonId[]));
  const laterNotes = notes.flatMap(({ key }): LaterNote[] => {
    const [mark, change] = [reviews.get(key), changes.get(key)?.value];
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
        ...(mark && isSecretMark(mark) && { confidential: true }),
      },
    ];
  });
  return laterNotes.length > 0 ? { ...record, laterNotes } : record;
}
