// @vitest-environment happy-dom
// Files without deleted text, between people who work in the real editor.
import { expect, test } from 'vitest';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { applyHistory } from '../../../../renderer/session/library/file-sync/apply-history.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import { metaOf } from '../../../../shared/doc/schema.ts';
import { upgrade } from '../../../../shared/doc/upgrade.ts';
import { encodeWithoutDeleted } from '../../../../shared/doc/without-deleted.ts';
import { present } from '../../../shared/doc/peers.ts';
import { fromOutline } from '../../../shared/text/outline.ts';
import { Peer, startWith, sync, writeAsOldApp } from './peer.ts';

const fileOf = ({ doc }: Peer) => present(encodeWithoutDeleted(doc));
const textIn = (peer: Peer) => Buffer.from(fileOf(peer)).toString('latin1');
const recipientOf = (peer: Peer) => new Peer({ item: peer.item, update: fileOf(peer) }, 2);

test('D131: words deleted from a line of schema 1 stay out, whichever app deleted them', () => {
  const ana = new Peer(startWith(['Door 73915 and safe 88264 today', 'Roof'], 1), 1);
  const old = new Peer(ana.saved, 3);
  metaOf(ana.doc).set('schema', 1);
  upgrade(ana.doc);
  ana.select('73915 ').press('Backspace');
  writeAsOldApp(old.text, fromOutline(['Door 73915 and safe today', 'Roof']));
  sync(ana, old);
  expect(textIn(ana)).not.toMatch(/3915|8264/);
  expect(recipientOf(ana).outline).toEqual(['Door and safe today', 'Roof']);
});

test('D132: words that are brought back after the file was saved outlast its return', () => {
  const ana = new Peer(startWith(['The budget was not approved', 'Roof']), 1);
  ana.select('not ').press('Backspace');
  const ben = recipientOf(ana);
  ana.editor.commands.undo();
  ben.after('Roof').type(' leaks');
  applyHistory(ana.doc, fileOf(ben));
  applyHistory(ben.doc, fileOf(ana));
  for (const { outline } of [ana, ben])
    expect(outline).toEqual(['The budget was not approved', 'Roof leaks']);
});

test('D69: rival corrections that meet by file are a conflict', () => {
  const ana = new Peer(startWith(['Pay 1,500 today']), 1);
  const ben = recipientOf(ana);
  ana.select('1').type('2');
  ben.select('5').type('8');
  applyHistory(ana.doc, fileOf(ben));
  expect(ana.outline.join()).toMatch(/^Pay (2,500|1,800) today$/);
  expect(JSON.stringify(ana.content)).toContain('disputed');
  expect(recipientOf(ana).offered).toEqual(ana.offered);
});

test('D132: whoever corrected a line that the sender deleted keeps all of it, and can send the conflict back', () => {
  const ana = new Peer(startWith(['First', 'The second line stays here.']), 1);
  const ben = recipientOf(ana);
  ana.select('The second line stays here.').press('Backspace');
  ben.select('stays').type('remains');
  applyHistory(ben.doc, fileOf(ana));
  applyHistory(ana.doc, fileOf(ben));
  expect(textIn(ben)).not.toContain('tays');
  for (const peer of [ana, ben]) {
    expect(peer.outline).toEqual(['First', 'The second line remains here.']);
    expect(JSON.stringify(peer.content)).toContain('disputed');
  }
});

test('undo ends at a deletion that came back purged, and a purge here still erases it', () => {
  const ana = new Peer(startWith(['Start']), 1);
  asOneStep(ana.editor.state, () =>
    ana.after('Start').type(' with the door code 73915, and a long enough rest of the line'),
  );
  ana.select('73915').press('Backspace');
  const ben = recipientOf(ana);
  applyHistory(ana.doc, fileOf(ben.after('line').type('!')));
  ana.editor.commands.undo();
  expect(ana.outline).toEqual(['Start with the door code , and a long enough rest of the line!']);

  const cem = new Peer(startWith(['The code is 73915 for now']), 3);
  applyHistory(cem.select('73915').press('Backspace').doc, fileOf(cem));
  const stored = () => Buffer.from(new Peer(cem.saved, 4).saved.update).includes('3915');
  expect(stored()).toBe(true);
  purgeDeletedText(cem.doc);
  expect(stored()).toBe(false);
});
