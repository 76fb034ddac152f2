// @vitest-environment happy-dom
// Ana cuts lines from a public item and pastes them into a confidential one, while Ben edits them.

import { expect, onTestFinished, test } from 'vitest';
import * as Y from 'yjs';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { encodeWithoutDeleted } from '../../../../shared/doc/without-deleted.ts';
import type { ActionId } from '../../../../shared/domain/ids.ts';
import { withoutConfidential } from '../../../../shared/publish/without-confidential.ts';
import { linesWithId } from '../../../../shared/text/crdt/lines.ts';
import { createScene, newId, present } from '../../../shared/doc/peers.ts';
import { fromOutline } from '../../../shared/text/outline.ts';
import { send } from '../at-random/hands.ts';
import { openEditor } from '../at-random/open-editor.ts';
import { Peer, sync } from '../merge/peer.ts';

function scene(field: 'minutes' | 'prep' = 'minutes') {
  const { doc, item: add } = createScene();
  const [item, secret] = [add(), add()];
  editItem(doc, secret, { confidential: true });
  writeRichText(
    present(itemText(doc, item, field)),
    fromOutline(['Rota', 'Raise by 900 net', '@ Payroll in May', 'Tell Kim', 'Kettle']),
  );
  const join = (client: number): Peer => {
    const peer = new Peer({ item, update: Y.encodeStateAsUpdate(doc) }, client);
    return Object.assign(peer, { text: itemText(peer.doc, item, field) });
  };
  const [ana, ben] = [join(1), join(2)];
  const there = openEditor(present(itemText(ana.doc, secret, field)), newId);
  onTestFinished(there.dispose);
  return {
    ...{ ana, ben, secret },
    cut: () => ana.selectRange(ana.find('Raise'), ana.find('Kim') + 3).clip('cut'),
    paste: () => send(there.editor, 'paste', ana.clipboard),
    /** The words that are public once both have merged. */
    shown: (): string => {
      sync(ana, ben);
      const texts = JSON.stringify(withoutConfidential(readRecord(ben.doc)).days).matchAll(/"text":"(.*?)"/g);
      return [...texts].map(([, words]) => words).join('|');
    },
  };
}

test.each<[string, (ben: Peer) => unknown, string]>([
  ['adds to the first line', (ben) => ben.after('net').type(' yearly'), 'yearly'],
  ['adds to the last line', (ben) => ben.after('Kim').type(' today'), 'today'],
  ['corrects a figure', (ben) => ben.select('900').type('950'), '950'],
  ['deletes a word', (ben) => ben.select(' net').press('Backspace'), 'Raise'],
  ['rewords an action item', (ben) => ben.select('May').type('June'), 'June'],
  ['splits a line', (ben) => ben.before('900').press('Enter'), '900'],
  [
    'ticks an action item',
    (ben) =>
      editAction(ben.doc, ben.item, present(linesWithId(ben.text)[0]).id as ActionId, { status: 'done' }),
    'Payroll',
  ],
  ['adds a line below', (ben) => ben.after('Kim').press('Enter').type('Bonus'), 'Bonus'],
])('nothing is disclosed or lost if Ben %s', (_, edit, kept) => {
  for (const field of ['minutes', 'prep'] as const) {
    const { ana, ben, cut, paste, shown } = scene(field);
    edit(ben);
    cut();
    paste();
    expect(shown()).toBe('Rota|Kettle');
    expect(JSON.stringify(readRecord(ana.doc).days)).toContain(kept);
    purgeDeletedText(ana.doc);
    expect(shown()).toBe('Rota|Kettle');
    expect(encodeWithoutDeleted(ana.doc)).not.toBeNull();
  }
});

test('what Ben types on between the cut and the paste is withheld, also reworded, until it is kept', () => {
  const { ana, ben, cut, paste, shown } = scene();
  ben.after('net');
  cut();
  sync(ana, ben);
  ben.type('yearly');
  sync(ana, ben);
  paste();
  expect(shown()).toBe('Rota|Kettle');
  ben.select('yearly').type('Bonus');
  expect(shown()).toBe('Rota|Kettle');
  present(findFindings(ana.text)[0]?.choices.at(-1)).apply();
  expect(shown()).toBe('Rota|Bonus|Kettle');
});

test('edits of other lines, and what is written in the gap after the paste, are public', () => {
  const { ana, ben, cut, paste, shown } = scene();
  ben.after('Rota').type(' agreed').after('Kettle').type(' broke');
  cut();
  paste();
  ana.type('Keys');
  sync(ana, ben);
  ben.after('Keys').type(' lost').press('Enter').type('Bins');
  expect(shown()).toBe('Rota agreed|Keys lost|Bins|Kettle broke');
});

test('lines whose cut is undone are public again', () => {
  const { ana, cut, paste, shown } = scene();
  const before = shown();
  cut();
  paste();
  ana.editor.commands.undo();
  expect(shown()).toBe(before);
});

test('a correction of words that were cut from a line is withheld while their item is confidential', () => {
  const { ana, ben, secret, paste, shown } = scene();
  ben.select('900').type('950');
  ana.select('900 net').clip('cut');
  paste();
  expect(shown()).not.toMatch(/9\d0/);
  editItem(ana.doc, secret, { confidential: false });
  expect(shown()).toContain('950');
});
