// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createPeopleSource } from '../../../renderer/editor/people-source.ts';
import { announce } from '../../../renderer/ui/overlays/live-region.tsx';
import { Peer, startWith, sync } from './merge/peer.ts';

vi.mock('../../../renderer/ui/overlays/live-region.tsx', () => ({ announce: vi.fn() }));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** What was said since the last call, once the keys have come to rest. */
function heard(): readonly unknown[] {
  vi.advanceTimersByTime(1_000);
  const said = vi.mocked(announce).mock.calls.flat();
  vi.mocked(announce).mockClear();
  return said;
}

function listener(): Peer {
  const peer = new Peer(startWith([]), 1);
  peer.editor.view.focus();
  return peer;
}

test('the kind of a line is said when it is made, and its date when that is understood', () => {
  const peer = listener().type('a: ');
  expect(heard()).toEqual(['Action item, unassigned, open.']);
  peer.type('book the room');
  expect(heard()).toEqual([]);
  peer.type(' by Friday').press('Enter').type('We go on');
  expect(heard()).toEqual(['Action item, unassigned, due Fri 18 Dec, open.']);
});

test.each([
  ['d: ', 'Decision.'],
  ['q: ', 'Question.'],
  ['Motion: ', 'Motion.'],
])('a line begun with "%s" is named each time the caret enters it', (prefix, name) => {
  const peer = listener().type(`${prefix}Buy a van`).press('Enter').type('Plain words');
  expect(heard()).toEqual([name]);
  for (let round = 0; round < 2; round++) {
    peer.before('Buy');
    expect(heard()).toEqual([name]);
    peer.after('van').before('Plain');
    expect(heard()).toEqual([]);
  }
});

test('a line is named again when the focus returns to it', () => {
  const { view } = listener().type('d: Buy a van').editor;
  expect(heard()).toEqual(['Decision.']);
  view.dom.blur();
  view.focus();
  expect(heard()).toEqual(['Decision.']);
});

test('a new assignee is named, though the editor learns the name a moment later', () => {
  const people = createPeopleSource([]);
  const peer = new Peer(startWith([]), 1);
  peer.host = { people, addPerson: () => 'walt' as never };
  peer.editor.view.focus();
  peer.type('a: @Walt call the tug').press('Enter');
  people.set([{ id: 'walt', name: 'Walt', aliases: [] } as never]);
  expect(heard()).toEqual(['Action item, Walt, open.']);
});

test('a line that the caret only passes is not named', () => {
  const peer = listener().type('d: First').press('Enter').type('q: Second').press('Enter').type('Third');
  expect(heard()).toEqual(['Decision.', 'Question.']);
  peer.before('Second').before('First');
  expect(heard()).toEqual(['Decision.']);
});

test('a line that becomes text again says so', () => {
  const peer = listener().type('d: Buy a van');
  heard();
  peer.editor.commands.convertLine('decision');
  expect(heard()).toEqual(['Plain text.']);
});

test('a colleague is heard only when they change what my line is', () => {
  const me = listener().type('Buy a van').after('Buy');
  const colleague = new Peer(me.saved, 2);
  // Both editors are on one page here, where only one can have the focus.
  vi.spyOn(me.editor.view, 'hasFocus').mockReturnValue(true);
  vi.spyOn(colleague.editor.view, 'hasFocus').mockReturnValue(false);
  colleague.after('van').type(' today');
  sync(me, colleague);
  expect(heard()).toEqual([]);
  colleague.editor.commands.convertLine('decision');
  sync(me, colleague);
  expect(heard()).toEqual(['Decision.']);
  colleague.after('today').press('Enter').type('a: call the dealer');
  sync(me, colleague);
  expect(heard()).toEqual([]);
});

test('a text that begins with a decision says so when it gets the focus', () => {
  const peer = new Peer(listener().type('d: Buy a van').saved, 2);
  heard();
  peer.editor.view.focus();
  expect(heard()).toEqual(['Decision.']);
});
