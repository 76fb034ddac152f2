// Release 0.5 wrote the notes of later reviews below an action item's line. They belong to other minutes and may be confidential,
// so the editor labels them, leaves them out of copies, and refuses an edit that would mix them with this meeting's text.

import { Extension } from '@tiptap/core';
import { Fragment, type Node } from '@tiptap/pm/model';
import { type EditorState, Plugin, PluginKey } from '@tiptap/pm/state';
import { Decoration, DecorationSet } from '@tiptap/pm/view';
import type * as Y from 'yjs';
import {
  isSecretMark,
  type KeyedText,
  matchMarks,
  type NoteMark,
  readNoteMarks,
} from '../../../shared/doc/follow-up/old-notes.ts';
import { reviewEntriesOf } from '../../../shared/doc/follow-up/review.ts';
import type { ProgressLine } from '../../../shared/domain/registers/register-lines.ts';
import { noteKey, plainText } from '../../../shared/domain/registers/registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { isFromDocument, sharedTextOf } from '../binding/sync-state.ts';
import { isInline } from '../binding/writer.ts';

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
function reviewNotesIn(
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
      if (isInline(tr)) return true;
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

export function oldNotes({ doc }: Pick<Y.Text, 'doc'>, tell: (event: ReviewNoteEvent) => void): Extension {
  return Extension.create({
    name: 'oldNotes',
    priority: 400,
    addProseMirrorPlugins: () => (doc ? [labelSecrets(doc), guardReviewNotes(doc, tell)] : []),
  });
}

const key = new PluginKey<DecorationSet>('secretNotes');

function labelSecrets(meeting: Y.Doc): Plugin<DecorationSet> {
  let marks = readNoteMarks(meeting);
  return new Plugin({
    key,
    state: {
      init: (_, { doc }) => labels(doc, marks),
      apply: (tr, before) => (tr.docChanged || tr.getMeta(key) ? labels(tr.doc, marks) : before),
    },
    props: {
      decorations: (state) => key.getState(state),
      handleKeyDown: ({ state }, event) =>
        (event.key === 'Backspace' || event.key === 'Delete') && joinsSecret(state, event.key === 'Delete'),
    },
    view: (view) => {
      const read = (): void => {
        const before = marks;
        marks = readNoteMarks(meeting);
        // The binding first shows the text of the same transaction.
        if ([...before, ...marks].some(isSecretMark))
          queueMicrotask(() => view.isDestroyed || view.dispatch(view.state.tr.setMeta(key, true)));
      };
      reviewEntriesOf(meeting).observe(read);
      return { destroy: () => reviewEntriesOf(meeting).unobserve(read) };
    },
  });
}

function labels(doc: Node, marks: readonly NoteMark[]): DecorationSet {
  if (!marks.some(isSecretMark)) return DecorationSet.empty;
  return DecorationSet.create(
    doc,
    reviewNotesIn(doc, marks).flatMap(({ mark, from, node }) =>
      isSecretMark(mark)
        ? Decoration.node(from, from + node.nodeSize, { 'data-secret': t('run.confidential') })
        : [],
    ),
  );
}

/** Whether the key would join a confidential note that has words to a public line above it. */
function joinsSecret(state: EditorState, isForward: boolean): boolean {
  const { $from, empty } = state.selection;
  if (!empty || $from.depth === 0 || $from.parentOffset !== (isForward ? $from.parent.content.size : 0))
    return false;
  const gap = isForward ? $from.after() : $from.before();
  const around = key.getState(state)?.find(gap, gap) ?? [];
  return around.length === 1 && around[0]?.from === gap && Boolean(state.doc.nodeAt(gap)?.content.size);
}

/** Identifies a note on the clipboard too, where it may stand under another id. */
const signOf = ({ attrs, textContent }: Node): string => `${attrs.date} ${textContent}`;

/** Identifies the review notes of the editor's text, for `withoutNotes`. */
export function reviewNoteSigns(state: EditorState): readonly string[] {
  const meeting = sharedTextOf(state)?.doc;
  return meeting ? reviewNotesIn(state.doc, readNoteMarks(meeting)).map(({ node }) => signOf(node)) : [];
}

/** Leaves out those notes, except below the action items that `keep` them, and one in which the selection begins. */
export function withoutNotes(
  content: Fragment,
  signs: readonly string[],
  keep: (action: Node) => boolean = () => false,
): Fragment {
  if (signs.length === 0) return content;
  const isLeftOut = (node: Node, index: number): boolean =>
    index > 0 && node.type.name === 'progressNote' && signs.some((sign) => sign.startsWith(signOf(node)));
  const visit = (node: Node): Node =>
    node.isTextblock || node.isLeaf || keep(node)
      ? node
      : node.copy(Fragment.from(node.children.filter((child, index) => !isLeftOut(child, index)).map(visit)));
  return Fragment.from(content.content.map(visit));
}
