// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { openSuggestions } from '../../../../shared/doc/comments/read-threads.ts';
import { createUndoManager } from '../../../../shared/doc/undo.ts';
import { takeStep } from '../../../../shared/text/crdt/write/undo.ts';
import { present } from '../../../shared/doc/peers.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';
import { accept, comment, suggest, threadOf } from './steps.ts';

const LINE = 'We pay the roofer 4000 in May.';

function suggested(words: string, replacement: string, schema: 1 | 2 = 2) {
  const start = startWith([LINE], schema);
  const [ana, ben, cy] = [new Peer(start, 1), new Peer(start, 2), new Peer(start, 3)];
  const id = suggest(cy.select(words), replacement);
  sync(ana, ben, cy);
  return { ana, ben, cy, id };
}

function undoable({ doc }: Peer) {
  const manager = createUndoManager(doc);
  return (way: 'undo' | 'redo' = 'undo') => takeStep(manager, way, present(manager[`${way}Stack`].at(-1)));
}

test.each([
  ['4000', '40000'],
  ['00', '50'],
  ['the roofer 4000', 'a builder from Leeds 5,500 euros'],
  ['the roofer', 'the new roofer'],
  ['4000', '4000 euros and no more'],
  ['May.', 'May. Ben signs. Ana pays.'],
  ['We', 'If it rains, We'],
  ['.', '!'],
  ['May.', 'May, 🙂.'],
  [' in May', ''],
  [LINE, 'Nothing was agreed.'],
])('D163: "%s" to "%s", accepted by three people apart, applies once', (words, replacement) => {
  for (const schema of [1, 2] as const) {
    const { ana, ben, cy, id } = suggested(words, replacement, schema);
    expect([ana, ben, cy].map((peer) => accept(peer, id))).toEqual(['accepted', 'accepted', 'accepted']);
    sync(ana, ben, cy);
    expect(ana.marked).toEqual([LINE.replace(words, replacement)]);
    expect(ben.offered).toEqual([]);
    expect(openSuggestions(cy.doc)).toEqual([]);
    expect(accept(ana, id)).toBe('gone');
  }
});

test('it applies once although both go on editing the line', () => {
  const { ana, ben, id } = suggested('the roofer', 'the new roofer');
  accept(ana, id);
  accept(ben, id);
  ana.before('pay').type('will ');
  ben.select('May').type('June');
  sync(ana, ben);
  expect(ana.marked).toEqual(['We will pay the new roofer 4000 in June.']);
});

test('words that have changed since are not overwritten', () => {
  const { ana, id } = suggested('roofer 4000', 'roofer 5000');
  ana.select('4000').type('4500');
  expect(accept(ana, id)).toBe('changed');
  expect([ana.outline, threadOf(ana, id).state]).toEqual([['We pay the roofer 4500 in May.'], 'open']);
});

test('a correction made apart from the acceptance is disputed, not overwritten', () => {
  const { ana, ben, id } = suggested('4000', '5000');
  accept(ana, id);
  ben.select('4000').type('4500');
  sync(ana, ben);
  expect(ana.offered.toSorted()).toEqual(['4500', '5000']);
});

test('undo reopens it, unless somebody else has accepted it too', () => {
  const { ana, ben, id } = suggested('4000', '4000 euros');
  const take = undoable(ana);
  accept(ana, id);
  take();
  expect(ana.marked).toEqual([LINE]);
  expect(threadOf(ana, id)).toMatchObject({ state: 'open', passage: { words: '4000', isChanged: false } });
  take('redo');
  expect([ana.marked, threadOf(ana, id).state]).toEqual([
    ['We pay the roofer 4000 euros in May.'],
    'accepted',
  ]);
  accept(ben, id);
  sync(ana, ben);
  take();
  sync(ana, ben);
  expect([ben.marked, threadOf(ben, id).state]).toEqual([
    ['We pay the roofer 4000 euros in May.'],
    'accepted',
  ]);
});

test('words that stay keep their formatting and their comments', () => {
  const { ana, id } = suggested('the roofer 4000', 'the roofer 5000');
  ana.select('roofer').editor.commands.toggleBold();
  const other = comment(ana.select('roofer'));
  accept(ana, id);
  expect(JSON.stringify(ana.content)).toContain('"text":"roofer","marks":[{"type":"bold"}]');
  expect(threadOf(ana, other).passage).toMatchObject({ words: 'roofer', isChanged: false });
});

test('one on a correction that two made stays with the word, also if a space was selected with it', () => {
  const { ana, ben, id } = suggested('roofer', 'tiler');
  const later = [ana, ben].map((peer) => {
    accept(peer, id);
    return suggest(peer.select('tiler '), 'slater ');
  });
  sync(ana, ben);
  expect(later.map((one) => threadOf(ana, one).passage?.words.trim())).toEqual(['tiler', 'tiler']);
});
