import { expect, test } from 'vitest';
import type * as Y from 'yjs';
import { removeItem } from '../../../shared/doc/commands/items.ts';
import { hasLine, partLines } from '../../../shared/doc/line-ids.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { linesWithId, setLineAttrs } from '../../../shared/text/crdt/lines.ts';
import { withAction } from './action-doc.ts';
import { createScene, fork, meet, present } from './peers.ts';

const minutes = (doc: Y.Doc, item: ItemId) => present(itemText(doc, item, 'minutes'));
const idsOf = (doc: Y.Doc) => collectRegisters(readRecord(doc)).actions.map(({ action }) => action.attrs.id);

/** As cutting and pasting does: the line is made anew, with its id. */
function move(doc: Y.Doc, from: ItemId, to: ItemId): void {
  minutes(doc, from).delete(0, 1);
  writeRichText(minutes(doc, to), withAction);
}

test('D52: a line that two people move at once is told apart, the same on all peers', () => {
  const { doc, item } = createScene();
  const [home, one, two] = [item(), item(), item()];
  writeRichText(minutes(doc, home), withAction);
  const peer = fork(doc);
  move(doc, home, one);
  move(peer, home, two);
  meet(doc, peer);
  expect(idsOf(doc)).toEqual(['action', 'action']);
  expect([partLines(doc), partLines(peer)]).toEqual([1, 1]);
  expect(idsOf(doc)).toEqual(idsOf(peer));
  expect(new Set(idsOf(doc)).size).toBe(2);
  expect(idsOf(doc)).toContain('action');
  meet(doc, peer);
  expect(partLines(doc)).toBe(0);
});

test('D52: what stands in a removed item takes no id from what is shown', () => {
  const { doc, item } = createScene();
  const [gone, shown] = [item(), item()];
  for (const id of [gone, shown]) writeRichText(minutes(doc, id), withAction);
  removeItem(doc, gone);
  expect(partLines(doc)).toBe(0);
  expect(idsOf(doc)).toEqual(['action']);
  expect([hasLine(doc, 'action'), hasLine(doc, 'other')]).toEqual([true, false]);
});

test('D52: a line that lost its id gets one, the same on all peers', () => {
  const { doc, item } = createScene();
  const id = item();
  writeRichText(minutes(doc, id), withAction);
  for (const line of linesWithId(minutes(doc, id))) setLineAttrs(line, { id: '' });
  const peer = fork(doc);
  expect([partLines(doc), partLines(peer)]).toEqual([1, 1]);
  expect(idsOf(doc)).toEqual(idsOf(peer));
  expect(idsOf(doc)).toEqual([expect.stringMatching(/^line-/)]);
});
