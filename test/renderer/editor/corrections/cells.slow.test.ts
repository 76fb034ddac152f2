// @vitest-environment happy-dom
// A cell is edited while somebody else deletes its row, its column or its table.

import { expect, test } from 'vitest';
import { syncKey } from '../../../../renderer/editor/binding/sync-state.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { TABLE_ACTS } from '../../../../renderer/editor/table/tables.ts';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { writeRichText } from '../../../../shared/doc/texts.ts';
import { doc, para, table } from '../../../shared/publish/sample-record.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';

const CELLS = table(['a1', 'b1', 'c1'], ['a2', 'b2', 'c2'], ['a3', 'b3', 'c3']);
const deleting = (id: string) => (host: Peer) =>
  TABLE_ACTS.find((act) => act.id === id)?.run(host.after('b2').editor);

function apart(
  remove: (host: Peer) => unknown,
  { before = (_: Peer): unknown => null, lines = [para('Above'), CELLS, para('Below')] } = {},
) {
  const host = new Peer(startWith([]), 1);
  writeRichText(host.text, doc(...lines));
  before(host);
  const guest = new Peer(host.saved, 2).offline();
  guest.after('b2').type(' more');
  const wanted = guest.outline;
  remove(host);
  const deleted = host.outline;
  sync(host, guest);
  const choose = (index: number) => {
    const choice = findFindings(host.text)[0]?.versions[index]?.choice;
    asOneStep(host.editor.state, () => host.doc.transact(() => choice?.apply(), syncKey));
    sync(host, guest);
    expect([guest.outline, findFindings(guest.text)]).toEqual([host.outline, []]);
    return host.outline;
  };
  return { host, wanted, deleted, choose };
}

test.each(['delete-row', 'delete-column', 'delete-table'])(
  '%s: either version is as its writer had it',
  (id) => {
    const keeping = apart(deleting(id));
    expect(keeping.choose(0)).toEqual(keeping.wanted);
    const other = apart(deleting(id));
    expect(other.choose(1)).toEqual(other.deleted);
  },
);

test('words that were deleted earlier stay deleted', () => {
  const { choose, wanted } = apart(deleting('delete-row'), {
    before: (host) =>
      host.select('a2').press('Backspace').after('Below').type(' is a line that goes on for a while'),
  });
  expect(choose(0)).toEqual(wanted);
});

test('words copied in one cell are pasted as words', () => {
  const host = new Peer(startWith([]), 1);
  writeRichText(host.text, doc(CELLS));
  host.select('a1').clip('copy').after('b3').clip('paste');
  expect(host.outline).toEqual(['|a1|b1|c1|', '|a2|b2|c2|', '|a3|b3a1|c3|']);
});

test('Undo takes the whole choice back', () => {
  const { host, choose } = apart(deleting('delete-row'));
  const disputed = host.outline;
  choose(0);
  host.editor.commands.undo();
  expect(host.outline).toEqual(disputed);
});

test.each([
  ['the command', deleting('delete-table')],
  ['Select all', (host: Peer) => host.editor.chain().selectAll().deleteSelection().run()],
])('a table that is all of the text is kept whole after %s', (_, remove) => {
  const { choose, wanted } = apart(remove, { lines: [CELLS] });
  expect(choose(0).filter(Boolean)).toEqual(wanted);
});

test('a table that went with the words around it is kept whole', () => {
  const { choose, wanted } = apart((host) => {
    const from = host.after('Above').editor.state.selection.from;
    host.editor.commands.deleteRange({ from, to: host.after('Below').editor.state.selection.from });
  });
  expect(choose(0)).toEqual(wanted.slice(0, -1));
});
