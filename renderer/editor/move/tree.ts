// The editor's blocks as a tree that can be rearranged in place and turned back into nodes.

import { Fragment, type Node } from '@tiptap/pm/model';

/** Before (-1) or after (1). */
export type Side = -1 | 1;

export interface Block {
  /** Gives the type and attributes; and the text, where there are no children. */
  node: Node;
  parent: Block | null;
  readonly children: Block[];
}

export function toBlock(node: Node, parent: Block | null = null): Block {
  const block: Block = { node, parent, children: [] };
  if (!node.isTextblock) for (const child of node.children) block.children.push(toBlock(child, block));
  return block;
}

/** Lines stay the nodes that they were, which is how the binding knows them again. */
export function toNode({ node, children }: Block): Node {
  const nodes = children.map(toNode);
  const isSame = nodes.length === node.childCount && nodes.every((child, i) => child === node.child(i));
  return node.isTextblock || isSame ? node : node.copy(Fragment.from(nodes));
}

export function rootOf(block: Block): Block {
  return block.parent ? rootOf(block.parent) : block;
}

export function childrenOf(holder: Block): readonly Block[] {
  return [...holder.children];
}

export function holderOf({ parent, node }: Block): Block {
  if (!parent) throw new Error(`<${node.type.name}> stands in no text`);
  return parent;
}

export function beside(block: Block, side: Side): Block | null {
  const { children } = holderOf(block);
  return children[children.indexOf(block) + side] ?? null;
}

export function isList(block: Block | null): boolean {
  return /^(?:bullet|ordered)List$/.test(block?.node.type.name ?? '');
}

export function isItem(block: Block): boolean {
  return block.node.type.name === 'listItem';
}

export function isQuote(block: Block): boolean {
  return block.node.type.name === 'blockquote';
}

/** The first (-1) or last (1) child. */
export function edgeOf(holder: Block | null, side: Side): Block | null {
  return holder?.children.at(side < 0 ? 0 : -1) ?? null;
}

export function insertBeside(anchor: Block, side: Side, blocks: readonly Block[]): void {
  const holder = holderOf(anchor);
  holder.children.splice(holder.children.indexOf(anchor) + (side < 0 ? 0 : 1), 0, ...blocks);
  for (const block of blocks) block.parent = holder;
}

/** Takes the blocks out, and the list or quotation that nothing is left in. */
export function remove(blocks: readonly Block[]): void {
  const [first] = blocks;
  if (!first) return;
  const holder = holderOf(first);
  for (const block of blocks) holder.children.splice(holder.children.indexOf(block), 1);
  if ((isList(holder) || isQuote(holder)) && holder.children.length === 0) remove([holder]);
}

export function copies(blocks: readonly Block[]): readonly Block[] {
  return blocks.map((block) => toBlock(toNode(block)));
}

/** A list like `like` that holds `items`. */
export function listOf(like: Block, items: readonly Block[]): Block {
  const list: Block = { node: like.node, parent: null, children: [...items] };
  for (const item of items) item.parent = list;
  return list;
}
