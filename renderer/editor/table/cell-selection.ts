// A selection from one cell to another is the rectangle between them. It stays a selection of text with the same ends, which
// the browser, the binding and the carets of others understand; those of prosemirror-tables need rows of equal length.

import { Fragment, type Node, Slice } from '@tiptap/pm/model';
import { Plugin, SelectionRange, TextSelection } from '@tiptap/pm/state';
import { Decoration, DecorationSet } from '@tiptap/pm/view';
import styles from '../editor.module.css';
import { type CellPlace, cellAt, cellPos } from './place.ts';

export class CellSelection extends TextSelection {
  /** Only the selected cells. */
  private readonly table: Node;

  constructor({ $anchor, $head }: TextSelection, start: CellPlace, end: CellPlace) {
    super($anchor, $head);
    const [left, right] = [Math.min(start.column, end.column), Math.max(start.column, end.column)];
    const rows = start.table.children
      .slice(start.row, end.row + 1)
      .map((row) => row.copy(Fragment.from(row.children.slice(left, right + 1))));
    const header = start.table.attrs.header && start.row === 0;
    this.table = start.table.type.create({ header }, rows);
    const edge = (row: number, column: number, inset: number) =>
      $head.doc.resolve(cellPos(start, start.row + row, left + column) + inset);
    this.ranges = rows.flatMap((row, i) =>
      row.children.map((_, j) => new SelectionRange(edge(i, j, 1), edge(i, j + 1, -1))),
    );
  }

  override get $from() {
    return this.$anchor.min(this.$head);
  }

  override get $to() {
    return this.$anchor.max(this.$head);
  }

  override content(): Slice {
    return new Slice(Fragment.from(this.table), 0, 0);
  }
}

export function cellSelections(): Plugin {
  return new Plugin({
    appendTransaction: (_edits, _before, state) => {
      const { selection } = state;
      if (!(selection instanceof TextSelection) || selection instanceof CellSelection) return null;
      const [start, end] = [cellAt(selection.$from), cellAt(selection.$to)];
      if (!start || start.pos !== end?.pos || (start.row === end.row && start.column === end.column))
        return null;
      return state.tr.setSelection(new CellSelection(selection, start, end));
    },
    props: {
      decorations: ({ doc, selection }) => {
        if (!(selection instanceof CellSelection)) return null;
        const shown = { class: styles.selectedCell ?? '' };
        const cells = selection.ranges.map(({ $from }) =>
          Decoration.node($from.before(), $from.after(), shown),
        );
        const at = cellAt(selection.$from);
        if (at)
          cells.push(
            Decoration.node(at.pos, at.pos + at.table.nodeSize, { class: styles.withSelectedCells ?? '' }),
          );
        return DecorationSet.create(doc, cells);
      },
    },
  });
}
