// @vitest-environment happy-dom
// Labels, names and deadlines as people type them, and the Backspace that undoes each conversion.
import { expect, test, vi } from 'vitest';
import type { Peer } from '../merge/peer.ts';
import { fieldsIn, typeLines, writer } from './three-ways.ts';

const [MARA, JONAS] = ['Mara Okafor', 'Jonas Lindqvist'];
const fresh = () => writer({ names: [MARA, JONAS], date: '2026-12-17' });
const lines = (peer: Peer) => peer.outline.slice(1);
const fields = (peer: Peer) => fieldsIn(peer.content);

test.each([
  ['Decision: ', 'decision'],
  ['d: ', 'decision'],
  ['Action: ', 'action'],
  ['TODO: ', 'action'],
  ['[] ', 'action'],
])('"%s" converts the line, and one Backspace undoes it', (prefix, kind) => {
  const peer = fresh().type(`- ${prefix}`);
  expect(fields(peer)).toEqual([kind]);
  expect(lines(peer).join()).not.toContain(prefix);
  expect(lines(peer.press('Backspace').type('plain'))).toEqual([`- ${prefix}plain`]);
});

test('Backspace deletes a letter once typing has gone on', () => {
  expect(lines(fresh().type('Action: xy').press('Backspace'))).toEqual(['@ x']);
});

test('"A:" under a question is an answer, and "a:" elsewhere an action item', () => {
  const peer = typeLines(fresh(), 'Q: Ready?\nA: Yes').type('a: ship it');
  expect(lines(peer).slice(1)).toEqual(['A: Yes', '@ ship it']);
});

test.each(['by Friday', 'by EOW', 'bis Freitag'])(
  '"%s" sets the due date, and one Backspace undoes it',
  (words) => {
    const peer = fresh().type(`a: @jonas fix the chart ${words}`);
    const due = [`action ${JONAS} 2026-12-18`];
    expect(fields(peer)).toEqual(due);
    peer.press('Enter');
    expect([lines(peer), fields(peer)]).toEqual([['@ fix the chart', ''], due]);
    peer.press('Backspace').type('!');
    expect([lines(peer), fields(peer)]).toEqual([[`@ fix the chart ${words}!`], [`action ${JONAS}`]]);
  },
);

test('words that only begin like a date set none', () => {
  const peer = typeLines(fresh(), 'a: cut costs by monitoring');
  expect([lines(peer)[0], fields(peer)]).toEqual(['@ cut costs by monitoring', ['action']]);
});

test.each(['Tab', 'Enter'])(
  'a date picked with %s shows its year, and one Backspace undoes it',
  async (key) => {
    const peer = fresh().type('a: report /Ende März');
    await vi.waitFor(() =>
      expect(document.querySelector('[role=option]')?.textContent).toContain('Due Wed 31 Mar 2027'),
    );
    expect(fields(peer.press(key))).toEqual(['action 2027-03-31']);
    peer.press('Backspace');
    expect([lines(peer), fields(peer)]).toEqual([['@ report /Ende März'], ['action']]);
  },
);

test.each([
  ['@mara orders the racks', [MARA], 'orders the racks'],
  ['@mara ok then', [MARA], 'ok then'],
  ['@mara and @jonas call Nagoya', [MARA, JONAS], 'call Nagoya'],
  ['@mara, @jonas: call Nagoya', [MARA, JONAS], 'call Nagoya'],
  ['@mara und @jonas rufen an', [MARA, JONAS], 'rufen an'],
  ['call Nagoya, @mara and @jonas, today', [MARA, JONAS], 'call Nagoya, today'],
])('a first name assigns the action item, and leaves its text: %s', (typed, assignees, words) => {
  const peer = fresh().type(`a: ${typed}`);
  expect([lines(peer), fields(peer)]).toEqual([[`@ ${words}`], [`action ${assignees.join('+')}`]]);
});
