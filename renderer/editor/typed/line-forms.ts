// What a line can be made into: by `/`, by the menu beside it, or by typing `hint` at its start.

import type { ChainedCommands } from '@tiptap/core';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { ALL_LINE_KINDS, typedPrefix } from '../../../shared/text/line-kinds.ts';

export interface LineForm {
  readonly id: string;
  readonly label: MessageKey;
  readonly hint: string;
  /** Makes the line of the caret into it; done again, takes it back. */
  readonly make: (chain: ChainedCommands) => ChainedCommands;
}

export const LINE_FORMS: readonly LineForm[] = [
  ...ALL_LINE_KINDS.map(
    (kind): LineForm => ({
      id: kind,
      label: `editor.kind.${kind}`,
      hint: typedPrefix(kind),
      make: (chain) => chain.convertLine(kind),
    }),
  ),
  { id: 'bullets', label: 'editor.insert.bullets', hint: '-', make: (chain) => chain.toggleBulletList() },
  { id: 'numbers', label: 'editor.insert.numbers', hint: '1.', make: (chain) => chain.toggleOrderedList() },
  {
    id: 'heading',
    label: 'editor.insert.heading',
    hint: '#',
    make: (chain) => chain.toggleHeading({ level: 1 }),
  },
  { id: 'quote', label: 'editor.insert.quote', hint: '>', make: (chain) => chain.toggleBlockquote() },
  { id: 'code', label: 'editor.insert.code', hint: '```', make: (chain) => chain.toggleCodeBlock() },
  { id: 'table', label: 'editor.insert.table', hint: '', make: (chain) => chain.insertTable() },
  { id: 'divider', label: 'editor.insert.divider', hint: '---', make: (chain) => chain.setHorizontalRule() },
];
