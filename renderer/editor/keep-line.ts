// Makes the caret's line the scroll anchor while one writes, and tells the anchor which changes are one's own.

import { Extension } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { Plugin } from '@tiptap/pm/state';
import { isRemote } from './binding/sync-state.ts';
import { anchorScroll } from './scroll-anchor.ts';

export const KeepLine = Extension.create({
  name: 'keepLine',
  addProseMirrorPlugins: () => [keepLine()],
});

function hasWords(node: Node): boolean {
  return node.isText || node.children.some(hasWords);
}

function keepLine(): Plugin {
  let hasRemote = false;
  return new Plugin({
    filterTransaction: (tr) => {
      hasRemote ||= isRemote(tr);
      return true;
    },
    view: (view) => {
      // Without this property, as in Safari, ProseMirror would make up for a change as well.
      view.dom.style.overflowAnchor = 'none';
      const anchor = anchorScroll(view.dom);
      const release = anchor?.hold({
        // A caret that only waits in an empty text must not push out of view what loads above it.
        hasFocus: () => view.hasFocus() && hasWords(view.state.doc),
        top: () => (view.isDestroyed ? null : view.coordsAtPos(view.state.selection.head, -1).top),
      });
      return {
        update: ({ state }, { doc, selection }) => {
          if (!hasRemote && (state.doc !== doc || !state.selection.eq(selection))) anchor?.look();
          hasRemote = false;
        },
        destroy: () => release?.(),
      };
    },
  });
}
