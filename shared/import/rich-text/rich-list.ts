// Lists of a text. Action items, decisions and motions among the items stand on their own between the pieces of the list, since the
// schema has them as blocks; what is nested below an action item is its progress.

import { progressIn } from '../../grammar/action-text.ts';
import { appendItem, LIST_LABEL, numberOfLabel } from '../../text/list-numbers.ts';
import type { ActionItemNode, RichBlock, RichInline } from '../../text/rich-text.ts';
import { isBlank, isElement, isList } from '../tree/html-text.ts';
import type { HtmlElement, HtmlNode } from '../tree/html-tree.ts';
import { progressNote } from './action-node.ts';
import { sourceOf } from './doubtful-decisions.ts';
import { inlineText, withLabel } from './rich-inline.ts';

/** Builds what is inside an item; `depth` is that of the item. */
export type BuildBlocks = (nodes: readonly HtmlNode[], line: number, depth: number) => RichBlock[];

export function listBlocks(list: HtmlElement, depth: number, build: BuildBlocks, flat: boolean): RichBlock[] {
  const built: RichBlock[] = [];
  /** The content of the last item, for a list that stands directly in this one. */
  let open: RichBlock[] | null = null;
  for (const child of list.children) {
    if (!isElement(child, 'li') && isBlank([child])) continue;
    const line = isElement(child) ? child.line : list.line;
    const label = isElement(child, 'li') ? (child.attrs[LIST_LABEL] ?? '') : '';
    const content = build(isElement(child, 'li') ? child.children : [child], line, depth + 2);
    const [head, ...rest] = content;
    if (head === undefined) continue;
    if (open && isList(child)) {
      open.push(...content);
      continue;
    }
    open = null;
    const number = numberOfLabel(label);
    if (head.type === 'actionItem' && !flat) built.push(...withProgress(head, rest));
    else if (head.type === 'decision' || head.type === 'motion') {
      const source = sourceOf.get(head);
      if (source) sourceOf.set(head, { ...source, label });
      built.push(...content);
    } else if (flat || (label !== '' && number === null)) built.push(...withLabel(label, content));
    else {
      open = head.type === 'paragraph' ? content : [{ type: 'paragraph' }, ...content];
      appendItem(built, { type: 'listItem', content: open }, number);
    }
  }
  return built;
}

/** Plain lines below an action item become its progress notes; other action items and decisions follow it. */
function withProgress(action: ActionItemNode, below: readonly RichBlock[]): RichBlock[] {
  const others: RichBlock[] = [];
  const notes = below.flatMap((block) => {
    const lines = plainLines(block);
    if (lines === null) others.push(block);
    return lines ?? [];
  });
  const content = [...action.content, ...notes.map(progressNote)];
  const noted = action.attrs.status === 'open' && progressIn(notes.map(inlineText));
  return [{ ...action, attrs: { ...action.attrs, ...noted }, content }, ...others];
}

/** Notes have no levels, so a point's sub-points are further lines of its note, with a dash for each level. */
function plainLines(block: RichBlock, level = 0): (readonly RichInline[])[] | null {
  if (block.type === 'paragraph') return block.content ? [block.content] : [];
  if (block.type !== 'bulletList' && block.type !== 'orderedList') return null;
  const lines: RichInline[][] = [];
  for (const [index, item] of block.content.entries()) {
    const number = block.type === 'orderedList' ? `${block.attrs.start + index}.` : '';
    for (const part of withLabel(`${'– '.repeat(level)}${number}`.trim(), item.content)) {
      const below = plainLines(part, level + 1);
      if (!below) return null;
      const above = part.type === 'paragraph' ? undefined : lines.at(-1);
      for (const line of below)
        if (above) above.push({ type: 'hardBreak' }, ...line);
        else lines.push([...line]);
    }
  }
  return lines;
}
