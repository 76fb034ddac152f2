// @vitest-environment happy-dom
// Motions that people edit apart, and what is left in the bytes of those that are gone.

import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { amend, type Motion, motionsOf, recordResult } from '../../../../renderer/editor/motions/motions.ts';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import { eraseDeletedText } from '../../../../shared/doc/erase.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import { countVotes } from '../../../../shared/doc/read-floor.ts';
import { encodeWithoutDeleted } from '../../../../shared/doc/without-deleted.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { UNKNOWN_FLOOR } from '../../../../shared/domain/voting/quorum.ts';
import {
  type ResultChange,
  withAnswer,
  withThreshold,
} from '../../../../shared/domain/voting/record-vote.ts';
import { present } from '../../../shared/doc/peers.ts';
import { Peer, startWith, sync } from './peer.ts';

type Act = (peer: Peer) => unknown;

const CARRIED = 'Carried: 5 for, 2 against, 1 abstention';
const COUNT = { count: { yes: 5, no: 2, abstain: 1 } };
const ROLL_CALL = withAnswer(null, { id: 'ada' as PersonId, name: 'Ada' }, 'yes');

const motions = (peer: Peer): Motion[] => motionsOf(peer.editor.state.doc).map(({ motion }) => motion);
const attrsOf = (peer: Peer): unknown => motions(peer).map(({ attrs }) => attrs);

function record(peer: Peer, change: ResultChange, index = 0): void {
  const { state, view } = peer.editor;
  view.dispatch(recordResult(state.tr, present(motions(peer)[index]).pos, change, UNKNOWN_FLOOR));
}

function set(peer: Peer, name: string, value: unknown): void {
  const { state, view } = peer.editor;
  view.dispatch(state.tr.setNodeAttribute(present(motions(peer)[0]).pos, name, value));
}

function choose(peer: Peer, version: number): void {
  peer.doc.transact(present(findFindings(peer.text)[0]?.versions[version]?.choice).apply);
}

function pair(lines = ['before', 'M Buy a van', 'after'], [a, b] = [1, 2]): readonly [Peer, Peer] {
  const start = startWith(lines);
  return [new Peer(start, a), new Peer(start, b)];
}

test('two counts are a conflict, and either can be chosen', () => {
  const [ada, ben] = pair();
  record(ada, COUNT);
  record(ben, { count: { yes: 2, no: 5, abstain: 1 } });
  sync(ada, ben);
  expect(ada.offered).toEqual(['Lost: 2 for, 5 against, 1 abstention', CARRIED]);
  expect(ben.marked[1]).toBe('M «Buy a van»');
  choose(ben, 1);
  sync(ada, ben);
  expect([ada.offered, attrsOf(ada)]).toMatchObject([[], [{ result: COUNT }]]);
});

test('a motion’s own threshold merges with its words, and is not lost to a count that was recorded without it', () => {
  const own = withThreshold(null, { threshold: 'two-thirds', base: 'cast' }, UNKNOWN_FLOOR.conditions);
  const [ada, ben] = pair();
  set(ada, 'result', own);
  ben.after('Buy a').type(' red');
  sync(ada, ben);
  expect([ben.offered, attrsOf(ben)]).toMatchObject([[], [{ result: own }]]);
  const [cy, di] = pair();
  set(cy, 'result', own);
  for (const peer of [cy, di]) record(peer, COUNT);
  sync(cy, di);
  expect(di.offered).toEqual([CARRIED, `${CARRIED} (5 needed: two thirds of the votes cast)`]);
});

test('a count is a vote that attendance has to respect, and a withdrawal is none', () => {
  const [ada] = pair(['M Buy a van', 'M Sell it', 'M Paint it']);
  record(ada, { declared: 'withdrawn' });
  record(ada, COUNT, 1);
  expect(countVotes(ada.doc)).toBe(1);
});

test('the same count twice is no conflict, nor is a mover beside it', () => {
  const [ada, ben] = pair();
  for (const peer of [ada, ben]) record(peer, COUNT);
  set(ben, 'mover', 'cy');
  sync(ada, ben);
  expect([ada.offered, attrsOf(ada)]).toMatchObject([[], [{ result: COUNT, mover: 'cy' }]]);
});

test.each([
  ['mover', 'Moved by'],
  ['seconder', 'Seconded by'],
])('two people as the %s are a conflict', (role, words) => {
  const [ada, ben] = pair();
  const add = (peer: Peer, name: string): unknown => addPerson(peer.doc, () => name.toLowerCase(), { name });
  set(ada, role, add(ada, 'Cy'));
  set(ben, role, add(ben, 'Di'));
  sync(ada, ben);
  expect(ada.offered).toEqual([`${words} Di`, `${words} Cy`]);
  choose(ada, 1);
  sync(ada, ben);
  expect([ben.offered, attrsOf(ben)]).toMatchObject([[], [{ [role]: 'cy' }]]);
});

