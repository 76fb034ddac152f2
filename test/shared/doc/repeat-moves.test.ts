import fc from 'fast-check';
import { expect, test } from 'vitest';
import { repeatMoves } from '../../../shared/doc/series/repeat-moves.ts';

function repeated(target: string, was: string, now: string, pinned = '') {
  const list = [...target].map((id) => ({ id }));
  repeatMoves(list, [...was], [...now], ({ id }) => pinned.includes(id));
  return list.map(({ id }) => id).join('');
}

test('a list that had the old order gets the new one', () => {
  const order = fc.shuffledSubarray([...'abcdefg'], { minLength: 7 }).map((ids) => ids.join(''));
  fc.assert(
    fc.property(order, order, (was, now) => void expect(repeated(was, was, now)).toBe(now)),
    { seed: 1 },
  );
});

test('a move leaves the order that the other list has among the other entries', () => {
  expect(repeated('bacd', 'abcd', 'abdc')).toBe('badc');
  expect(repeated('cbxda', 'abcd', 'dabc')).toBe('dcbxa');
});

test('an entry that a person has placed stays, and nothing else moves for it', () => {
  expect(repeated('abcd', 'abcd', 'bcda', 'a')).toBe('abcd');
});
