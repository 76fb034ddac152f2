// Which tasks of its series a meeting has reviewed, and their status then.

import type * as Y from 'yjs';
import type { MeetingId } from '../../domain/ids.ts';
import { NOTE_KEY } from '../../domain/registers/later-notes.ts';
import type { ReviewEntry } from '../../domain/registers/review-facts.ts';
import type { Task } from '../../domain/registers/tasks.ts';
import { STATUS } from '../../text/rich-text-attrs.ts';
import { MAX_ENTRIES } from '../check-document.ts';
import { command } from '../entity.ts';
import { isEntityId } from '../schema.ts';

export function reviewEntriesOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('review');
}

export function readReview(doc: Y.Doc): Readonly<Record<string, ReviewEntry>> {
  return Object.fromEntries(
    [...reviewEntriesOf(doc)].slice(0, MAX_ENTRIES).flatMap(([id, value]) => {
      const entry = isEntityId(id) && readEntry(value);
      return entry ? [[id, entry]] : [];
    }),
  );
}

function readEntry(value: unknown): ReviewEntry | null {
  const { meeting, status, isEdited } = Object(value);
  if (!STATUS.check(status) || typeof meeting !== 'string' || !isEntityId(meeting)) return null;
  return { meeting: meeting as MeetingId, status, ...(isEdited === true && { isEdited }) };
}

/**
 * `isEdited`: the tasks were changed in this review just now. Otherwise such entries stay as they are, because a
 * colleague's change reaches this meeting before it reaches the task's own.
 */
export function recordReview(
  doc: Y.Doc,
  tasks: readonly Pick<Task, 'id' | 'status' | 'of'>[],
  isEdited = false,
): true {
  const entries = reviewEntriesOf(doc);
  command(doc, () => {
    for (const { id, status, of } of tasks) {
      const known = readEntry(entries.get(id));
      if (!isEdited && (known?.isEdited || known?.status === status)) continue;
      entries.set(id, { meeting: of.meeting, status, ...(isEdited && { isEdited }) } satisfies ReviewEntry);
    }
  });
  return true;
}

/** Notes share the map with the tasks. Their keys are no ids, so `readReview` skips them, in older releases too. */
export function readReviewNotes(doc: Y.Doc): readonly string[] {
  return [...reviewEntriesOf(doc).keys()]
    .slice(0, MAX_ENTRIES)
    .filter((key) => NOTE_KEY.test(key))
    .sort();
}

/** Records that progress notes were written in this review, or with `isUndo` that they were taken back. */
export function recordReviewNotes(doc: Y.Doc, keys: readonly string[], isUndo: boolean): true {
  const entries = reviewEntriesOf(doc);
  command(doc, () => {
    for (const key of keys) isUndo ? entries.delete(key) : entries.set(key, true);
  });
  return true;
}

/** The key of a record's `isReviewWritten`. It is no id, so older releases skip it. */
export const REVIEW_WRITTEN = '/written';
