// The marks without attributes: their tags and keys.

import { type AnyExtension, type Editor, Mark } from '@tiptap/core';
import { Bold } from '@tiptap/extension-bold';
import { Code } from '@tiptap/extension-code';
import { Italic } from '@tiptap/extension-italic';
import { Strike } from '@tiptap/extension-strike';
import { STYLE_MARKS, STYLE_TAGS } from '../../../shared/text/marks.ts';
import type { StyleMark } from '../../../shared/text/rich-text.ts';

const OPPOSITES: Readonly<Partial<Record<StyleMark, StyleMark>>> = {
  superscript: 'subscript',
  subscript: 'superscript',
};

/** Two people can still set superscript and subscript at once, so the schema allows both. */
export function toggleStyle(editor: Editor, mark: StyleMark): boolean {
  const opposite = OPPOSITES[mark];
  const chain = editor.chain().focus();
  return (opposite ? chain.unsetMark(opposite) : chain).toggleMark(mark).run();
}

/** Links stay. With nothing selected, it is what is typed next that is plain. */
export function clearFormatting(editor: Editor): boolean {
  return STYLE_MARKS.reduce((chain, mark) => chain.unsetMark(mark), editor.chain().focus()).run();
}

/** A new line does not begin raised or lowered. */
function tagMark(name: StyleMark, key: string): AnyExtension {
  const tag = STYLE_TAGS[name];
  return Mark.create({
    name,
    keepOnSplit: OPPOSITES[name] === undefined,
    parseHTML: () => [{ tag }],
    renderHTML: () => [tag, 0],
    addKeyboardShortcuts() {
      return { [key]: () => toggleStyle(this.editor, name) };
    },
  });
}

/** Tiptap's rules take the stars out of "5 * 6 * 7". Ours are in typed/delimiters.ts. */
const NO_RULES = { addInputRules: () => [], addPasteRules: () => [] };

/** In the order of `RICH_MARKS`. */
export const STYLE_EXTENSIONS: readonly AnyExtension[] = [
  Bold.extend(NO_RULES),
  Italic.extend(NO_RULES),
  tagMark('underline', 'Mod-u'),
  Strike.extend({ ...NO_RULES, addKeyboardShortcuts: () => ({}) }),
  tagMark('highlight', 'Mod-Shift-y'),
  tagMark('superscript', 'Mod-.'),
  tagMark('subscript', 'Mod-Shift-,'),
  Code.extend({ ...NO_RULES, excludes: 'code' }),
];
