// A rich text as a flat list of lines. Each line's fields say where it stands in the tree; build-tree.ts is the inverse.

import { MAX_RICH_DEPTH, nodeRule, RICH_NODES } from './rich-text-check.ts';

/** A line's node attributes and the fields in `LAYOUT_FIELDS`. A field with its default value is left out. */
export type Fields = Readonly<Record<string, unknown>>;

/** Columns are sorted by their key. Cells of a header row end in `true`. */
export type Cell = readonly [table: string, row: string, column: number, header?: true];
export type Container = 'item' | 'quote' | Cell;

/**
 * `type`: the node's name (default: paragraph). `in`: the containers around the line, outermost first. `list`: the line
 * starts a list item. `start`: a numbered list's first number. `continues`: its numbers go on from the numbered list above,
 * however long that becomes. `apart`: the level at which a container begins although one of its kind ends just above. `of`:
 * the action that a progress note belongs to.
 */
export const LAYOUT_FIELDS: readonly string[] = ['type', 'in', 'list', 'start', 'continues', 'apart', 'of'];

/** Values of `list`. Later items follow the list above them, so that bullets added to a list being numbered get numbers. */
export const LIST_STYLES = {
  bulletList: { first: 'B', later: 'b' },
  orderedList: { first: 'N', later: 'n' },
} as const;

const CONTAINERS = [
  'doc',
  'bulletList',
  'orderedList',
  'listItem',
  'blockquote',
  'table',
  'tableRow',
  'tableCell',
];

/** The nodes that are one line. */
export const LINE_TYPES: ReadonlySet<unknown> = new Set(
  Object.entries(RICH_NODES).flatMap(([name, { group }]) =>
    group === 'inline' || CONTAINERS.includes(name) ? [] : name,
  ),
);

export function typeOf(fields: Fields): string {
  return LINE_TYPES.has(fields.type) ? String(fields.type) : 'paragraph';
}

/** An image or a rule: a line that holds no text. */
export function isLeaf(fields: Fields): boolean {
  return nodeRule(typeOf(fields))?.content === '';
}

/** The id of an action, decision or remark. A line that was one keeps the field, without meaning. */
export function lineId(fields: Fields): string | null {
  const rule = nodeRule(typeOf(fields))?.attrs.id;
  return rule ? (rule.check(fields.id) ? String(fields.id) : '') : null;
}

export function containersOf(fields: Fields): readonly Container[] {
  return Array.isArray(fields.in) ? fields.in.slice(0, MAX_RICH_DEPTH).filter(isContainer) : [];
}

export function isContainer(value: unknown): value is Container {
  if (!Array.isArray(value)) return value === 'item' || value === 'quote';
  return typeof value[0] === 'string' && typeof value[1] === 'string' && Number.isFinite(value[2]);
}

/** Structural equality of field values; `null` and `undefined` both mean "not set". Peers can send big integers. */
export function sameValue(a: unknown, b: unknown): boolean {
  if ((a ?? null) === (b ?? null)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return false;
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => key in b && sameValue((a as Fields)[key], (b as Fields)[key]))
  );
}

/** How to walk one representation of the tree: plain data or the editor's nodes. */
export interface TreeReader<N> {
  type(node: N): string;
  attrs(node: N): Fields;
  children(node: N): readonly N[];
  /** A lasting name for a table or row. Without it they are numbered. */
  key?(node: N): string;
}

export interface FlatLine<N> {
  /** The node that holds the line's text. */
  readonly node: N;
  readonly fields: Fields;
}

export function flatten<N>(blocks: readonly N[], tree: TreeReader<N>): FlatLine<N>[] {
  const lines: FlatLine<N>[] = [];
  let count = 0;
  let apart: number | null = null;
  const keyOf = (node: N): string => tree.key?.(node) ?? String(count++);

  const addLine = (node: N, around: readonly Container[], extra: Fields = {}, holder: N = node): void => {
    const type = tree.type(node);
    const fields: Record<string, unknown> = { ...extra };
    if (type !== 'paragraph') fields.type = type;
    if (around.length > 0) fields.in = around;
    if (apart !== null) fields.apart = apart;
    apart = null;
    for (const [name, { fallback, check }] of Object.entries(nodeRule(type)?.attrs ?? {})) {
      const value = tree.attrs(node)[name];
      if (check(value) && !sameValue(value, fallback)) fields[name] = value;
    }
    lines.push({ node: holder, fields });
  };

  const addList = (list: N, head: Fields, later: string, around: readonly Container[]): void => {
    for (const [i, item] of tree.children(list).entries()) {
      const [first, ...rest] = tree.children(item);
      if (first) addLine(first, around, i > 0 ? { list: later } : head);
      if (rest.length > 0) addBlocks(rest, [...around, 'item']);
    }
  };

  const addTable = (table: N, around: readonly Container[]): void => {
    const key = keyOf(table);
    for (const [i, row] of tree.children(table).entries()) {
      const rowKey = keyOf(row);
      const isHeader = i === 0 && tree.attrs(table).header === true;
      for (const [column, cell] of tree.children(row).entries())
        addBlocks(tree.children(cell), [
          ...around,
          isHeader ? [key, rowKey, column, true] : [key, rowKey, column],
        ]);
    }
  };

  const addBlocks = (nodes: readonly N[], around: readonly Container[]): void => {
    let above = '';
    let nextNumber: number | null = null;
    for (const node of nodes) {
      const type = tree.type(node);
      if (type === above && type !== 'table' && !LINE_TYPES.has(type)) apart = around.length;
      above = type;
      if (type === 'bulletList' || type === 'orderedList') {
        const { first: list, later } = LIST_STYLES[type];
        const { start = 1 } = tree.attrs(node);
        const continues = type === 'orderedList' && start === nextNumber;
        addList(
          node,
          { list, ...(start !== 1 && { start }), ...(continues && { continues }) },
          later,
          around,
        );
        if (type === 'orderedList') nextNumber = Number(start) + tree.children(node).length;
      } else if (type === 'blockquote') addBlocks(tree.children(node), [...around, 'quote']);
      else if (type === 'table') addTable(node, around);
      else if (type === 'actionItem') {
        const [first, ...notes] = tree.children(node);
        addLine(node, around, {}, first);
        for (const note of notes) addLine(note, around, { of: tree.attrs(node).id ?? '' });
      } else addLine(node, around);
    }
  };

  addBlocks(blocks, []);
  return lines;
}
