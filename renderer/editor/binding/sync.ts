import { type Command, Extension } from '@tiptap/core';
import { Plugin } from '@tiptap/pm/state';
import { isDeletedType } from '../../../shared/crdt/internals.ts';
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import { Composition } from '../input/composition.ts';
import { followInput, takeText } from '../input/text-input.ts';
import { undoManagerOf } from '../undo.ts';
import { Binding } from './binding.ts';
import { ownLine } from './own-line.ts';
import { sizeGuard } from './size-guard.ts';
import { type SyncSource, type SyncState, syncKey } from './sync-state.ts';
import { wordGap } from './word-gap.ts';

declare module '@tiptap/core' {
  interface Commands<ReturnType> {
    sync: {
      /** Takes back the user's own last step in this text. */
      undo: () => ReturnType;
      redo: () => ReturnType;
    };
  }
}

/** The extension that binds an editor to `text`. */
export function syncWith(text: SharedText): Extension {
  let binding: Binding | null = null;
  let composition: Composition | null = null;
  const plugin = new Plugin<SyncState>({
    key: syncKey,
    state: {
      init: () => ({ text, source: null, edits: null }),
      apply: (tr, { edits }) => {
        const source: SyncSource | null = tr.getMeta(syncKey) ?? null;
        return {
          text,
          source,
          edits: tr.docChanged && !source ? { tr, previous: edits, isWritten: false } : edits,
        };
      },
    },
    props: {
      handleTextInput: (view, from, to, text, insert) =>
        composition !== null && takeText(view, composition, [from, to], text, insert),
    },
    view: (view) => {
      const input = new Composition(view, (before) => made.update(before));
      const made: Binding = new Binding(text, view, input);
      const stop = followInput(view, input);
      [binding, composition] = [made, input];
      return {
        update: (_, before) => input.viewUpdated(before),
        destroy: () => {
          stop();
          input.discard();
          made.destroy();
        },
      };
    },
  });
  const command =
    (way: 'undo' | 'redo') =>
    (): Command =>
    ({ tr, dispatch }) => {
      tr.setMeta('preventDispatch', true);
      if (dispatch) composition?.confirm();
      return dispatch ? (binding?.take(way) ?? false) : undoManagerOf(text)[`${way}Stack`].length > 0;
    };
  return Extension.create({
    name: 'sync',
    // The document is written before any other plugin looks at it.
    priority: 2000,
    dispatchTransaction: ({ transaction, next }) =>
      composition ? composition.intercept(transaction, next) : next(transaction),
    onDestroy: () => {
      if (!isDeletedType(text)) composition?.confirm();
    },
    addCommands: () => ({ undo: command('undo'), redo: command('redo') }),
    addProseMirrorPlugins: () => [plugin, sizeGuard(text), ownLine(), wordGap()],
  });
}
