// @vitest-environment happy-dom
// Undo among typing and the restore of a saved version, which are on different stacks.
import { expect, test } from 'vitest';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { openUndo } from '../../../../renderer/session/meeting/undo.ts';
import { restoreVersion } from '../../../../shared/doc/restore-version.ts';
import { createUndoManager } from '../../../../shared/doc/undo.ts';
import { Peer, type Start, startWith, sync } from '../merge/peer.ts';

function expectRestoreToStay(peer: Peer, start: Start) {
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
])('a line from schema 1 that clients %i and %i first edited apart stays restored', (first, second) => {
  const start = startWith(['Pay 4000 now'], 1);
  const [a, b] = [new Peer(start, first).offline(), new Peer(start, second).offline()];
  a.select('Pay').type('Spend');
  b.select('now').type('later');
  sync(a, b);
  expectRestoreToStay(a, start);
});

test('the keys take typing and a restore back in their order, and bring them again', async () => {
  const peer = new Peer(startWith(['First']), 1);
  const undo = openUndo(peer.doc, () => false);
  const press = (way: 'undo' | 'redo') => (undo.isNewest(way) ? undo[way]() : peer.editor.commands[way]());
  const seen = [peer.marked];
  const step = async (act: () => unknown) => {
    asOneStep(peer.editor.state, act);
    seen.push(peer.marked);
    await Promise.resolve();
  };
  await step(() => peer.after('First').type(' kept'));
  await step(() => peer.press('Enter').type('Second'));
  const version = new Peer(peer.saved, 9).doc;
  await step(() => peer.type(' later').press('Enter').type('Third'));
  await step(() => restoreVersion(peer.doc, version, () => 'new'));
  await step(() => peer.after('Second').type(' fresh'));

  const visit = (way: 'undo' | 'redo') => {
    const states = [peer.marked];
    while (press(way)) states.push(peer.marked);
    return states.filter((state) => seen.some((one) => `${one}` === `${state}`));
  };
  for (let round = 0; round < 2; round += 1) {
    expect(visit('undo')).toEqual(seen.toReversed());
    expect(visit('redo')).toEqual(seen);
  }
});
