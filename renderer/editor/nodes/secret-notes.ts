// Labels the progress notes that were written in a later, confidential review, and keeps a stray key from joining one to public text.

import { Extension } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { type EditorState, Plugin, PluginKey } from '@tiptap/pm/state';
import { Decoration, DecorationSet } from '@tiptap/pm/view';
import type * as Y from 'yjs';
import { isSecretMark, type NoteMark, readNoteMarks } from '../../../shared/doc/series/note-marks.ts';
import { reviewEntriesOf } from '../../../shared/doc/series/review-entries.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { reviewNotesIn } from './review-notes.ts';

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