const DETAILS: Readonly<Record<string, Act>> = {
  count: (peer) => record(peer, COUNT),
  'roll call': (peer) => record(peer, ROLL_CALL),
  ruling: (peer) => record(peer, { declared: 'lost', reason: 'Bylaw 7' }),
  mover: (peer) => set(peer, 'mover', 'cy'),
  seconder: (peer) => set(peer, 'seconder', 'cy'),
  'new amendment': ({ editor: { state, view } }) =>
    view.dispatch(amend(state.tr, present(motionsOf(state.doc)[0]).motion.pos, 'other')),
  'typed amendment': (peer) => peer.before('after').type('Amendment: '),
};
function plain(peer: Peer, words: string): Peer {
  peer.before(words).editor.commands.convertLine('motion');
  return peer;
}
const ENDS: Readonly<Record<string, Act>> = {
  'made plain text': (peer) => plain(peer, 'Buy'),
  'made a decision': (peer) => peer.after('Buy').editor.commands.convertLine('decision'),
  'made an action': (peer) => peer.after('Buy').editor.commands.convertLine('actionItem'),
  'joined to the line above': (peer) => plain(peer, 'Buy').press('Backspace'),
  deleted: (peer) => deleteLines(peer.after('van').editor),
  'deleted key by key': (peer) => peer.select('Buy a van').press('Backspace', 'Backspace', 'Backspace'),
  'deleted and purged': (peer) => {
    deleteLines(peer.after('van').editor);
    purgeDeletedText(peer.doc);
  },
};

describe.each(Object.entries(ENDS))('a motion that is %s', (_, end) => {
  test.each(Object.entries(DETAILS))('stays, in dispute, for a %s that was out of sight', (_, detail) => {
    for (const version of [0, 1]) {
      const [ada, ben] = pair(undefined, version ? [1, 2] : [2, 1]);
      detail(ada);
      end(ben);
      const recorded = attrsOf(ada);
      sync(ada, ben);
      expect([attrsOf(ben), findFindings(ben.text).length]).toEqual([recorded, 1]);
      choose(ben, version);
      sync(ada, ben);
      expect(ada.offered).toEqual([]);
      if (version === 0) expect(attrsOf(ada)).toEqual(recorded);
      else expect(motions(ada).filter(({ attrs }) => !attrs.amendment)).toEqual([]);
    }
  });

  test('goes with the vote that was in sight', () => {
    const [ada, ben] = pair();
    for (const detail of ['count', 'mover']) DETAILS[detail]?.(ada);
    sync(ada, ben);
    end(ben);
    sync(ada, ben);
    expect([ada.offered, attrsOf(ada)]).toEqual([[], []]);
  });
});

test('the choice names the vote and the other kind of line', () => {
  const [ada, ben] = pair();
  record(ada, COUNT);
  ENDS['made an action']?.(ben);
  sync(ada, ben);
  expect(findFindings(ada.text)[0]?.title).toMatch(/^This motion/);
  expect(ada.offered).toEqual([`Motion · ${CARRIED}`, 'Action item, open']);
});

test('a vote on an amendment keeps the motion that it amends', () => {
  const [ada, ben] = pair();
  DETAILS['typed amendment']?.(ada);
  sync(ada, ben);
  record(ada, COUNT, 1);
  ENDS.deleted?.(ben);
  sync(ada, ben);
  expect(ben.marked).toEqual(['before', 'M «Buy a van»', 'M after']);
});

test('a vote outlasts the undoing of its motion', () => {
  const [ada, ben] = pair(['Buy a van']);
  asOneStep(ben.editor.state, () => ben.after('Buy').editor.commands.convertLine('motion'));
  sync(ada, ben);
  record(ada, COUNT);
  ben.editor.commands.undo();
  sync(ada, ben);
  expect([ben.marked[0], attrsOf(ben)]).toMatchObject(['M «Buy a van»', [{ result: COUNT }]]);
});

describe('the wording and reason of a vote', () => {
  const SECRETS = /TOP SECRET|HIDDEN/;
  const text = (bytes: Uint8Array | null): string => new TextDecoder().decode(present(bytes));
  const GONE: Readonly<Record<string, Act>> = {
    deleted: (peer) => deleteLines(peer.after('SECRET').editor),
    converted: (peer) => plain(peer.select('TOP SECRET').press('Backspace'), 'Pay'),
    corrected: (peer) => {
      peer.select('TOP SECRET').press('Backspace');
      set(peer, 'result', { ...motions(peer)[0]?.attrs.result, wording: 'Pay', reason: '' });
    },
  };
  const after = (act: Act): Peer => {
    const [ada, ben] = pair(['M Pay TOP SECRET', 'M Buy a van', 'after']);
    record(ada, { declared: 'carried', reason: 'HIDDEN' });
    record(ada, ROLL_CALL, 1);
    sync(ada, ben);
    act(ben);
    ben.close();
    return ben;
  };

  describe.each(Object.entries(GONE))('that was %s', (_, act) => {
    test.each<[string, (doc: Y.Doc) => unknown]>([
      ['a purge', (doc) => purgeDeletedText(doc)],
      ['an erasure', (doc) => expect(eraseDeletedText(doc, 1 as Instant)).toBe(true)],
    ])('go with %s, and other votes stay', (_, clean) => {
      const peer = after(act);
      const { content, doc } = peer;
      expect(text(encodeWithoutDeleted(doc))).not.toMatch(SECRETS);
      purgeDeletedText(doc, ({ client }) => client !== doc.clientID);
      expect(text(Y.encodeStateAsUpdate(doc)), 'not yet due').toContain('HIDDEN');
      clean(doc);
      expect(text(Y.encodeStateAsUpdate(doc))).not.toMatch(SECRETS);
      expect(peer.content).toEqual(content);
    });
  });

  test('stay through a purge while they are disputed', () => {
    const [ada, ben] = pair();
    record(ada, COUNT);
    record(ben, { declared: 'lost' });
    sync(ada, ben);
    purgeDeletedText(ada.doc);
    expect(ada.offered).toEqual(['Lost', CARRIED]);
  });
});
