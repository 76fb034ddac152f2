// Where Up and Down lead at the edge of a cell or a table.

import { GapCursor } from '@tiptap/pm/gapcursor';
import { Selection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { type CellPlace, cellAt, cellPos, rowPos } from './place.ts';

/** The nearest line in the cell above (-1) or below (1), or outside of the table; `null` where no cell's edge is crossed. */
export function overCell(view: EditorView, way: -1 | 1, left: number): Selection | null {
  const { doc, selection } = view.state;
  const { $head } = selection;
  if (!$head.parent.isTextblock) return null;
  const next = Selection.findFrom(doc.resolve(way < 0 ? $head.before() : $head.after()), way);
  const [from, to] = [cellAt($head), next && cellAt(next.$from)];
  if (from?.pos === to?.pos && from?.row === to?.row && from?.column === to?.column) return null;
  const enter = (place: CellPlace, row: number, column: number) => {
    const last = place.table.child(row).childCount - 1;
    const edge = cellPos(place, row, Math.min(column, last) + Number(way < 0));
    return Selection.findFrom(doc.resolve(edge), way);
  };
  if (!from) return to && enter(to, to.row, columnAt(view, to, left));
  if (from.table.maybeChild(from.row + way)) return enter(from, from.row + way, from.column);
  const $edge = doc.resolve(way < 0 ? from.pos : from.pos + from.table.nodeSize);
  const outside = Selection.findFrom($edge, way);
  // With no line on that side, typing at the gap makes one.
  return outside && !cellAt(outside.$from) ? outside : new GapCursor($edge);
}

/** The column nearest to a place on screen. */
function columnAt(view: EditorView, place: CellPlace, left: number): number {
  const row = view.nodeDOM(rowPos(place, place.row));
  const distances = [...(row instanceof Element ? row.children : [])].map((cell) => {
    const box = cell.getBoundingClientRect();
    return Math.max(box.left - left, left - box.right);
  });
  return Math.max(0, distances.indexOf(Math.min(...distances)));
}
