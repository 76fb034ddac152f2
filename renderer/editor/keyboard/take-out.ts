// Takes one line out of the list it stands in: what is before it stays a list, what hangs below it or follows comes after. Out
// of a nested list it stays below the item that the list is part of, so that nothing of the outline moves.

import { Fragment, type Node, type ResolvedPos } from '@tiptap/pm/model';

export interface TakenOut {
  /** The list, which `before`, the line and `after` replace. */
  readonly from: number;
  readonly to: number;
  readonly before: readonly Node[];
  readonly after: readonly Node[];
}

/** For the textblock of `$pos`; `null` when it is no bullet: then it can be anything where it stands. */
export function takeOut($pos: ResolvedPos): TakenOut | null {
  const depth = $pos.depth - 2;
  if (depth < 1 || !isList($pos.node(depth)) || $pos.index(depth + 1) > 0) return null;
  const list = $pos.node(depth);
  const index = $pos.index(depth);
  const above = list.children.slice(0, index);
  return {
    from: $pos.before(depth),
    to: $pos.after(depth),
    before: above.length > 0 ? [list.copy(Fragment.from(above))] : [],
    after: follow($pos.node(depth + 1).children.slice(1), list, index),
  };
}

/** What hung below the line, then the items behind it: one list, where both are of one kind. */
function follow(below: readonly Node[], list: Node, index: number): readonly Node[] {
  const items = list.children.slice(index + 1);
  const last = below.at(-1);
  if (items.length === 0) return below;
  if (last?.type === list.type)
    return [...below.slice(0, -1), last.copy(last.content.append(Fragment.from(items)))];
  return [...below, list.copy(Fragment.from(items))];
}

export function isList(node: Node): boolean {
  return node.type.name === 'bulletList' || node.type.name === 'orderedList';
}
