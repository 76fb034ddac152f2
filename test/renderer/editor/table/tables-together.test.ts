// Two people in one table at once, each with the binding's own way of writing.

import { getSchema } from '@tiptap/core';
import { EditorState, Selection, TextSelection, type Transaction } from '@tiptap/pm/state';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { toEditorDoc } from '../../../../renderer/editor/binding/render.ts';
import { EditWriter } from '../../../../renderer/editor/binding/writer.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { schemaExtensions } from '../../../../renderer/editor/schema.ts';
import * as change from '../../../../renderer/editor/table/change-table.ts';
import { type CellPlace, cellAt } from '../../../../renderer/editor/table/place.ts';
import { writeRichText } from '../../../../shared/doc/texts.ts';
import { plainText } from '../../../../shared/domain/registers/registers.ts';
import { readRichText } from '../../../../shared/text/crdt/read/read-rich-text.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { checkRichDoc } from '../../../../shared/text/rich-text-check.ts';

const schema = getSchema([...schemaExtensions({ actions: null, openLink: () => {} })]);

type Act = (tr: Transaction, place: CellPlace) => unknown;

/** Does something to the table with the caret in the `n`th cell, as an editor that is bound to the text would. */
function edit(doc: Y.Doc, n: number, act: Act): void {
  const text = doc.getXmlFragment('text');
  const layout = layoutOf(text);
  const content = toEditorDoc(layout, schema);
  const cells: number[] = [];
  content.descendants((node, pos) => {
    if (node.type.name === 'tableCell') cells.push(pos);
  });
  const { tr } = EditorState.create({ doc: content });
  tr.setSelection(Selection.near(content.resolve((cells[n % cells.length] ?? 0) + 1)));
  const place = cellAt(tr.selection.$from);
  if (!place) return;
  act(tr, place);
  tr.doc.check();
  doc.transact(() => new EditWriter(text).write({ layout, doc: content }, tr.doc, [tr]));
  expect(readRichText(text).doc).toEqual(tr.doc.toJSON());
}

const type =
  (word: string): Act =>
  (tr) =>
    tr.insertText(word, TextSelection.near(tr.selection.$from).from);
const ADDING: readonly Act[] = [
  (tr, place) => change.addRow(tr, place, place.row),
  (tr, place) => change.addRow(tr, place, place.row + 1),
  (tr, place) => change.addColumn(tr, place, place.column),
  (tr, place) => change.addColumn(tr, place, place.column + 1),
  (tr) => change.stepCell(tr, 1),
  (tr) => change.stepCell(tr, -1),
];
const REMOVING: readonly Act[] = [change.removeRow, change.removeColumn];

function startTogether(): readonly [Y.Doc, Y.Doc] {
  const [one, other] = [new Y.Doc(), new Y.Doc()];
  const text = one.getXmlFragment('text');
  const table = schema.node('doc', null, [change.newTable(schema, 2, 2), schema.node('paragraph')]);
  writeRichText(text, table.toJSON());
  Y.applyUpdate(other, Y.encodeStateAsUpdate(one));
  return [one, other];
}

function merge(one: Y.Doc, other: Y.Doc): void {
  const [here, there] = [Y.encodeStateAsUpdate(one), Y.encodeStateAsUpdate(other)];
  Y.applyUpdate(one, there);
  Y.applyUpdate(other, here);
}

const acts = (count: number) =>
  fc.array(fc.tuple(fc.nat(1), fc.nat(20), fc.nat(count - 1)), { minLength: 1, maxLength: 6 });

describe('two people in one table', () => {
  test('D65: whatever they add, no word is lost and the table is whole', () => {
    fc.assert(
      fc.property(fc.array(acts(ADDING.length + 1), { minLength: 1, maxLength: 4 }), (rounds) => {
        const docs = startTogether();
        const words: string[] = [];
        for (const round of rounds) {
          for (const [who, cell, what] of round) {
            const word = `word${words.length}.`;
            const act = ADDING[what];
            if (!act) words.push(word);
            edit(docs[who] ?? docs[0], cell, act ?? type(word));
          }
          merge(...docs);
        }
        const [one, other] = docs.map((doc) => readRichText(doc.getXmlFragment('text')));
        expect(one).toEqual(other);
        expect(one?.unknown).toEqual([]);
        expect(checkRichDoc(one?.doc)).toEqual({ ok: true, value: one?.doc });
        const [table] = one?.doc.content ?? [];
        const widths = table?.type === 'table' ? table.content.map((row) => row.content.length) : [];
        expect(new Set(widths).size).toBe(1);
        // Two answers in one cell are a conflict, which offers both.
        const offered = findFindings(docs[0].getXmlFragment('text')).flatMap(({ versions }) =>
          versions.map(({ parts }) => parts.join('')),
        );
        for (const word of words) expect([plainText(one?.doc ?? []), ...offered].join('\n')).toContain(word);
      }),
      { numRuns: 60 },
    );
  });

  test('D64: whatever they take away, what is left can be written in', () => {
    fc.assert(
      fc.property(fc.array(acts(ADDING.length + 2), { minLength: 1, maxLength: 4 }), (rounds) => {
        const docs = startTogether();
        for (const round of rounds) {
          for (const [who, cell, what] of round)
            edit(docs[who] ?? docs[0], cell, [...REMOVING, ...ADDING][what] ?? type('x'));
          merge(...docs);
        }
        const [one, other] = docs.map((doc) => readRichText(doc.getXmlFragment('text')));
        expect(one).toEqual(other);
        expect(checkRichDoc(one?.doc)).toEqual({ ok: true, value: one?.doc });
      }),
      { numRuns: 60 },
    );
  });
});
