// @vitest-environment happy-dom
// The editor's undo leaves a line alone once the restore of a saved version has rewritten it.
import { expect, test } from 'vitest';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { restoreVersion } from '../../../../shared/doc/restore-version.ts';
import { createUndoManager } from '../../../../shared/doc/undo.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';

function expectRestoreToStay(peer, start) {
  createUndoManager(peer.doc);
  const version = new Peer(start, 9);
  restoreVersion(peer.doc, version.doc, () => 'new');
  do expect(peer.marked).toEqual(version.outline);
  while (peer.editor.commands.undo());
  expect(peer.marked).toEqual(version.outline);
}

test('an erased typo does not come back into the restored words', () => {
  const start = startWith(['Pay 4000 now']);
  const peer = new Peer(start, 1);
  asOneStep(peer.editor.state, () => peer.after('4000').type(' abc'));
  asOneStep(peer.editor.state, () => peer.press('Backspace'));
  expectRestoreToStay(peer, start);
});

test.each([
  [1, 2],
  [2, 1],
])('a line from schema 1 that clients %i and %i first edited apart stays restored', (...clients) => {
  const start = startWith(['Pay 4000 now'], 1);
  const [a, b] = clients.map((client) => new Peer(start, client).offline());
  a.select('Pay').type('Spend');
  b.select('now').type('later');
  sync(a, b);
  expectRestoreToStay(a, start);
});
