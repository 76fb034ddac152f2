// Which lines a selection means, as blocks, and where blocks are in the editor.

import type { Node, ResolvedPos } from '@tiptap/pm/model';
import type { Branch } from './branches.ts';
import { type Block, childrenOf, toNode } from './tree.ts';

/** What lines stand in side by side. So they do below the first one of an item, which is the item's own. */
const HOLDERS: readonly string[] = ['doc', 'bulletList', 'orderedList', 'blockquote'];

export interface ChosenLines {
  /** Before the first line. */
  readonly from: number;
  /** After the last line and all that is nested below it. */
  readonly to: number;
  /** Places of the holder of the lines in its holder, from the top; then first line and the one after the last. */
  readonly path: readonly number[];
  readonly first: number;
  readonly end: number;
}

/** The lines that hold both ends: one with all that is nested below it, or several side by side. */
export function linesAt($from: ResolvedPos, $to: ResolvedPos): ChosenLines | null {
  let depth = $from.sharedDepth($to.pos);
  const isHolder = ({ type }: Node) =>
    HOLDERS.includes(type.name) || (type.name === 'listItem' && $from.index(depth) > 0);
  while (!isHolder($from.node(depth))) depth -= 1;
  const first = $from.index(depth);
  const end = Math.max(first + 1, $to.indexAfter(depth));
  const holder = $from.node(depth);
  if (end > holder.childCount) return null;
  let from = $from.start(depth);
  for (let index = 0; index < first; index += 1) from += holder.child(index).nodeSize;
  let to = from;
  for (let index = first; index < end; index += 1) to += holder.child(index).nodeSize;
  return { from, to, path: Array.from({ length: depth }, (_, at) => $from.index(at)), first, end };
}

export function branchOf(root: Block, { path, first, end }: ChosenLines): Branch {
  let holder = root;
  for (const index of path) holder = childrenOf(holder)[index] ?? holder;
  return childrenOf(holder).slice(first, end);
}

/** The position before the block, in the document that its tree makes. */
export function positionOf(block: Block): number {
  if (!block.parent) return -1;
  const { children } = block.parent;
  const before = children.slice(0, children.indexOf(block));
  return before.reduce((pos, sibling) => pos + toNode(sibling).nodeSize, positionOf(block.parent) + 1);
}
