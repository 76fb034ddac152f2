import type { Command } from '@tiptap/core';
import { ListKeymap } from '@tiptap/extension-list';
import { Selection, TextSelection } from '@tiptap/pm/state';
import { lineAt } from '../line-nodes.ts';
import { takeOut } from './take-out.ts';

/**
 * Delete at the end of a line pulls the next one up, in a list and above one. Tiptap's own handler can join the lines and
 * still report the key as unhandled, and then the next letter is deleted too.
 */
export const ListKeys = ListKeymap.extend({
  addKeyboardShortcuts() {
    const joinNext = (): boolean =>
      this.editor.commands.command(pullUpItem) ||
      (this.editor.isActive('listItem') && this.editor.commands.joinTextblockForward());
    return { ...this.parent?.(), Delete: joinNext, 'Mod-Delete': joinNext };
  },
});

/** The words of the first item of a list join the line above. What was nested below the item moves up a level. */
const pullUpItem: Command = ({ tr }) => {
  const { $from, empty } = tr.selection;
  const isAtEnd = empty && $from.parent.isTextblock && $from.parentOffset > 0 && $from.pos === $from.end();
  if (!isAtEnd || lineAt($from) || $from.parent.type.spec.code) return false;
  const $next = Selection.findFrom(tr.doc.resolve($from.after()), 1)?.$from;
  const out = $next && takeOut($next);
  if (!$next || out?.from !== $from.after()) return false;
  tr.replaceWith(out.from, out.to, [$next.parent, ...out.after]).delete($from.pos, $from.pos + 2);
  tr.setSelection(TextSelection.create(tr.doc, $from.pos));
  return true;
};
