import { expect, onTestFinished, test, vi } from 'vitest';
import { slotsOfLists } from '../../../../renderer/session/meeting/agenda/round-slots.ts';
import { keepLinesApart } from '../../../../renderer/session/meeting/text/part-lines.ts';
import { makeRound } from '../../../../shared/doc/commands/make-round.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { plainText } from '../../../../shared/domain/registers/registers.ts';
import { readRichText } from '../../../../shared/text/crdt/read/read-rich-text.ts';
import type { RichBlock, RichDoc } from '../../../../shared/text/rich-text.ts';
import { createScene, fork, itemOf, meet, present } from '../../../shared/doc/peers.ts';

const bullet = (text: string, ...under: RichBlock[]): RichBlock => ({
  type: 'bulletList',
  content: [
    { type: 'listItem', content: [{ type: 'paragraph', content: [{ type: 'text', text }] }, ...under] },
  ],
});
const loans = (note: string): RichDoc => ({ type: 'doc', content: [bullet('Loans', bullet(note))] });

test.each([
  ['an editor', true, 'Fines are down by half'],
  ['a viewer', false, 'Fines are down'],
])('what is typed in a list that became a round, seen by %s after a pause', (_, mayEdit, expected) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { doc, item } = createScene();
  const id = item({ title: 'Teams' });
  writeRichText(present(itemText(doc, id, 'minutes')), loans('Fines are down'));
  const peer = fork(doc);
  onTestFinished(keepLinesApart(doc, () => mayEdit));
  makeRound(doc, id, slotsOfLists(doc, id, []));
  const slot = present(itemText(doc, present(itemOf(doc, id).slots[0]).id, 'minutes'));
  vi.advanceTimersByTime(2_000);
  writeRichText(present(itemText(peer, id, 'minutes')), loans('Fines are down by half'));
  meet(doc, peer);
  vi.advanceTimersByTime(2_000);
  expect(plainText(readRichText(slot).doc).trim()).toBe('Fines are down');
  vi.advanceTimersByTime(2_000);
  expect(plainText(readRichText(slot).doc).trim()).toBe(expected);
});

test('two copies of a line become one at once, before anybody could delete one as a duplicate', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { doc, item } = createScene();
  const id = item({ title: 'Teams' });
  writeRichText(present(itemText(doc, id, 'minutes')), loans('Fines are down'));
  const peer = fork(doc);
  writeRichText(present(itemText(peer, id, 'minutes')), loans('Fines are down by half'));
  onTestFinished(keepLinesApart(doc, () => true));
  for (const each of [doc, peer]) makeRound(each, id, slotsOfLists(each, id, []));
  vi.advanceTimersByTime(10_000);
  meet(doc, peer);
  vi.advanceTimersByTime(100);
  const slot = present(itemText(doc, present(itemOf(doc, id).slots[0]).id, 'minutes'));
  expect(plainText(readRichText(slot).doc).trim()).toBe('Fines are down by half');
});
