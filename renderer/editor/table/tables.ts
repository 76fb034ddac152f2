// Tables in the editor: made by `/table` and the toolbar, walked through by Tab, changed by `/` and the toolbar's menu.

import { type Command, type Editor, Extension } from '@tiptap/core';
import { Selection, TextSelection, type Transaction } from '@tiptap/pm/state';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { takeOut } from '../keyboard/take-out.ts';
import { lineAt } from '../line-nodes.ts';
import { linkBare } from '../links/follow-text.ts';
import { acrossCells } from './across-cells.ts';
import { cellSelections } from './cell-selection.ts';
import * as change from './change-table.ts';
import { type CellPlace, cellAt } from './place.ts';

declare module '@tiptap/core' {
  interface Commands<ReturnType> {
    tables: {
      /** Three columns with a header, below the line of the caret, or in its place when it is empty. */
      insertTable: () => ReturnType;
      stepCell: (step: 1 | -1) => ReturnType;
    };
  }
}

export const Tables = Extension.create({
  name: 'tables',
  // Before lists and lines: Tab in a cell goes to the next one.
  priority: 220,
  addCommands: () => ({
    insertTable:
      () =>
      ({ tr, dispatch }) => {
        const { $from } = tr.selection;
        const line = $from.parent;
        // A table in a table is for nobody.
        if (cellAt($from) || !line.isTextblock) return false;
        if (!dispatch) return true;
        const table = change.newTable(tr.doc.type.schema, 3, 3);
        const isEmpty = line.type.name === 'paragraph' && line.content.size === 0;
        // An empty bullet is no place for it: as decisions do, it stands between two lists.
        const out = isEmpty ? takeOut($from) : null;
        const from = out?.from ?? (isEmpty ? $from.before() : $from.after());
        const to = out?.to ?? $from.after();
        tr.replaceWith(from, to, [...(out?.before ?? []), table, ...(out?.after ?? [])]);
        const pos = from + (out?.before ?? []).reduce((size, node) => size + node.nodeSize, 0);
        tr.setSelection(TextSelection.near(tr.doc.resolve(pos + 1))).scrollIntoView();
        return true;
      },
    stepCell:
      (step) =>
      ({ tr, dispatch, state: { schema } }) => {
        const { $head, empty } = tr.selection;
        if (!dispatch || !cellAt($head)) return cellAt($head) !== null;
        if (empty) linkBare(tr, schema.mark('link').type, $head.pos);
        return change.stepCell(tr, step);
      },
  }),
  addKeyboardShortcuts() {
    /** At the start of a bullet Tab is about the bullet, as everywhere, where that can be nested or lifted. */
    const isAtBullet = () => {
      const { $from, empty } = this.editor.state.selection;
      return empty && $from.parentOffset === 0 && $from.depth > 0 && $from.node(-1).type.name === 'listItem';
    };
    return {
      Tab: () =>
        !(isAtBullet() && this.editor.can().sinkListItem('listItem')) && this.editor.commands.stepCell(1),
      'Shift-Tab': () => !isAtBullet() && this.editor.commands.stepCell(-1),
      Backspace: () => this.editor.commands.command(stopAtTable(-1)),
      Delete: () => this.editor.commands.command(stopAtTable(1)),
    };
  },
  addProseMirrorPlugins: () => [acrossCells(), cellSelections()],
});

/** Backspace below a table goes into it, and Delete above it stops. ProseMirror would select it, for the next key to delete. */
const stopAtTable =
  (way: -1 | 1): Command =>
  ({ tr, state }) => {
    const { $from, empty } = tr.selection;
    const isText = empty && $from.parent.isTextblock;
    if (!isText || $from.pos !== (way < 0 ? $from.start() : $from.end())) return false;
    // There Backspace first takes away a bullet, a quotation or the kind of the line.
    if (way < 0 && (lineAt($from) || $from.index(-1) === 0)) return false;
    const near = Selection.findFrom(tr.doc.resolve(way < 0 ? $from.before() : $from.after()), way);
    if (!near || cellAt($from) || !cellAt(near.$from)) return false;
    const isBlank = $from.parent.content.size === 0 && $from.depth === 1;
    if (way < 0 || isBlank) tr.setSelection(near).scrollIntoView();
    if (isBlank && $from.after() < state.doc.content.size) tr.delete($from.before(), $from.after());
    return true;
  };

export interface TableAct {
  readonly id: string;
  readonly label: MessageKey;
  readonly run: (editor: Editor) => void;
}

/** What can be done to the table that the caret is in. */
export const TABLE_ACTS: readonly TableAct[] = [
  act('editor.table.row-below', (tr, place) => change.addRow(tr, place, place.row + 1)),
  act('editor.table.row-above', (tr, place) => change.addRow(tr, place, place.row)),
  act('editor.table.column-right', (tr, place) => change.addColumn(tr, place, place.column + 1)),
  act('editor.table.column-left', (tr, place) => change.addColumn(tr, place, place.column)),
  act('editor.table.header-row', (tr, { pos, table }) =>
    tr.setNodeAttribute(pos, 'header', !table.attrs.header),
  ),
  act('editor.table.delete-row', change.removeRow),
  act('editor.table.delete-column', change.removeColumn),
  act('editor.table.delete-table', change.removeTable),
];

function act(label: MessageKey, make: (tr: Transaction, place: CellPlace) => unknown): TableAct {
  return {
    id: label.replace('editor.table.', ''),
    label,
    run: (editor) => {
      const { tr } = editor.state;
      const place = cellAt(tr.selection.$head);
      if (!place) return;
      make(tr, place);
      editor.view.dispatch(tr.scrollIntoView());
      editor.view.focus();
    },
  };
}
