// Labels the progress notes that were written in a later, confidential review, and keeps a stray key from joining one to public text.

import { Extension } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { type EditorState, Plugin, PluginKey } from '@tiptap/pm/state';
import { Decoration, DecorationSet } from '@tiptap/pm/view';
import type * as Y from 'yjs';
import {
  isSecretMark,
  type KeyedText,
  matchMarks,
  type NoteMark,
  readNoteMarks,
} from '../../../shared/doc/series/note-marks.ts';
import { reviewEntriesOf } from '../../../shared/doc/series/review-entries.ts';
import { noteKey } from '../../../shared/domain/registers/later-notes.ts';
import type { ProgressLine } from '../../../shared/domain/registers/register-lines.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { t } from '../../../shared/i18n/translate.ts';

const key = new PluginKey<DecorationSet>('secretNotes');

export function secretNotes({ doc }: Pick<Y.Text, 'doc'>): Extension {
  return Extension.create({
    name: 'secretNotes',
    priority: 400,
    addProseMirrorPlugins: () => (doc ? [plugin(doc)] : []),
  });
}

function plugin(meeting: Y.Doc): Plugin<DecorationSet> {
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
  const notes: (KeyedText & { readonly from: number; readonly to: number })[] = [];
  const dated = ({ attrs }: Node): Pick<ProgressLine, 'date'> => ({ date: attrs.date });
  doc.descendants((node, from, parent, index) => {
    if (node.type.name === 'progressNote' && parent) {
      const key = noteKey(parent.attrs.id, dated(node), parent.children.slice(1, index).map(dated));
      notes.push({ key, text: plainText(node.toJSON()), from, to: from + node.nodeSize });
    }
    return !node.isTextblock;
  });
  const found = matchMarks(marks, notes, 'review');
  return DecorationSet.create(
    doc,
    notes.flatMap(({ key, from, to }) => {
      const mark = found.get(key);
      return mark && isSecretMark(mark)
        ? Decoration.node(from, to, { 'data-secret': t('run.confidential') })
        : [];
    }),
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
