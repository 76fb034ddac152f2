// The marks without attributes. Bold, italic, strikethrough and code are Tiptap's; the others are only a tag.

import { type AnyExtension, Mark } from '@tiptap/core';
import { Bold } from '@tiptap/extension-bold';
import { Code } from '@tiptap/extension-code';
import { Italic } from '@tiptap/extension-italic';
import { Strike } from '@tiptap/extension-strike';
import { STYLE_TAGS } from '../../../shared/text/marks.ts';
import type { StyleMark } from '../../../shared/text/rich-text.ts';

function tagMark(name: StyleMark): AnyExtension {
  const tag = STYLE_TAGS[name];
  return Mark.create({ name, parseHTML: () => [{ tag }], renderHTML: () => [tag, 0] });
}

/** In the order of `RICH_MARKS`. */
export const STYLE_EXTENSIONS: readonly AnyExtension[] = [
  Bold,
  Italic,
  tagMark('underline'),
  Strike.extend({ addKeyboardShortcuts: () => ({}) }),
  tagMark('highlight'),
  tagMark('superscript'),
  tagMark('subscript'),
  Code.extend({ excludes: 'code' }),
];
