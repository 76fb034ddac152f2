import { expect, test } from 'vitest';
import type * as Y from 'yjs';
import { addSlot, bringBackItem, removeItem } from '../../../shared/doc/commands/items.ts';
import { readItemFate } from '../../../shared/doc/item-fate.ts';
import { itemText } from '../../../shared/doc/texts.ts';
import { noteWriter } from '../../../shared/doc/writers.ts';
import { createScene, fork, meet, newId, outline, present, type } from './peers.ts';

const ANNA = { user: 'anna', name: 'Anna' };
const BEN = { user: 'ben', name: 'Ben' };

const sign = (doc: Y.Doc, who: typeof ANNA) => noteWriter(doc, doc.clientID, who);

test('a removed item tells who removed it, and anybody brings it back', () => {
  const { doc: anna, item } = createScene();
  const id = item({ title: 'News' });
  const ben = fork(anna);
  sign(anna, ANNA);
  removeItem(anna, id);
  expect(readItemFate(anna, id)?.own).toBe(true);
  meet(anna, ben);
  expect(readItemFate(ben, id)).toEqual({
    item: id,
    title: 'News',
    kind: 'topic',
    removed: true,
    own: false,
    by: 'Anna',
  });
  sign(ben, BEN);
  expect(bringBackItem(ben, id)).toBe(true);
  meet(anna, ben);
  expect(readItemFate(anna, id)).toMatchObject({ removed: false, own: false, by: 'Ben' });
});

test('D21: of an item that is kept, it is told who wrote in it meanwhile', () => {
  const { doc: anna, item } = createScene();
  const id = item({ title: 'News' });
  const ben = fork(anna);
  sign(anna, ANNA);
  sign(ben, BEN);
  removeItem(anna, id);
  type(itemText(ben, id, 'minutes'), 'Lyon wants the map first');
  meet(anna, ben);
  expect(readItemFate(anna, id)).toMatchObject({ removed: false, own: false, by: 'Ben' });
});

test('a round comes back with the slots that went with it, and without one that was gone before', () => {
  const { doc, item } = createScene();
  const round = item({ kind: 'round', title: 'Reports' });
  const south = present(addSlot(doc, newId, round, { title: 'South' }));
  addSlot(doc, newId, round, { title: 'North' });
  const peer = fork(doc);
  removeItem(peer, south);
  meet(doc, peer);
  removeItem(doc, round);
  bringBackItem(doc, round);
  expect(outline(doc)).toEqual(['Morning: Reports (North)']);
  expect(bringBackItem(doc, round)).toBe(false);
});
