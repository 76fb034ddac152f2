// @vitest-environment happy-dom
// A conflict stays with its text. A copy holds one version, and says in words that it was disputed.
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { duplicateLines } from '../../../../renderer/editor/move/line-acts.ts';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { RichTextView } from '../../../../renderer/ui/text/rich-text-view.tsx';
import { duplicateItem } from '../../../../shared/doc/commands/duplicate-item.ts';
import { returnToProposals } from '../../../../shared/doc/commands/postpone.ts';
import { addProposal, scheduleProposal } from '../../../../shared/doc/commands/proposals.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { restoreItemOf, restoreVersion } from '../../../../shared/doc/restore-version.ts';
import { itemText, proposalNotes, writeRichText } from '../../../../shared/doc/texts.ts';
import { disputedTitles } from '../../../../shared/domain/disputes.ts';
import { planAgain } from '../../../../shared/domain/series/plan-again.ts';
import type { SharedText } from '../../../../shared/text/crdt/model.ts';
import { readRichText } from '../../../../shared/text/crdt/read/read-rich-text.ts';
import { createScene, date, fork, meet, newId, present } from '../../../shared/doc/peers.ts';
import { fromOutline, toOutline } from '../../../shared/text/outline.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';
import { expectShown } from '../merge/perform.ts';

const LABELLED = 'pay 25000 [disputed] euros';

function disputed(sign = '') {
  const start = startWith([`${sign}pay 40000 euros`, 'End']);
  const [a, b] = [new Peer(start, 1), new Peer(start, 2)];
  sync(a.select('40000').type('25000'), b.select('40000').type('900'));
  expect(a.marked[0]).toBe(`${sign}pay «25000» euros`);
  return a;
}

test.each(['', '- ', '@ '])('the clipboard has the label, for other apps and for Quorum: "%s"', (sign) => {
  const peer = disputed(sign).select('pay 25000 euros').clip('copy');
  expect(peer.clipboard.getData('text/plain')).toBe(LABELLED);
  expect(peer.clipboard.getData('text/html')).toContain('<mark>25000</mark> [disputed]');
  peer.after('End').type(' ').clip('paste');
  expect(peer.marked).toEqual([`${sign}pay «25000» euros`, `End ${LABELLED}`]);
});

test('cut text has no "[disputed]" label, and a copy after undoing the cut has it', () => {
  const peer = disputed();
  asOneStep(peer.editor.state, () => peer.select('25000').clip('cut'));
  expect(peer.clipboard.getData('text/plain')).toBe('25000');
  peer.editor.commands.undo();
  expect(peer.select('25000').clip('copy').clipboard.getData('text/plain')).toBe('25000 [disputed]');
});

test.each([
  ['moved', {}, 'End25000'],
  ['copied', { ctrlKey: true, altKey: true }, 'End25000 [disputed]'],
])('dragged words have the label unless they are moved: %s', (_, keys, line) => {
  const peer = disputed().select('25000');
  const { view } = peer.editor;
  const dataTransfer = new DataTransfer();
  const fire = (name: string, pos: number, held = {}) => {
    view.posAtCoords = () => ({ pos, inside: -1 });
    view.dom.dispatchEvent(
      Object.assign(new Event(name, { bubbles: true, cancelable: true }), { dataTransfer }, held),
    );
  };
  fire('dragstart', peer.find('25000'));
  expect(dataTransfer.getData('text/plain')).toBe('25000 [disputed]');
  fire('drop', peer.find('End') + 3, keys);
  expect(peer.outline[1]).toBe(line);
});

test('a duplicated line has the label, and the caret at its place', () => {
  const peer = disputed('@ ').before('euros');
  duplicateLines(peer.editor, newId);
  peer.type('new ');
  expectShown(peer);
  expect(peer.marked).toEqual(['@ pay «25000» euros', '@ pay 25000 [disputed] new euros', 'End']);
});

test('a viewer’s page has the label as text, which the browser copies', () => {
  const page = document.createElement('div');
  page.innerHTML = renderToStaticMarkup(createElement(RichTextView, { doc: disputed().content, people: [] }));
  expect(page.textContent).toContain(LABELLED);
});

