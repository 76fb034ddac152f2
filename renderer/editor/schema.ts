// The editor's schema and typing habits. Nodes, marks and attributes are those of shared/text/rich-text-check.ts, no
// more and no less (a test holds both against each other).

import type { AnyExtension } from '@tiptap/core';
import { CodeBlock } from '@tiptap/extension-code-block';
import { Document } from '@tiptap/extension-document';
import { HardBreak } from '@tiptap/extension-hard-break';
import { Heading } from '@tiptap/extension-heading';
import { HorizontalRule } from '@tiptap/extension-horizontal-rule';
import { ListItem } from '@tiptap/extension-list';
import { Paragraph } from '@tiptap/extension-paragraph';
import { Text } from '@tiptap/extension-text';
import type { TextImages } from '../ui/text/text-images.tsx';
import { ListKeys } from './keyboard/list-keys.ts';
import type { ActionHost } from './nodes/action-view.ts';
import { ImageNode } from './nodes/image.ts';
import { lineExtensions } from './nodes/line-extensions.ts';
import { safeLink } from './nodes/link.ts';
import { Bullets, Numbers, Quote } from './nodes/lists.ts';
import { STYLE_EXTENSIONS } from './nodes/marks.ts';
import { Table, TableCell, TableRow } from './nodes/table.ts';
import { DisputedMark } from './review/disputed-mark.ts';
import { Delimiters } from './typed/delimiters.ts';

export interface SchemaHost {
  readonly actions: ActionHost | null;
  readonly openLink: (url: string) => void;
  /** Without it images are not shown. */
  readonly images?: TextImages | undefined;
}

export function schemaExtensions(host: SchemaHost): readonly AnyExtension[] {
  return [
    Document,
    Paragraph,
    Text,
    // Ctrl Enter is the next item.
    HardBreak.extend({
      addKeyboardShortcuts() {
        return { 'Shift-Enter': () => this.editor.commands.setHardBreak() };
      },
    }),
    Heading.extend({
      // The tags tell pasted headings of ours from others. On screen, a text stands below an h2.
      renderHTML: ({ node: { attrs } }) => [`h${3 + attrs.level}`, { 'aria-level': 2 + attrs.level }, 0],
      parseHTML: () =>
        [1, 2, 3, 4, 5, 6].map((level) => ({ tag: `h${level}`, attrs: { level: fromHtml(level) } })),
    }).configure({ levels: [1, 2, 3] }),
    Bullets,
    Numbers,
    // Each line runs the way of its own words, and its bullet or bar stands where they begin.
    // Without its own Delete, which lifts a nested list: see ListKeys.
    ListItem.extend({ addExtensions: () => [] }).configure({ HTMLAttributes: { dir: 'auto' } }),
    ListKeys,
    Quote,
    CodeBlock.extend({ marks: DisputedMark.name }),
    Table,
    TableRow,
    TableCell,
    HorizontalRule,
    ...lineExtensions(host.actions),
    ImageNode.configure({ images: host.images ?? null }),
    safeLink(host.openLink),
    ...STYLE_EXTENSIONS,
    DisputedMark,
    Delimiters,
  ];
}

/** h1 to h3 are levels 1 to 3 as written elsewhere, h4 to h6 are ours. */
function fromHtml(level: number): number {
  return level > 3 ? level - 3 : level;
}
