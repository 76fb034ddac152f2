// Where lines go when they are moved with all that is nested below them, and what becomes of the lists around them.

import {
  type Block,
  beside,
  childrenOf,
  copies,
  edgeOf,
  holderOf,
  insertBeside,
  isItem,
  isList,
  isQuote,
  listOf,
  remove,
  type Side,
} from './tree.ts';

/** Lines beside each other, in their order: items of one list, or other blocks. At least one. */
export type Branch = readonly Block[];

/** Beside a line, or (`within`) as the first or last of what is nested below an item. */
export interface Place {
  readonly anchor: Block;
  readonly side: Side;
  readonly within?: boolean;
}

/** One line up or down, the way one reads; `null` at the end of the text. Items stay as deep as they are where they can. */
export function nextPlace(branch: Branch, side: Side): Place | null {
  const edge = branch.at(side < 0 ? 0 : -1);
  if (!edge) return null;
  const next = blockBeside(edge, side);
  if (!isItem(edge)) {
    if (!next) return leaveHolder(edge, side);
    return { anchor: (isList(next) && edgeOf(next, side < 0 ? 1 : -1)) || next, side };
  }
  if (next) return { anchor: next, side };
  const list = holderOf(edge);
  const above = holderOf(list);
  const block = blockBeside(list, side);
  if (isItem(above) && !block) {
    const uncle = beside(above, side);
    return uncle ? { anchor: uncle, side: side < 0 ? 1 : -1, within: true } : { anchor: above, side };
  }
  const item = isList(block) ? edgeOf(block, side < 0 ? 1 : -1) : null;
  return item ? { anchor: item, side: side < 0 ? 1 : -1 } : block && { anchor: block, side };
}

/** The first line of an item is the item's own, and nothing goes before it. */
function blockBeside(block: Block, side: Side): Block | null {
  const next = beside(block, side);
  return next && isItem(holderOf(next)) && !beside(next, -1) ? null : next;
}

function leaveHolder(line: Block, side: Side): Place | null {
  const holder = holderOf(line);
  return isQuote(holder) || isItem(holder) ? { anchor: holder, side } : null;
}

/** Puts a branch there, and gives it back as it stands now. */
export function putBranch(branch: Branch, place: Place): Branch {
  const { anchor, side } = place;
  const [first] = branch;
  const last = branch.at(-1);
  if (!first || !last || branch.includes(anchor)) return branch;
  if (!place.within) {
    const isThere = beside(side < 0 ? last : first, side < 0 ? 1 : -1) === anchor;
    if (isThere) return branch;
    if (beside(side < 0 ? first : last, side) === anchor) return carry(branch, anchor, side);
  }
  if (isItem(first)) return place.within ? nest(branch, anchor, side) : putItems(branch, anchor, side);
  return isItem(anchor) ? putIntoList(branch, anchor, side) : carry(branch, anchor, side);
}

/** Writes the branch where `insert` puts it, and deletes it where it was. */
function carryTo(branch: Branch, insert: (carried: Branch) => void): Branch {
  const carried = copies(branch);
  insert(carried);
  remove(branch);
  return carried;
}

function carry(branch: Branch, anchor: Block, side: Side): Branch {
  return carryTo(branch, (carried) => insertBeside(anchor, side, carried));
}

/** As the first or last of what is nested below `parent`. */
function nest(branch: Branch, parent: Block, side: Side): Branch {
  const nested = childrenOf(parent).filter(isList);
  const list = nested.at(side < 0 ? 0 : -1);
  const end = list && edgeOf(list, side);
  if (end) return carry(branch, end, side);
  return carryTo(branch, (carried) =>
    insertBeside(edgeOf(parent, 1) as Block, 1, [listOf(listAround(branch), carried)]),
  );
}

function putItems(branch: Branch, anchor: Block, side: Side): Branch {
  if (isItem(anchor)) return carry(branch, anchor, side);
  const list = listAround(branch);
  const far = beside(anchor, side);
  const end = isList(far) && far !== list ? edgeOf(far, side < 0 ? 1 : -1) : null;
  if (end) return carry(branch, end, side < 0 ? 1 : -1);
  // All of a list that stands beside the line: both change places.
  if (childrenOf(list).length === branch.length && beside(list, side) === anchor) {
    const [moved] = carry([list], anchor, side);
    return moved ? childrenOf(moved) : branch;
  }
  return carryTo(branch, (carried) => insertBeside(anchor, side, [listOf(list, carried)]));
}

/** Lines that are no items go between those of a list: one side of it becomes a list of its own, or joins the next one. */
function putIntoList(branch: Branch, item: Block, side: Side): Branch {
  const list = holderOf(item);
  const isAbove = beside(list, -1) === branch.at(-1);
  const isBelow = beside(list, 1) === branch[0];
  const placed = isAbove || isBelow ? branch : carry(branch, list, 1);
  const items = childrenOf(list);
  const cut = items.indexOf(item) + (side < 0 ? 0 : 1);
  if (isAbove) passItems(items.slice(0, cut), placed[0], -1);
  else passItems(items.slice(cut), placed.at(-1), 1);
  return placed;
}

/** Carries the first or last items of a list to the other side of the line that stands beside it. */
function passItems(items: Branch, line: Block | undefined, side: Side): void {
  const [first] = items;
  if (!first || !line) return;
  const list = holderOf(first);
  const far = beside(line, side);
  const end = far?.node.type === list.node.type ? edgeOf(far, side < 0 ? 1 : -1) : null;
  if (end) carry(items, end, side < 0 ? 1 : -1);
  else carryTo(items, (carried) => insertBeside(line, side, [listOf(list, carried)]));
}

function listAround([first]: Branch): Block {
  return holderOf(first as Block);
}
