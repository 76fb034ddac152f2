// @vitest-environment happy-dom
// What keys and commands do beside decisions, action items and votes. "^" is typed last, and shows the caret.
import { TextSelection } from '@tiptap/pm/state';
import { describe, expect, test } from 'vitest';
import { lineAt } from '../../../../renderer/editor/line-nodes.ts';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { action } from '../../../shared/publish/sample-record.ts';
import { twoIn } from '../merge/beside.ts';
import { Peer, sync } from '../merge/peer.ts';
import { expectShown } from '../merge/perform.ts';
import { DETAILS, votedMotion } from './facts.ts';

const TASK = action('task', 'call them', DETAILS);
const open = (...parts: Parameters<typeof twoIn>) => twoIn(...parts)[0];
const shown = (peer: Peer) => peer.outline.join('¶');
const attrsAt = (peer: Peer, words: string) =>
  lineAt(peer.editor.state.doc.resolve(peer.find(words)))?.node.attrs;
const between = (peer: Peer, from: string, to: string) => peer.selectRange(peer.find(from), peer.find(to));

function all(peer: Peer) {
  peer.editor.commands.selectAll();
  return peer.editor.commands;
}

function paste(peer: Peer, text: string) {
  peer.clipboard.setData('text/plain', text);
  peer.clip('paste');
}

describe('an action item keeps its details', () => {
  test.each<[string, string, (peer: Peer) => unknown, string]>([
    ['Delete above it', 'one two', (p) => p.after('two').press('Delete'), 'one two^¶@ call them'],
    ['Delete in a bullet above it', '- one', (p) => p.after('one').press('Delete'), '- one^¶@ call them'],
    ['Delete in an empty bullet', '- ', (p) => p.selectRange(3).press('Delete'), '@ ^call them'],
    [
      'Delete twice in another',
      '@ one',
      (p) => p.after('one').press('Ctrl-Delete', 'Ctrl-Delete'),
      '@ one^¶@ call them',
    ],
    ['Backspace at its start', 'one', (p) => p.before('call').press('Backspace'), 'one^¶@ call them'],
    ['Enter and Backspace', 'one', (p) => p.before('call').press('Enter', 'Backspace'), 'one¶@ ^call them'],
    ['Ctrl Backspace', '- one', (p) => p.before('call').press('Ctrl-Backspace'), '- one¶@ ^call them'],
    ['typing over the line above', 'one', (p) => between(p, 'one', 'call'), '^¶@ call them'],
    ['typing into it', 'one two', (p) => between(p, 'two', 'them').type('x'), 'one x^¶@ them'],
    ['deleting into it', '- one two', (p) => between(p, 'two', 'them').press('Backspace'), '- one ^¶@ them'],
    ['cutting into it', '@ one two', (p) => between(p, 'two', 'them').clip('cut'), '@ one ^¶@ them'],
    ['pasting into it', 'one two', (p) => paste(between(p, 'two', 'them'), 'x'), 'one x^¶@ them'],
    ['pasting over its words', 'one', (p) => paste(p.select('call them'), 'x'), 'one¶@ x^'],
    [
      'Enter over the bullet above',
      '- one',
      (p) => between(p, 'one', 'call').press('Enter'),
      '¶@ ^call them',
    ],
    [
      'a divider above it',
      '',
      (p) => p.selectRange(1).editor.commands.setHorizontalRule(),
      '---¶@ ^call them',
    ],
  ])('after %s', (_, above, act, outline) => {
    const peer = open([above], TASK);
    act(peer);
    expect(shown(peer.type('^'))).toBe(outline);
    expect(attrsAt(peer, peer.editor.state.doc.lastChild?.textContent ?? '')).toEqual(TASK.attrs);
    expectShown(peer);
  });

  test.each([0, 1])('when the browser joins both lines, and leaves %i empty action items', (count) => {
    const peer = between(open(['one two'], TASK), 'two', 'them');
    const { schema, tr } = peer.editor.state;
    const empty = schema.node('actionItem', TASK.attrs, schema.node('paragraph'));
    const joined = schema.node('paragraph', null, schema.text('one xthem'));
    tr.replaceWith(0, tr.doc.content.size, [joined, empty].slice(0, 1 + count));
    peer.editor.view.dispatch(tr.setSelection(TextSelection.create(tr.doc, 6)));
    expect([shown(peer), attrsAt(peer, 'them')]).toEqual(['one x¶@ them', TASK.attrs]);
  });
});

