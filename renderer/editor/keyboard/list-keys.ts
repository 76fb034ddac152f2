import { ListKeymap } from '@tiptap/extension-list';

/**
 * Delete at the end of a bullet pulls the next line up. Tiptap's own handler can join the lines and still report the key as
 * unhandled, and then the next letter is deleted too.
 */
export const ListKeys = ListKeymap.extend({
  addKeyboardShortcuts() {
    const joinNext = (): boolean =>
      this.editor.isActive('listItem') && this.editor.commands.joinTextblockForward();
    return { ...this.parent?.(), Delete: joinNext, 'Mod-Delete': joinNext };
  },
});
