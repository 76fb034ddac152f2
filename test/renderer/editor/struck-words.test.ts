// @vitest-environment happy-dom
// Where the editor hands on plain text, words that were struck out say so.

import { expect, test } from 'vitest';
import { Peer, startWith } from './merge/peer.ts';

function struck() {
  const peer = new Peer(startWith([]), 1).type('m: Raise all fees');
  peer.select('all').editor.commands.toggleStrike();
  return peer;
}

test('in what is copied', () => {
  const peer = struck();
  const copied = () => peer.clip('copy').clipboard.getData('text/plain');
  expect(copied()).toBe('all');
  peer.selectRange(peer.find('Raise'), peer.find(' fees') + 5);
  expect(copied()).toBe('Raise [struck out: all] fees');
});

test('in the wording that a vote keeps', () => {
  const peer = struck();
  peer
    .selectRange(peer.find(' fees') + 5)
    .type(' 3-0-0')
    .press('Enter');
  expect(peer.editor.state.doc.firstChild?.attrs.result.wording).toBe('Raise [struck out: all] fees');
});