test.each([
  ['ends', 'two', 'a van', 'one ¶M a van¶end¶two¶Buy '],
  ['lies', 'a van', 'van', 'one two¶M Buy van¶end¶a '],
  ['starts', 'a van', 'nd', 'one two¶M Buy nd¶a van¶e'],
])('pasting a cut that %s within a motion makes no second motion', (_, from, to, outline) => {
  const peer = between(open(['one two'], votedMotion('m', 'Buy a van'), ['end']), from, to);
  peer.clip('cut');
  peer.after('nd').press('Enter').clip('paste');
  expect(shown(peer)).toBe(outline);
});

test('"# " at the start of a motion stays text', () => {
  expect(shown(open(votedMotion('m', 'of seats')).before('of').type('# '))).toBe('M # of seats');
});

describe('converting back', () => {
  const convert = (peer: Peer, words: string, kind: 'decision' | 'actionItem' | 'motion') =>
    peer.after(words).editor.commands.convertLine(kind);

  test('returns the assignee, date and id, also after a correction and for a colleague', () => {
    const [ann, ben] = twoIn(TASK);
    convert(ann, 'call', 'decision');
    ann.after('them').type(' all');
    sync(ann, ben);
    for (const peer of [ann, new Peer(ben.saved, 3)]) {
      convert(peer, 'call', 'actionItem');
      expect(attrsAt(peer, 'call')).toEqual(TASK.attrs);
      expectShown(peer);
    }
  });

  test('returns a vote', () => {
    const motion = votedMotion('van', 'Buy a van');
    const peer = open(motion);
    convert(peer, 'Buy', 'motion');
    peer.before('Buy').type('m: ');
    expect(attrsAt(peer, 'Buy')).toEqual(motion.attrs);
  });

  test('returns nothing to a line that now says something else', () => {
    const peer = open(TASK);
    convert(peer, 'call', 'actionItem');
    convert(peer.select('call them').type('pay'), 'pay', 'actionItem');
    expect(attrsAt(peer, 'pay')).toMatchObject({ assignees: [], due: null });
  });
});

describe('with several lines selected', () => {
  const OUTLINE = ['a', '- b', '  - c', '  ! d', '@ e', 'f'];

  test.each<[string, (peer: Peer) => unknown, string]>([
    ['a heading', (p) => all(p).setHeading({ level: 1 }), '# a¶# b¶# c¶! d¶@ e¶# f'],
    ['bullets', (p) => all(p).toggleBulletList(), '- a¶- b¶  - c¶  ! d¶@ e¶- f'],
    ['numbers', (p) => all(p).toggleOrderedList(), '1 a¶2 b¶  1 c¶  ! d¶@ e¶3 f'],
    ['bullets twice', (p) => all(p).toggleBulletList() && p.press('Ctrl-Shift-8'), 'a¶b¶c¶! d¶@ e¶f'],
    ['Action item', (p) => all(p).convertLine('actionItem'), '@ a¶@ b¶@ c¶! d¶@ e¶@ f'],
    [
      'Action item for three',
      (p) => between(p, 'a', 'd').editor.commands.convertLine('actionItem'),
      '@ a¶@ b¶@ c¶! d¶@ e¶f',
    ],
    [
      'a heading for one, up to the start of the next',
      (p) => between(p, 'c', 'd').editor.commands.setHeading({ level: 1 }),
      'a¶- b¶  # c¶  ! d¶@ e¶f',
    ],
  ])('%s changes the lines that it is meant for, and one Undo takes it back', (_, act, outline) => {
    const peer = open(OUTLINE);
    act(peer);
    expect(shown(peer)).toBe(outline);
    expectShown(peer);
    peer.editor.commands.undo();
    expect(peer.outline).toEqual(OUTLINE);
  });
});

test.each([
  ['left the list', ['Enter', 'Enter'], '- a¶! x¶^¶- b'],
  ['stayed in the list', ['Enter'], '- a¶! x¶- ^¶- b'],
])('Enter after a decision goes on as before it for somebody who %s', (_, keys, outline) => {
  const peer = open(['- a', '- b']).after('a');
  expect(
    shown(
      peer
        .press(...keys)
        .type('d: x')
        .press('Enter')
        .type('^'),
    ),
  ).toBe(outline);
});

test('a word stays whole when it is typed after Enter has settled a disputed line', () => {
  const [ann, ben] = twoIn(['- one two', 'end']);
  deleteLines(ann.after('one').editor);
  ben.offline().before('one').type('new ');
  sync(ann, ben);
  expect(ben.before('one').type('my ').press('Enter').type('word ').outline).toContain('- word one two');
});
