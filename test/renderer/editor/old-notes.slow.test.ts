// @vitest-environment happy-dom
// A note from a later meeting's review stands below its action item, and never becomes text of this meeting.

import { describe, expect, test, vi } from 'vitest';
import { duplicateLines } from '../../../renderer/editor/move/line-acts.ts';
import { guardReviewNotes } from '../../../renderer/editor/nodes/old-notes.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { addOldNote } from '../../shared/doc/old-reviews.ts';
import { date, present } from '../../shared/doc/peers.ts';
import { Peer, startWith } from './merge/peer.ts';

function noted(marks: object = { review: 'later' }) {
  const peer = new Peer(startWith(['News']), 1)
    .after('News')
    .press('Enter')
    .type('a: call them')
    .press('Enter');
  const id = present(collectRegisters(readRecord(peer.doc)).actions[0]).action.attrs.id;
  addOldNote(peer.doc, peer.item, id, {
    date: date('2027-01-11'),
    by: null,
    text: 'They are suing us',
    ...marks,
  });
  const tell = vi.fn();
  peer.editor.registerPlugin(guardReviewNotes(peer.doc, tell));
  return { peer, tell };
}

const ACTS: Record<string, (peer: Peer) => unknown> = {
  'Backspace before the action item': (peer) => peer.before('call').press('Backspace'),
  'Backspace before the note': (peer) => peer.before('They').press('Backspace'),
  'the toolbar': (peer) => peer.after('call').editor.commands.convertLine('actionItem'),
  'another kind': (peer) => peer.after('call').editor.commands.convertLine('decision'),
  'deleting from above into the note': (peer) =>
    peer.editor.commands.deleteRange({ from: peer.find('ews'), to: peer.find('are') }),
};

test.each(Object.entries(ACTS))('%s leaves it a note', (_, act) => {
  const { peer } = noted();
  act(peer);
  const line = peer.editor.state.doc.resolve(peer.find('suing')).parent;
  expect([line.type.name, line.attrs.date]).toEqual(['progressNote', '2027-01-11']);
});

test('the user is told of a refusal, and of a deletion', () => {
  const { peer, tell } = noted();
  peer.before('call').press('Backspace');
  peer.editor.commands.deleteRange({ from: peer.find('News') + 5, to: peer.editor.state.doc.content.size });
  expect(peer.editor.state.doc.textContent).toBe('News');
  expect(tell.mock.calls).toEqual([['refused'], ['deleted']]);
});

test('typing in the line or in the note says nothing', () => {
  const { peer, tell } = noted();
  peer.after('call').type(' on').after('us').type(' now').press('Backspace');
  expect([peer.editor.state.doc.textContent, tell.mock.calls]).toEqual([
    'Newscall on themThey are suing us no',
    [],
  ]);
});

test('a line with only a note of its own meeting can become text', () => {
  const { peer, tell } = noted({});
  peer.before('call').press('Backspace');
  expect([peer.outline.slice(1, 3), tell.mock.calls]).toEqual([['call them', 'They are suing us'], []]);
});

test('the line below is not joined to the note', () => {
  const { peer, tell } = noted();
  peer.editor.commands.insertContentAt(peer.editor.state.doc.content.size, '<p>Chairs</p>');
  const pos = peer.find('Chairs');
  peer.editor.commands.deleteRange({ from: peer.find('us') + 2, to: pos });
  expect([peer.outline.at(-1), tell.mock.calls]).toEqual(['Chairs', [['refused']]]);
});

describe('the note is there once', () => {
  const times = ({ editor }: Peer) => editor.state.doc.textContent.split('They are').length - 1;
  const all = (peer: Peer) => {
    peer.editor.commands.selectAll();
    return peer;
  };
  const atEnd = (peer: Peer) => peer.selectRange(peer.editor.state.doc.content.size - 1).press('Enter');

  test('after a copy', () => {
    const { peer } = noted();
    atEnd(all(peer).clip('copy')).clip('paste');
    expect([times(peer), peer.editor.state.doc.textContent.split('call them').length]).toEqual([1, 3]);
  });

  test('after a cut, however often it is pasted, and is not in the plain text', () => {
    const { peer } = noted();
    all(peer).clip('cut');
    expect(peer.clipboard.getData('text/plain')).not.toContain('They');
    expect(times(peer.clip('paste'))).toBe(1);
    expect(times(atEnd(peer).clip('paste'))).toBe(1);
  });

  test('after its line is duplicated', () => {
    const { peer } = noted();
    duplicateLines(peer.after('call').editor, () => 'copy');
    expect([times(peer), peer.editor.state.doc.textContent.split('call them').length]).toEqual([1, 3]);
  });
});
