// The projection from flat lines to the tree that editors and exporters see. It gives a valid tree for any list of lines
// with any fields, so no merge ever needs a repair.

import { type Cell, containersOf, type Fields, LIST_STYLES, lineId, typeOf } from './flatten.ts';
import { MAX_RICH_DEPTH, nodeRule } from './rich-text-check.ts';

export interface TreeNode<L> {
  readonly type: string;
  attrs: Fields | undefined;
  children: TreeNode<L>[];
  readonly depth: number;
  /** Set on the node that holds a line's text, and on images and rules. */
  line?: L;
  /** Of a list item: the nesting level that its line asked for, which is deeper than it stands if its parent is gone. */
  level?: number;
}

interface Grid<L> {
  readonly node: TreeNode<L>;
  readonly rows: Map<string, Map<number, TreeNode<L>>>;
}

/** Containers past this depth are ignored, so that every tree passes `checkRichDoc`. */
const MAX_DEPTH = MAX_RICH_DEPTH - 8;
/** Missing cells are filled in up to this many in one text. */
const MAX_FILLED_CELLS = 20_000;

/** `placeholder` makes the empty line shown in an empty text, and in a cell that nobody has written. */
export function buildTree<L extends { readonly fields: Fields }>(
  lines: readonly L[],
  placeholder: (fields: Fields) => L,
): TreeNode<L> {
  const root: TreeNode<L> = { type: 'doc', attrs: undefined, children: [], depth: 0 };
  const grids = new Map<string, Grid<L>>();
  const { blocks, notes } = attachNotes(lines.length > 0 ? lines : [placeholder({})]);
  for (const line of blocks) {
    const { fields } = line;
    const parent = enterContainers(root, fields, grids);
    const type = typeOf(fields);
    if (type === 'actionItem') {
      const action = append(parent, type, fields);
      append(action, 'paragraph').line = line;
      for (const note of notes.get(line) ?? []) append(action, 'progressNote', note.fields).line = note;
    } else if (type === 'progressNote') append(parent, 'paragraph').line = line;
    else
      append(type === 'paragraph' && fields.list ? addItem(parent, fields) : parent, type, fields).line =
        line;
  }
  fillGrids(grids, placeholder);
  return root;
}

/** Every attribute of the node type; one that is missing or unreadable gets its fallback. */
export function attrsOf(type: string, fields: Fields): Fields | undefined {
  const rules = nodeRule(type)?.attrs ?? {};
  let attrs: Record<string, unknown> | undefined;
  for (const name in rules) {
    attrs ??= {};
    attrs[name] = rules[name]?.check(fields[name]) ? fields[name] : rules[name]?.fallback;
  }
  return attrs;
}

function append<L>(parent: TreeNode<L>, type: string, fields: Fields = {}): TreeNode<L> {
  const node: TreeNode<L> = { type, attrs: attrsOf(type, fields), children: [], depth: parent.depth + 1 };
  parent.children.push(node);
  return node;
}

/** A progress note goes to the action that it names, wherever that is now. One that names none goes to an action directly above. */
function attachNotes<L extends { readonly fields: Fields }>(
  lines: readonly L[],
): { blocks: L[]; notes: Map<L, L[]> } {
  const actions = lines.filter(({ fields }) => fields.type === 'actionItem');
  const byId = new Map<unknown, L>(actions.map((line) => [lineId(line.fields), line]));
  const notes = new Map<L, L[]>(actions.map((line) => [line, []]));
  const blocks: L[] = [];
  for (const line of lines) {
    if (notes.has(line)) byId.set(lineId(line.fields), line);
    const { type, of } = line.fields;
    const owner = type === 'progressNote' && (of ? byId.get(of) : blocks.at(-1));
    ((owner && notes.get(owner)) || blocks).push(line);
  }
  return { blocks, notes };
}

function enterContainers<L>(root: TreeNode<L>, fields: Fields, grids: Map<string, Grid<L>>): TreeNode<L> {
  let parent = root;
  const containers = containersOf(fields);
  const tables = containers.map((container) => (typeof container === 'string' ? null : container[0]));
  // A table that has its place already needs none of the containers around it; they would stay empty.
  const first = tables.findLastIndex(
    (table, level) => table !== null && (grids.has(table) || tables.indexOf(table) < level),
  );
  for (const [level, container] of containers.entries()) {
    if (level < first) continue;
    if (parent.depth > MAX_DEPTH) break;
    const above = parent.children.at(-1);
    if (container === 'item') {
      const item = above?.children.at(-1);
      if (item?.level === level) parent = item;
    } else if (container === 'quote')
      parent = above?.type === 'blockquote' && fields.apart !== level ? above : append(parent, 'blockquote');
    else parent = enterCell(parent, container, grids);
  }
  return parent;
}

function addItem<L>(parent: TreeNode<L>, fields: Fields): TreeNode<L> {
  const { bulletList, orderedList } = LIST_STYLES;
  const level = containersOf(fields).length;
  const type =
    fields.list === orderedList.first || fields.list === orderedList.later ? 'orderedList' : 'bulletList';
  const follows = fields.list === bulletList.later || fields.list === orderedList.later;
  const above = parent.children.at(-1);
  const continues =
    above && (follows ? above.type in LIST_STYLES : above.type === type && fields.apart !== level);
  const start = !continues && (follows || fields.continues === true) ? nextNumber(parent) : null;
  const list = continues ? above : append(parent, type, { start: start ?? fields.start });
  const item = append(list, 'listItem');
  item.level = level;
  return item;
}

function nextNumber<L>({ children }: TreeNode<L>): number | null {
  const above = children.findLast(({ type }) => type === 'orderedList');
  return above ? Number(above.attrs?.start) + above.children.length : null;
}

/** A table stands where its first line does, and gathers its other lines from anywhere. */
function enterCell<L>(
  parent: TreeNode<L>,
  [table, row, column, header]: Cell,
  grids: Map<string, Grid<L>>,
): TreeNode<L> {
  const grid: Grid<L> = grids.get(table) ?? { node: append(parent, 'table'), rows: new Map() };
  grids.set(table, grid);
  if (header === true) grid.node.attrs = { header };
  const cells = grid.rows.get(row) ?? new Map<number, TreeNode<L>>();
  grid.rows.set(row, cells);
  const cell = cells.get(column) ?? newCell(grid);
  cells.set(column, cell);
  return cell;
}

function newCell<L>({ node }: Grid<L>): TreeNode<L> {
  return { type: 'tableCell', attrs: undefined, children: [], depth: node.depth + 2 };
}

function fillGrids<L>(grids: ReadonlyMap<string, Grid<L>>, placeholder: (fields: Fields) => L): void {
  let budget = MAX_FILLED_CELLS;
  for (const [table, grid] of grids) {
    const columns = new Set([...grid.rows.values()].flatMap((cells) => [...cells.keys()]));
    for (const [row, cells] of grid.rows) {
      budget -= columns.size - cells.size;
      const keys = [...(budget < 0 ? cells.keys() : columns)].sort((a, b) => a - b);
      append(grid.node, 'tableRow').children = keys.map((column) => {
        const cell = cells.get(column) ?? newCell(grid);
        if (cell.children.length === 0)
          append(cell, 'paragraph').line = placeholder({ in: [[table, row, column]] });
        return cell;
      });
    }
  }
}
