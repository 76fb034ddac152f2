// @vitest-environment happy-dom
// Action items that two people wrote down at once.
import { expect, test } from 'vitest';
import { editAction } from '../../../shared/doc/commands/actions.ts';
import { combineLines, findDuplicates } from '../../../shared/text/crdt/duplicates.ts';
import { Peer, startWith, sync } from './merge/peer.ts';

test('like lines by one person are no duplicates', () => {
  const peer = new Peer(startWith(['']), 1);
  peer.type('a: Book the room').press('Enter').type('a: Book the big room');
  expect(peer.outline).toEqual(['@ Book the room', '@ Book the big room']);
  expect(findDuplicates(peer.text)).toEqual([]);
});

test('combining keeps the assignees of both', () => {
  const start = startWith(['']);
  const [anna, ben] = [new Peer(start, 1), new Peer(start, 2)];
  editAction(anna.type('a: Book the big room').doc, anna.item, 'id1-1' as never, {
    assignees: ['anna' as never],
  });
  editAction(ben.type('a: Book the room').doc, ben.item, 'id2-1' as never, { assignees: ['ben' as never] });
  sync(anna, ben);
  anna.doc.transact(() => findDuplicates(anna.text).forEach(combineLines));
  expect(anna.content.content[0]).toMatchObject({ attrs: { assignees: ['anna', 'ben'] } });
});
