// A table that is pasted into a table replaces its cells from where the caret is, as in a spreadsheet. A cell with an
// action item or another tracked line keeps it, above what comes.

import type { Node, Slice } from '@tiptap/pm/model';
import { TextSelection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { complete } from '../paste/into-list.ts';
import { addColumn } from './change-table.ts';
import { cellAt, cellPos, widthOf } from './place.ts';

export function pasteCells(view: EditorView, { content }: Slice): boolean {
  const pasted = content.firstChild;
  const { tr } = view.state;
  const place = cellAt(tr.selection.$from);
  if (!place || pasted?.type.name !== 'table' || content.childCount > 1) return false;
  // Words that were copied in a cell come with the table around them.
  if (pasted.childCount === 1 && widthOf(pasted) === 1) return false;
  const { pos, row, column } = place;
  const tableNow = (): Node => tr.doc.nodeAt(pos) ?? place.table;
  while (widthOf(tableNow()) < column + widthOf(pasted))
    addColumn(tr, { ...place, table: tableNow() }, widthOf(tableNow()));
  const overwritten = place.table.childCount - row;
  // New rows arrive filled, in one step: a step for each cell would take quadratic time.
  const width = widthOf(tableNow());
  const { schema } = pasted.type;
  const blank = () => schema.node('tableCell', null, schema.node('paragraph'));
  const added = pasted.children.slice(overwritten).map((line) =>
    line.type.create(
      null,
      Array.from({ length: width }, (_, at) => complete(line.maybeChild(at - column) ?? blank())),
    ),
  );
  tr.insert(pos + tableNow().nodeSize - 1, added);
  for (const [i, line] of pasted.children.slice(0, overwritten).entries()) {
    for (const [j, cell] of line.children.entries()) {
      const at = cellPos({ table: tableNow(), pos }, row + i, column + j);
      const target = tr.doc.nodeAt(at);
      if (target?.type.name !== 'tableCell') continue;
      const end = at + target.nodeSize - 1;
      if (!isTracked(target)) tr.replaceWith(at + 1, end, cell.content);
      else if (cell.textContent !== '') tr.insert(end, cell.content);
    }
  }
  const caret = cellPos({ table: tableNow(), pos }, row, column) + 1;
  view.dispatch(tr.setSelection(TextSelection.near(tr.doc.resolve(caret))).scrollIntoView());
  return true;
}

const isTracked = (node: Node): boolean => Boolean(node.attrs.id) || node.children.some(isTracked);
