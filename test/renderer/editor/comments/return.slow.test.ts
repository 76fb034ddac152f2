// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { addItem } from '../../../../shared/doc/commands/items.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { restoreItemOf, restoreVersion } from '../../../../shared/doc/restore-version.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { fork, newId, present } from '../../../shared/doc/peers.ts';
import { send } from '../at-random/hands.ts';
import { openEditor } from '../at-random/open-editor.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';
import { accept, comment, suggest, threadOf, wordsOf } from './steps.ts';

const LINE = 'We pay the roofer 4000 in May';
const LINES = ['Roof first', LINE, 'Then the garden'];
const WORDS = 'roofer 4000';
const INTACT = { words: WORDS, isChanged: false, ranges: [[1, 11, 22]] };

const LOSSES: Record<string, (peer: Peer) => unknown> = {
  'overwriting them': (peer) => peer.select(WORDS).type('builder nothing at all'),
  'overwriting one of them': (peer) => peer.select('4000').type('5000'),
  'overwriting more than them': (peer) => peer.select('the roofer 4000 in').type('nobody until'),
  'overwriting the line': (peer) => peer.select(LINE).type('Postponed'),
  'deleting the line': (peer) => peer.select(LINE).press('Backspace').press('Backspace'),
  'overwriting everything': (peer) => {
    peer.editor.commands.selectAll();
    peer.press('Backspace').type('Gone');
  },
  'cutting them': (peer) => peer.select(WORDS).clip('cut'),
  'cutting and pasting them twice': (peer) =>
    peer.select(WORDS).clip('cut').before('garden').clip('paste').before('first').clip('paste'),
  'pasting over them': (peer) => peer.select('garden').clip('copy').select(WORDS).clip('paste'),
};

test.each(Object.entries(LOSSES))('D160: a comment has its words again after %s', (_, lose) => {
  const start = startWith(LINES);
  const [ana, ben] = [new Peer(start, 1), new Peer(start, 2)];
  const version = fork(ana.doc);
  const suggestion = suggest(ana.select(WORDS), 'tiler 3000');
  const ids = [suggestion];
  const ways = {
    undo: () => {
      while (ana.editor.commands.undo());
    },
    version: () => restoreVersion(ana.doc, version, newId),
    item: () => restoreItemOf(ana.doc, version, ana.item, newId),
  };
  for (const [way, bringBack] of Object.entries(ways)) {
    // The last is on restored words, which the version does not have.
    ids.push(comment(ana.select(WORDS)));
    lose(ana);
    bringBack();
    sync(ana, ben);
    for (const id of ids) expect(threadOf(ben, id).passage, way).toMatchObject(INTACT);
  }
  expect(accept(ben, suggestion)).toBe('accepted');
});

test('a restore does not move a comment to equal words that were there all along', () => {
  const ana = new Peer(startWith(LINES), 1);
  const version = fork(ana.doc);
  const id = comment(ana.after('first').type(' and garden').select('garden'));
  restoreVersion(ana.doc, version, newId);
  expect(wordsOf(ana, id)).toBe('');
});

function withOtherItem() {
  const ana = new Peer(startWith(LINES), 1);
  const other = present(addItem(ana.doc, newId, present(readMeeting(ana.doc).days[0]?.blocks[0]).id, {}));
  const there = openEditor(present(itemText(ana.doc, other, 'minutes')), newId);
  return { ana, other, there, version: fork(ana.doc), id: comment(ana.select(WORDS)) };
}

test('it follows its words to another item and back', () => {
  const { ana, there, id } = withOtherItem();
  ana.select(WORDS).clip('cut');
  send(there.editor, 'paste', ana.clipboard);
  there.editor.commands.selectAll();
  send(there.editor, 'cut', ana.clipboard);
  ana.before('garden').clip('paste');
  expect(threadOf(ana, id).passage).toMatchObject({ item: ana.item, words: WORDS });
  there.dispose();
});

test('it follows a cut that is pasted, undone and pasted elsewhere', () => {
  const { ana, other, there, id } = withOtherItem();
  const paste = (before: string) => asOneStep(ana.editor.state, () => ana.before(before).clip('paste'));
  ana.select(WORDS).clip('cut');
  paste('garden');
  ana.editor.commands.undo();
  paste('first');
  expect(wordsOf(ana, id)).toBe(WORDS);
  ana.editor.commands.undo();
  send(there.editor, 'paste', ana.clipboard);
  expect(threadOf(ana, id).passage).toMatchObject({ item: other, words: WORDS });
  there.dispose();
});

test('a restore takes it back from another item', () => {
  const { ana, there, version, id } = withOtherItem();
  ana.select(WORDS).clip('cut');
  send(there.editor, 'paste', ana.clipboard);
  restoreVersion(ana.doc, version, newId);
  expect(threadOf(ana, id).passage).toMatchObject({ ...INTACT, item: ana.item });
  there.dispose();
});
