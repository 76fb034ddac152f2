// A layout together with the editor document that shows it, and places in both.

import type { Node } from '@tiptap/pm/model';
import type { Layout } from '../../../shared/text/crdt/model.ts';
import type { Place } from '../../../shared/text/crdt/positions.ts';

export interface Shown {
  readonly layout: Layout;
  readonly doc: Node;
}

/** The stretch of a line's node that is still being composed, and so is not in the layout. */
export const unconfirmedIn = new WeakMap<Node, { readonly offset: number; readonly size: number }>();

/** A line's node and the position before it; `null` while the editor is behind the layout. */
export function findLine({ layout, doc }: Shown, line: number): { node: Node; pos: number } | null {
  let [node, pos] = [doc, -1];
  for (const index of layout.paths[line] ?? []) {
    if (index >= node.childCount) return null;
    pos += 1;
    for (let i = 0; i < index; i += 1) pos += node.child(i).nodeSize;
    node = node.child(index);
  }
  return pos < 0 ? null : { node, pos };
}

export function toPosition(shown: Shown, { line, offset }: Place): number | null {
  const found = findLine(shown, line);
  if (!found || found.node.isLeaf) return found?.pos ?? null;
  const extra = unconfirmedIn.get(found.node);
  const skipped = extra && offset > extra.offset ? extra.size : 0;
  return found.pos + 1 + Math.min(offset + skipped, found.node.content.size);
}

/** Between blocks, the start of the next line, or the end of the last. */
export function toPlace({ layout, doc }: Shown, pos: number): Place | null {
  const $pos = doc.resolve(pos);
  let node: Layout['tree'] | undefined = layout.tree;
  for (let depth = 0; depth < $pos.depth; depth += 1) node = node?.children[$pos.index(depth)];
  const extra = unconfirmedIn.get($pos.parent);
  const skipped = extra ? Math.max(0, Math.min($pos.parentOffset - extra.offset, extra.size)) : 0;
  if (node?.line) return { line: node.line.index, offset: $pos.parentOffset - skipped };
  const edge = $pos.nodeAfter ? 0 : -1;
  node = node?.children[$pos.index() + edge];
  while (node && !node.line) node = node.children.at(edge);
  if (!node?.line) return null;
  const line = node.line.index;
  return { line, offset: edge === 0 ? 0 : (findLine({ layout, doc }, line)?.node.content.size ?? 0) };
}
