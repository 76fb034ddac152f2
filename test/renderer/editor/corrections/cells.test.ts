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

function apart(id: string, before: (host: Peer) => unknown = () => {}) {
  const host = new Peer(startWith([]), 1);
  const cells = table(['a1', 'b1', 'c1'], ['a2', 'b2', 'c2'], ['a3', 'b3', 'c3']);
  writeRichText(host.text, doc(para('Above'), cells, para('Below')));
  before(host);
  const guest = new Peer(host.saved, 2).offline();
  guest.after('b2').type(' more');
  const wanted = guest.outline;
  TABLE_ACTS.find((act) => act.id === id)?.run(host.after('b2').editor);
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
    const keeping = apart(id);
    expect(keeping.choose(0)).toEqual(keeping.wanted);
    const deleting = apart(id);
    expect(deleting.choose(1)).toEqual(deleting.deleted);
  },
);

test('words that were deleted earlier stay deleted', () => {
  const { choose, wanted } = apart('delete-row', (host) =>
    host.select('a2').press('Backspace').after('Below').type(' is a line that goes on for a while'),
  );
  expect(choose(0)).toEqual(wanted);
});

test('Undo takes the whole choice back', () => {
  const { host, choose } = apart('delete-row');
  const disputed = host.outline;
  choose(0);
  host.editor.commands.undo();
  expect(host.outline).toEqual(disputed);
});
