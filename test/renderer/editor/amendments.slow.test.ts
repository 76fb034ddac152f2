// @vitest-environment happy-dom
// An amendment never passes to another motion.

import { describe, expect, test } from 'vitest';
import { deleteLines, duplicateLines } from '../../../renderer/editor/move/line-acts.ts';
import { findFindings } from '../../../renderer/editor/review/findings.ts';
import { copyText } from '../../../shared/doc/copy-text.ts';
import { motionsIn, plainText } from '../../../shared/domain/registers/registers.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import type { RichDoc } from '../../../shared/text/rich-text.ts';
import { newId, present } from '../../shared/doc/peers.ts';
import { exported, exportedText, minuted, reopen } from '../../shared/publish/export-samples.ts';
import { Peer, startWith, sync } from './merge/peer.ts';

function typed(): Peer {
  const peer = new Peer(startWith([]), 1);
  for (const line of ['m: Kettle 3-0-0', 'm: Spend 900', 'Amendment: Spend 500 2-1-0'])
    peer.type(line).press('Enter');
  return peer;
}

/** How the motions read. */
const wordings = (text: RichDoc): string[] =>
  motionsIn(text).flatMap(({ motion, worded }) => (motion.attrs.amendment ? [] : plainText(worded)));
const selectBoth = (peer: Peer): Peer => peer.selectRange(peer.find('Spend 900'), peer.find('500') + 5);
const ORPHAN = 'The motion that this amends is not in this text';

const CHANGES: readonly (readonly [string, (peer: Peer) => unknown, readonly string[]])[] = [
  ['deleted', (peer) => deleteLines(peer.after('900').editor), ['Kettle']],
  ['made plain text', (peer) => peer.before('Spend 900').press('Backspace'), ['Kettle']],
  ['left alone', () => {}, ['Kettle', 'Spend 500']],
  [
    'followed by a new one',
    (peer) => peer.after('900').press('Enter').type('m: Flag'),
    ['Kettle', 'Spend 500', 'Flag'],
  ],
  [
    'duplicated alone',
    (peer) => duplicateLines(peer.after('900').editor, newId),
    ['Kettle', 'Spend 500', 'Spend 900'],
  ],
  [
    'copied with it',
    (peer) =>
      selectBoth(peer)
        .clip('copy')
        .selectRange(peer.find('500') + 5)
        .clip('paste')
        .select('500')
        .type('400'),
    ['Kettle', 'Spend 400', 'Spend 500'],
  ],
  [
    'moved with it',
    (peer) => selectBoth(peer).clip('cut').before('Kettle').clip('paste'),
    ['Spend 500', 'Kettle'],
  ],
];

describe.each(CHANGES)('the motion of an amendment is %s', (_, change, expected) => {
  test('in the editor, in a copy, and read back from Markdown and JSON', async () => {
    const [peer, copy] = [typed(), new Peer(startWith([]), 2)];
    change(peer);
    copyText(peer.text, copy.text, newId);
    const record = minuted(...peer.content.content);
    const files = [
      reopen('a.md', (await exported('md', record)).bytes),
      reopen('a.json', Buffer.from(writeMeetingJson(record))),
    ].map(({ record }) => present(record.days[0]?.blocks[0]?.items[0]).minutes);
    for (const text of [peer.content, copy.content, ...files]) expect(wordings(text)).toEqual(expected);
    for (const shown of [peer.editor.view.dom.textContent, await exportedText('html', record)])
      expect(shown.includes(ORPHAN)).toBe(expected.length === 1);
  });
});

test('an amendment that stands apart names its motion', () => {
  const peer = typed().after('900').press('Enter').type('m: Flag');
  expect(peer.editor.view.dom.textContent).toContain('Amends: Spend 900');
});

test('a motion that is put in or deleted offline takes no amendment', () => {
  const start = startWith(['M Kettle', 'M Spend 900', 'between', 'last']);
  const [ada, ben] = [new Peer(start, 1), new Peer(start, 2)];
  ada.select('last').press('Backspace').type('Amendment: Spend 500 2-1-0').press('Enter');
  ben.before('between').type('m: ');
  sync(ada, ben);
  expect(wordings(ben.content)).toEqual(['Kettle', 'Spend 500', 'between']);
  deleteLines(ben.after('900').editor);
  ada.after('500').type(' 3-0-0').press('Enter');
  sync(ada, ben);
  ben.doc.transact(present(findFindings(ben.text)[0]?.versions[1]?.choice).apply);
  expect(wordings(ben.content)).toEqual(['Kettle', 'between']);
});
