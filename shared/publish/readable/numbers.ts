// Punctuates the numbers of items, decisions and action items for readable Markdown and pasted HTML, as people type them and
// importers read them. The PDF's layout, which these start from, sets them apart only by type and position.

import { bold, paragraph, spans } from '../layout/blocks.ts';
import type { Block, BoxBlock, HeadingBlock, Span } from '../layout/model.ts';

/** Gives "2. Budget", but leaves "2.1 Budget". The number has its full stop already before a title like "1.2 release". */
export function numberedTitle({ anchor = '', spans: parts }: HeadingBlock): readonly Span[] {
  const [first, ...rest] = parts;
  return first && /^item-\d+$/.test(anchor)
    ? spans(first.text.replace(/^(\d+)\.?(?=\s|$)/, '$1.'), rest)
    : parts;
}

/** Gives "Decision D1: Ship it" and "Ana: Call Ben (A1), due 5 Jan 2027". Only the box of a numbered line has an anchor. */
export function numberedLine({ anchor, blocks }: BoxBlock): readonly Block[] {
  const [first, ...details] = blocks;
  // The layout's spans: a label or a checkbox (`tick`), a space, the number, the words, and any facts in grey (`dim`).
  const [lead, , number, ...content] = anchor && first?.type === 'paragraph' ? first.spans : [];
  if (!lead || !number) return blocks;
  // With a colon, the importer would part a motion from the result under it.
  if (anchor?.startsWith('motion')) return blocks;
  if (!lead.tick) return [...paragraph(spans(bold(`${lead.text} ${number.text}:`), content)), ...details];
  // A space and the facts follow the words. The checkbox already says "Done".
  const facts = content.filter(({ dim }) => dim);
  const words = facts.length === 0 ? content : content.slice(0, -facts.length - 1);
  const listed = facts.map((span) => ({
    ...span,
    text: span.text.replace(lead.tick === 'done' ? `· ${lead.text}` : '', '').replace(/ *· /gu, ', '),
  }));
  return [...paragraph(spans(lead, words, ` (${number.text})`, listed)), ...details];
}
