// What a line can be made into: by `/`, by the menu beside it, or by typing `hint` at its start.

import type { ChainedCommands } from '@tiptap/core';
import { ALL_LINE_KINDS, LINE_KINDS, typedPrefix } from '../../../shared/text/line-kinds.ts';

export interface LineForm {
  readonly id: string;
  readonly label: string;
  readonly hint: string;
  /** Makes the line of the caret into it; done again, takes it back. */
  readonly make: (chain: ChainedCommands) => ChainedCommands;
}

export const LINE_FORMS: readonly LineForm[] = [
  ...ALL_LINE_KINDS.map(
    (kind): LineForm => ({
      id: kind,
      label: LINE_KINDS[kind].name,
      hint: typedPrefix(kind),
      make: (chain) => chain.convertLine(kind),
    }),
  ),
  { id: 'bullets', label: 'Bullets', hint: '-', make: (chain) => chain.toggleBulletList() },
  { id: 'numbers', label: 'Numbers', hint: '1.', make: (chain) => chain.toggleOrderedList() },
  { id: 'heading', label: 'Heading', hint: '#', make: (chain) => chain.toggleHeading({ level: 1 }) },
  { id: 'quote', label: 'Quote', hint: '>', make: (chain) => chain.toggleBlockquote() },
  { id: 'code', label: 'Code', hint: '```', make: (chain) => chain.toggleCodeBlock() },
  { id: 'table', label: 'Table', hint: '', make: (chain) => chain.insertTable() },
  { id: 'divider', label: 'Divider', hint: '---', make: (chain) => chain.setHorizontalRule() },
];
