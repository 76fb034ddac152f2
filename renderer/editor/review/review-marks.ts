// Marks the lines that have a conflict.

import { type Editor, Extension } from '@tiptap/core';
import { Plugin, PluginKey } from '@tiptap/pm/state';
import { Decoration, DecorationSet } from '@tiptap/pm/view';
import { t } from '../../../shared/i18n/translate.ts';
import type { Layout } from '../../../shared/text/crdt/model.ts';
import { findLine } from '../binding/shown.ts';
import styles from './review.module.css';

const key = new PluginKey<DecorationSet>('reviewMarks');

export const ReviewMarks = Extension.create({
  name: 'reviewMarks',
  addProseMirrorPlugins: () => [
    new Plugin<DecorationSet>({
      key,
      state: {
        init: () => DecorationSet.empty,
        apply: (tr, marks) => tr.getMeta(key) ?? marks.map(tr.mapping, tr.doc),
      },
      props: { decorations: (state) => key.getState(state) },
    }),
  ],
});

export function markLines({ state, view }: Editor, layout: Layout, lines: readonly number[]): void {
  const attrs = { class: styles.marked ?? '', title: t('editor.review.hint') };
  const marks = [...new Set(lines)].flatMap((line) => {
    const found = findLine({ layout, doc: state.doc }, line);
    return found ? Decoration.node(found.pos, found.pos + found.node.nodeSize, attrs) : [];
  });
  const places = (list: readonly Decoration[] = []): string =>
    list
      .map(({ from }) => from)
      .sort()
      .join();
  if (places(marks) !== places(key.getState(state)?.find()))
    view.dispatch(state.tr.setMeta(key, DecorationSet.create(state.doc, marks)));
}
