// @vitest-environment happy-dom
import { describe, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { motionsOf, recordResult } from '../../../renderer/editor/motions/motions.ts';
import { deleteLines } from '../../../renderer/editor/move/line-acts.ts';
import { findFindings } from '../../../renderer/editor/review/findings.ts';
import { eraseDeletedText } from '../../../shared/doc/erase.ts';
import { encodeWithoutDeleted } from '../../../shared/doc/without-deleted.ts';
import type { PersonId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { UNKNOWN_FLOOR } from '../../../shared/domain/voting/quorum.ts';
import {
  changeResult,
  type ResultChange,
  withAnswer,
  withCount,
} from '../../../shared/domain/voting/record-vote.ts';
import { countOf, type MotionResult } from '../../../shared/domain/voting/result.ts';
import { present } from '../../shared/doc/peers.ts';
import { Peer, startWith, sync } from './merge/peer.ts';

const fresh = (): Peer => new Peer(startWith([]), 1);
const facts = ({ editor }: Peer): string[] =>
  [...editor.view.dom.querySelectorAll('[aria-live] > div')].map(({ textContent }) => textContent);
const CARRIED = 'Carried: 5 for, 2 against, 1 abstention';

function record(peer: Peer, change: ResultChange): void {
  const { state, view } = peer.editor;
  view.dispatch(recordResult(state.tr, present(motionsOf(state.doc)[0]).motion.pos, change, UNKNOWN_FLOOR));
}

async function command(peer: Peer, typed: string, label: string): Promise<Peer> {
  peer.type(` /${typed}`);
  await vi.waitFor(() => expect(document.querySelector('[role=option]')?.textContent).toContain(label));
  return peer.press('Enter');
}

describe('typing', () => {
  test.each([
    ['Buy a van 5-2-1', CARRIED],
    ['Buy a van, unanimous', 'Carried unanimously'],
    ['Buy a van einstimmig', 'Carried unanimously'],
    ['Buy a van à l’unanimité', 'Carried unanimously'],
  ])('"%s" and Enter records the vote', (typed, result) => {
    const peer = fresh().type(`Motion: ${typed}`).press('Enter');
    expect([peer.outline[0], facts(peer)]).toEqual(['M Buy a van', [result]]);
  });

  test.each(['Open 9-5', 'Meet on 2027-1-5', 'Meet on 01-02-27', 'Votes must be unanimous'])(
    '"%s" stays words',
    (words) => {
      const peer = fresh().type(`m: ${words}`).press('Enter');
      expect([peer.outline[0], facts(peer)]).toEqual([`M ${words}`, []]);
    },
  );

  test('Backspace takes a count back, and Enter then leaves it', () => {
    const peer = fresh().type('m: Play 4-4-2').press('Enter', 'Backspace', 'Enter');
    expect([peer.outline[0], facts(peer)]).toEqual(['M Play 4-4-2', []]);
  });

  test('counts below go to the amendment, then to its motion', () => {
    const peer = fresh().type('m: Buy a van').press('Enter').type('Amendment: Lease a van').press('Enter');
    peer.type('5-2-1').press('Enter').type('2-6').press('Enter').type('3-3').press('Enter');
    expect(facts(peer)).toEqual([
      'As amended: Lease a van',
      'Lost: 2 for, 6 against, 0 abstentions',
      CARRIED,
    ]);
    expect(peer.outline.filter(Boolean)).toEqual(['M Buy a van', 'M Lease a van', '3-3']);
  });

  test('commands amend and withdraw', async () => {
    const peer = (await command(fresh().type('m: Buy a van'), 'amend', 'Amend')).type('now');
    await command(peer, 'withdrawn', 'Withdrawn');
    expect([peer.outline.filter(Boolean), facts(peer)]).toEqual([
      ['M Buy a van', 'M Buy a van now '],
      ['Withdrawn'],
    ]);
  });

  test('a vote stays when the wording changes, and says so', () => {
    const peer = fresh().type('m: Buy a van 5-2-1').press('Enter').after('Buy a').type(' red');
    expect(facts(peer)).toEqual([CARRIED, 'The wording changed since the vote. It was: Buy a van']);
  });
});

test('a roll call counts answers, and a corrected count keeps recusals and conditions', () => {
  let result: MotionResult | null = null;
  const change = (patch: ResultChange, present: number): MotionResult | null =>
    changeResult(result, patch, { ...UNKNOWN_FLOOR.conditions, present }, 'Van');
  for (const [name, answer] of [
    ['Ada', 'recused'],
    ['Ben', 'no'],
    ['Cy', 'yes'],
    ['Ben', 'yes'],
  ] as const)
    result = change(withAnswer(result, { id: name as PersonId, name }, answer), 3);
  expect(countOf(present(result))).toEqual({ yes: 2, no: 0, abstain: 0 });
  expect(change(withCount(result, 'unanimous'), 9)).toMatchObject({ present: 3, ballots: [{ name: 'Ada' }] });
});

describe('apart', () => {
  const pair = (): readonly [Peer, Peer] => {
    const start = startWith(['before', 'M Buy a van', 'after']);
    return [new Peer(start, 1), new Peer(start, 2)];
  };

  test('two counts are a conflict, and either can be chosen', () => {
    const [ada, ben] = pair();
    record(ada, { count: { yes: 5, no: 2, abstain: 1 } });
    record(ben, { count: { yes: 2, no: 5, abstain: 1 } });
    sync(ada, ben);
    expect(ada.offered).toEqual(['Lost: 2 for, 5 against, 1 abstention', CARRIED]);
    expect(ben.marked[1]).toBe('M «Buy a van»');
    ben.doc.transact(present(findFindings(ben.text)[0]?.versions[1]?.choice).apply);
    sync(ada, ben);
    expect([ada.offered, facts(ada)]).toEqual([[], [CARRIED]]);
  });

  test('the same count twice is no conflict', () => {
    const peers = pair();
    for (const peer of peers) record(peer, { count: { yes: 5, no: 2, abstain: 1 } });
    sync(...peers);
    expect([peers[0].offered, facts(peers[0])]).toEqual([[], [CARRIED]]);
  });

  test('a vote keeps a motion that somebody deleted without seeing it', () => {
    const [ada, ben] = pair();
    record(ada, { count: { yes: 5, no: 2, abstain: 1 } });
    deleteLines(ben.after('van').editor);
    sync(ada, ben);
    expect([ben.marked[1], facts(ben)]).toEqual(['M «Buy a van»', [CARRIED]]);
    ben.doc.transact(present(findFindings(ben.text)[0]?.versions[1]?.choice).apply);
    sync(ada, ben);
    expect([ada.outline, ada.offered]).toEqual([['before', 'after'], []]);
  });

  test('erasing reaches the wording and reason of a deleted motion, and keeps a shown roll call', () => {
    const peer = new Peer(startWith(['M Pay TOP SECRET', 'M Buy a van', 'after']), 1);
    record(peer, { declared: 'carried', reason: 'HIDDEN' });
    deleteLines(peer.after('SECRET').editor);
    record(peer, withAnswer(null, { id: 'ada' as PersonId, name: 'Ada' }, 'yes'));
    peer.close();
    const { content } = peer;
    const text = (bytes: Uint8Array | null): string => new TextDecoder().decode(present(bytes));
    expect(text(Y.encodeStateAsUpdate(peer.doc))).toContain('HIDDEN');
    expect(text(encodeWithoutDeleted(peer.doc))).not.toMatch(/TOP SECRET|HIDDEN/);
    expect(eraseDeletedText(peer.doc, 1 as Instant)).toBe(true);
    expect(text(Y.encodeStateAsUpdate(peer.doc))).not.toMatch(/TOP SECRET|HIDDEN/);
    expect(peer.content).toEqual(content);
  });
});
