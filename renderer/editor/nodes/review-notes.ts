// Progress notes that were written in a later meeting's review belong to that meeting's minutes, and may be confidential.
// An edit that would make their words text of this meeting, or join its text to them, is refused.

import { Extension } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { Plugin } from '@tiptap/pm/state';
import type * as Y from 'yjs';
import {
  type KeyedText,
  matchMarks,
  type NoteMark,
  readNoteMarks,
} from '../../../shared/doc/series/note-marks.ts';
import { reviewEntriesOf } from '../../../shared/doc/series/review-entries.ts';
import { noteKey } from '../../../shared/domain/registers/later-notes.ts';
import type { ProgressLine } from '../../../shared/domain/registers/register-lines.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { isFromDocument } from '../binding/sync-state.ts';

export type ReviewNoteEvent = 'refused' | 'deleted';

interface ShownNote extends KeyedText {
  readonly node: Node;
  readonly from: number;
}

/** So many last characters identify the rest of a note whose beginning was deleted. */
const END_LENGTH = 8;

function notesIn(doc: Node): readonly ShownNote[] {
  const notes: ShownNote[] = [];
  const dated = ({ attrs }: Node): Pick<ProgressLine, 'date'> => ({ date: attrs.date });
  doc.descendants((node, from, parent, index) => {
    if (node.type.name === 'progressNote' && parent) {
      const key = noteKey(parent.attrs.id, dated(node), parent.children.slice(1, index).map(dated));
      notes.push({ key, text: plainText(node.toJSON()), node, from });
    }
    return !node.isTextblock;
  });
  return notes;
}

/** The notes of `doc` that were written in a review, with their marks. */
export function reviewNotesIn(
  doc: Node,
  marks: readonly NoteMark[],
): readonly (ShownNote & { readonly mark: NoteMark })[] {
  const notes = notesIn(doc);
  const found = matchMarks(marks, notes, 'review');
  return notes.flatMap((note) => {
    const mark = found.get(note.key);
    return mark ? { ...note, mark } : [];
  });
}

/** The words of a text outside its progress notes, and the number of those notes. */
function outsideNotes(doc: Node): { readonly words: string; readonly notes: number } {
  let [words, notes] = ['', 0];
  doc.descendants((node) => {
    if (node.type.name === 'progressNote') notes += 1;
    else if (node.isTextblock) words += `${node.textContent}\n`;
    return !node.isTextblock;
  });
  return { words, notes };
}

const lengthOf = (notes: readonly KeyedText[]): number =>
  notes.reduce((sum, { text }) => sum + text.length, 0);

export function guardReviewNotes(meeting: Y.Doc, tell: (event: ReviewNoteEvent) => void): Plugin {
  return new Plugin({
    filterTransaction: (tr) => {
      if (!tr.docChanged || isFromDocument(tr) || reviewEntriesOf(meeting).size === 0) return true;
      const [before, after] = [outsideNotes(tr.before), outsideNotes(tr.doc)];
      const linesLost = before.words.split('\n').length - after.words.split('\n').length;
      if (after.notes >= before.notes && linesLost <= 0) return true;
      const marks = readNoteMarks(meeting);
      const [had, has] = [reviewNotesIn(tr.before, marks), reviewNotesIn(tr.doc, marks)];
      const isTurnedToText = had.some(({ node }) => {
        const end = node.textContent.slice(-END_LENGTH);
        return end !== '' && after.words.split(end).length > before.words.split(end).length;
      });
      // The line below is joined to the note.
      const isJoined = linesLost > 0 && lengthOf(has) > lengthOf(had);
      if (isTurnedToText || isJoined) tell('refused');
      else if (has.length < had.filter(({ text }) => text !== '').length) tell('deleted');
      return !isTurnedToText && !isJoined;
    },
  });
}

export function reviewNotes({ doc }: Pick<Y.Text, 'doc'>, tell: (event: ReviewNoteEvent) => void): Extension {
  return Extension.create({
    name: 'reviewNotes',
    addProseMirrorPlugins: () => (doc ? [guardReviewNotes(doc, tell)] : []),
  });
}