function dispute(doc: Y.Doc, textIn: (doc: Y.Doc) => SharedText | null) {
  writeRichText(present(textIn(doc)), fromOutline(['pay 40000 euros']));
  const other = fork(doc);
  writeRichText(present(textIn(doc)), fromOutline(['pay 25111 euros']));
  writeRichText(present(textIn(other)), fromOutline(['pay 999 euros']));
  meet(doc, other);
}

const linesOf = (text: SharedText | null) => toOutline(readRichText(present(text)).doc);

test('a duplicated item has the label, in the language of the meeting', () => {
  const { doc, item } = createScene();
  const id = item();
  doc.getMap('meta').set('language', 'de');
  dispute(doc, (own) => itemText(own, id, 'prep'));
  const copy = present(duplicateItem(doc, newId, id));
  expect(linesOf(itemText(doc, copy, 'prep'))).toEqual(['pay 25111 [strittig] euros']);
});

test('a scheduled proposal has the label, and does not bring its line back twice', () => {
  const { doc, block } = createScene();
  const id = addProposal(doc, newId, { title: 'Dues' });
  dispute(doc, (own) => proposalNotes(own, id));
  const item = present(scheduleProposal(doc, newId, id, block));
  expect(linesOf(itemText(doc, item, 'prep'))).toEqual(['pay 25111 [disputed] euros']);
  returnToProposals(doc, newId, item);
  expect(linesOf(proposalNotes(doc, id))).toEqual(['pay 25111 euros']);
});

test('notes that go back to a proposal have the label', () => {
  const { doc, block } = createScene();
  const id = addProposal(doc, newId, { title: 'Dues' });
  const item = present(scheduleProposal(doc, newId, id, block));
  writeRichText(present(proposalNotes(doc, id)), fromOutline(['Asked by Ann']));
  dispute(doc, (own) => itemText(own, item, 'prep'));
  returnToProposals(doc, newId, item);
  expect(linesOf(proposalNotes(doc, id))).toEqual(['Asked by Ann', 'pay 25111 [disputed] euros']);
});

test('a duplicated meeting has the label', () => {
  const { doc, item } = createScene();
  const id = item();
  dispute(doc, (own) => itemText(own, id, 'prep'));
  const record = readRecord(doc);
  const how = {
    ...record.meta,
    dates: [date('2027-01-04')],
    agenda: 'all',
    prep: true,
    proposals: true,
    next: [],
  } as const;
  const copy = new Y.Doc();
  writeRecord(copy, planAgain(record, how, newId));
  const [made] = readRecord(copy).days[0]?.blocks[0]?.items ?? [];
  expect(toOutline(present(made).prep)).toEqual(['pay 25111 [disputed] euros']);
});

test.each(['meeting', 'item'])('a restored %s has the label where the conflict has ended since', (what) => {
  const { doc, item } = createScene();
  const id = item();
  dispute(doc, (own) => itemText(own, id, 'prep'));
  const version = fork(doc);
  writeRichText(present(itemText(doc, id, 'prep')), fromOutline(['Postponed']));
  if (what === 'item') restoreItemOf(doc, version, id, newId);
  else restoreVersion(doc, version, newId);
  expect(linesOf(itemText(doc, id, 'prep'))).toEqual(['pay 25111 [disputed] euros']);
});

test('a restore leaves a conflict that is still open as it is', () => {
  const { doc, item } = createScene();
  const id = item({ title: 'Dues' });
  dispute(doc, (own) => itemText(own, id, 'prep'));
  const version = fork(doc);
  const text = present(itemText(doc, id, 'prep'));
  const before = readRichText(text).doc;
  writeRichText(text, { ...before, content: [...before.content, ...fromOutline(['Later']).content] });
  restoreVersion(doc, version, newId);
  expect(readRichText(text).doc).toEqual(before);
  expect(disputedTitles(readRecord(doc))).toEqual(['Dues']);
});
