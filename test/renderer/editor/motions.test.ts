// @vitest-environment happy-dom
import { describe, expect, test, vi } from 'vitest';
import { removesVote } from '../../../renderer/editor/line-guard.ts';
import { motionsOf, recordResult } from '../../../renderer/editor/motions/motions.ts';
import type { PersonId } from '../../../shared/domain/ids.ts';
import { UNKNOWN_FLOOR } from '../../../shared/domain/voting/quorum.ts';
import {
  changeResult,
  type ResultChange,
  withAnswer,
  withCount,
} from '../../../shared/domain/voting/record-vote.ts';
import { countOf, type MotionResult } from '../../../shared/domain/voting/result.ts';
import { PLAIN_COUNTING } from '../../../shared/domain/voting/rules.ts';
import { present } from '../../shared/doc/peers.ts';
import { Peer, startWith } from './merge/peer.ts';

const fresh = (): Peer => new Peer(startWith([]), 1);
const facts = ({ editor }: Peer): string[] =>
  [...editor.view.dom.querySelectorAll('[aria-live] > div')].map(({ textContent }) => textContent);
const CARRIED = 'Carried: 5 for, 2 against, 1 abstention';

async function command(peer: Peer, typed: string, label: string): Promise<Peer> {
  peer.type(` /${typed}`);
  await vi.waitFor(() => expect(document.querySelector('[role=option]')?.textContent).toContain(label));
  return peer.press('Enter');
}

describe('typing', () => {
  test.each([
    ['Buy a van 5-2-1', CARRIED],
    ['Buy a van, unanimous', 'Carried unanimously'],
    ['Buy a van, einstimmig', 'Carried unanimously'],
    ['Buy a van (à l’unanimité)', 'Carried unanimously'],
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

  test.each([
    ['Buy a van 5-2-1', 1],
    ['Buy a van', 0],
  ])('making "%s" plain text reports %i removed votes', (typed, count) => {
    const peer = fresh().type(`m: ${typed}`).press('Enter').before('Buy');
    const removed: unknown[] = [];
    peer.editor.on('transaction', ({ transaction }) => removed.push(removesVote(transaction)));
    peer.editor.commands.convertLine('motion');
    expect([peer.outline[0], removed.filter(Boolean).length]).toEqual(['Buy a van', count]);
  });

  test('counts below go to the amendment, then to its motion', () => {
    const peer = fresh().type('m: Buy a van').press('Enter').type('Amendment: Lease a van').press('Enter');
    peer.type('5-2-1').press('Enter').type('2-6').press('Enter').type('3-3').press('Enter');
    expect(facts(peer)).toEqual([
      'As amended: Lease a van',
      'Lost: 2 for, 6 against, no abstentions recorded',
      CARRIED,
      '“3-3” disagrees with the recorded vote. Correct the text or the vote.',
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

test('an amendment needs a majority where its motion needs two thirds', () => {
  const peer = fresh().type('m: Buy a van').press('Enter').type('Amendment: Lease a van');
  const rules = { ...PLAIN_COUNTING, threshold: 'two-thirds' } as const;
  const floor = { voters: [], conditions: { rules, members: 9, present: 9 } };
  const { state, view } = peer.editor;
  const { tr } = state;
  for (const { motion } of motionsOf(state.doc).toReversed())
    recordResult(tr, motion.pos, { count: { yes: 5, no: 4, abstain: 0 } }, floor);
  view.dispatch(tr);
  expect(facts(peer)).toEqual([
    'As amended: Lease a van',
    'Lost: 5 for, 4 against, 0 abstentions (6 needed: two thirds of the votes cast)',
    'Carried: 5 for, 4 against, 0 abstentions',
  ]);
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
