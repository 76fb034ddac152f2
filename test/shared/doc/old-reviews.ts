// Writes follow-up as release 0.5.0 did: into the action item's own line, with marks.

import type * as Y from 'yjs';
import { editAction, noteProgress } from '../../../shared/doc/commands/actions.ts';
import { rewordAction } from '../../../shared/doc/commands/rewrite-action.ts';
import { copyNoteMarks } from '../../../shared/doc/follow-up/old-notes.ts';
import { reviewEntriesOf } from '../../../shared/doc/follow-up/review.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import type { Details } from '../../../shared/domain/follow-up/updates.ts';
import type { ActionId, ItemId } from '../../../shared/domain/ids.ts';
import type { ProgressLine } from '../../../shared/domain/registers/register-lines.ts';
import { collectRegisters, keyedNotes } from '../../../shared/domain/registers/registers.ts';
import type { Task } from '../../../shared/domain/registers/tasks.ts';
import { present } from './peers.ts';

/** Returns the note's key. */
export function addOldNote(doc: Y.Doc, item: ItemId, id: ActionId, note: ProgressLine): string {
  noteProgress(doc, item, id, note);
  const record = readRecord(doc);
  const { action } = present(collectRegisters(record).actions.find((each) => each.action.attrs.id === id));
  const [key] = present(keyedNotes(action).at(-1));
  const { date: _, by: __, text: ___, inReview, ...marks } = note;
  if (inReview || Object.keys(marks).length > 0)
    copyNoteMarks(doc, { ...record, laterNotes: [{ key, ...marks }] });
  return key;
}

export function makeOldChange(
  doc: Y.Doc,
  task: Task,
  { text: words, ...after }: Partial<Details> & { text?: string },
  note: Pick<ProgressLine, 'date' | 'review'>,
): string {
  editAction(doc, task.item, task.id, after);
  if (words) rewordAction(doc, task.item, task.id, words);
  const text = `${words ? 'Reworded' : Object.entries(after).join('; ')} (mara)`;
  const before = Object.fromEntries(Object.entries(task).filter(([name]) => name in after));
  return addOldNote(doc, task.item, task.id, {
    ...note,
    by: null,
    text,
    change: { before, after, length: text.length },
  });
}

export function recordOldReview(doc: Y.Doc, { id, of, status }: Task, key?: string): void {
  reviewEntriesOf(doc).set(id, { meeting: of.meeting, status, isEdited: true });
  if (key) reviewEntriesOf(doc).set(key, true);
}
