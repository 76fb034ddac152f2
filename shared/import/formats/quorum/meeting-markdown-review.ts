// The section "Review" of Quorum's own Markdown. Its action items live in other meetings, so minutes keep them as plain text.

import { inlineText, sliceInline } from '../../rich-text/rich-inline.ts';
import { blockText, type Fields, openingLine } from './meeting-markdown-fields.ts';
import type { MarkdownBlock } from './meeting-markdown-tree.ts';

const isHeading = (block: MarkdownBlock | undefined, words: string): boolean =>
  block?.kind === 'heading' && block.level === 5 && blockText(block) === words;

/** Whether a file has a review, and is not just the agenda. */
export function hasWrittenReview(tree: readonly MarkdownBlock[], head: Fields): boolean {
  const at = tree.findIndex((block) => isHeading(block, 'Review'));
  if (at < 0) return false;
  const list = tree[at + 1];
  const hasNotes = list?.kind === 'list' && list.items.some((item) => item.length > 1);
  return hasNotes || isMinutes(tree, head);
}

export function isMinutes(tree: readonly MarkdownBlock[], head: Fields): boolean {
  const isHeld = [...head.keys()].some((name) => /held$|^minutes by$/.test(name));
  return isHeld || tree.some((block) => isHeading(block, 'Minutes'));
}

export function hasSecretTask(block: MarkdownBlock): boolean {
  return (
    block.kind === 'list' && block.items.some((item) => /confidential\)$/.test(inlineText(openingLine(item))))
  );
}

/** The list without its check boxes. Each line also has its status in words. */
export function withoutTicks(block: MarkdownBlock): MarkdownBlock {
  if (block.kind !== 'list') return block;
  const plain = (part: MarkdownBlock): MarkdownBlock => {
    if (part.kind !== 'paragraph') return part;
    const { nodes } = part.inline;
    const tick = /^\[[ xX]\]\s*/.exec(inlineText(nodes))?.[0] ?? '';
    return { ...part, inline: { ...part.inline, nodes: sliceInline(nodes, tick.length) } };
  };
  return { ...block, items: block.items.map((item) => item.map(plain)) };
}
