// The list that continues a decision (domain/registers/decision-lists.ts), as tables and emails repeat it.

import { childrenOf, type Inline, joined, paragraph, spans } from './blocks.ts';
import type { Block, Span } from './model.ts';

/** Only paragraphs and lists remain, so that no anchor, link note or picture stands twice in a document. */
export function repeated(blocks: readonly Block[]): readonly Block[] {
  return blocks.flatMap((block) => {
    if (block.type === 'list') return { ...block, items: block.items.map(repeated) };
    if (block.type === 'code') return paragraph({ text: block.text, code: true });
    if (block.type === 'image') return paragraph(`[${block.alt}]`);
    if (!('spans' in block)) return repeated(childrenOf(block));
    // An action item begins with its checkbox and a space.
    const parts = block.spans.slice(block.spans[0]?.tick ? 2 : 0).filter(({ note }) => !note);
    return paragraph(parts.map(({ webTo: _, ...span }) => span));
  });
}

/** Puts `list` between a decision's words and the grey lines below them, which give its vote or who was there. */
export function withList(content: Inline, list: readonly Block[] = []): readonly Block[] {
  const parts = spans(content);
  const last = parts.findLastIndex(({ text, dim }) => !dim && /[^\s\p{Cf}]/u.test(text));
  const end = parts.findIndex(({ text }, at) => at > last && text.startsWith('\n'));
  if (list.length === 0 || end < 0) return [...paragraph(parts), ...list];
  return [...paragraph(parts.slice(0, end)), ...list, ...paragraph(parts.slice(end + 1))];
}

/** The blocks as lines of one paragraph, with typed bullets and numbers. */
export function typedLines(blocks: readonly Block[], indent = ''): readonly Span[] {
  const lines = blocks.flatMap((block) => {
    if (block.type !== 'list') return 'spans' in block ? [block.spans] : [];
    return block.items.map((item, at) => {
      const marker = block.start === null ? '•' : `${block.start + at}.`;
      return item.length === 0 ? [] : spans(`${indent}${marker} `, typedLines(item, `${indent}\u00a0\u00a0`));
    });
  });
  return joined('\n', lines);
}
