import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  findPlace,
  isSamePlace,
  placesIn,
  type Step,
  stepTarget,
} from '../../../../../renderer/session/meeting/agenda/move-target.ts';
import { withMove } from '../../../../../renderer/session/meeting/agenda/moved-days.ts';
import type { Place } from '../../../../../shared/doc/commands/item-places.ts';
import type { BlockId, ItemId } from '../../../../../shared/domain/ids.ts';
import { day, item } from '../../../features/plan/builders.ts';

const id = (text: string) => text as ItemId;
const at = (block: string, index: number): Place => ({ block: block as BlockId, index });

const days = [day('1', [item('a'), item('b')], [], [item('c')]), day('2', [item('d')]), day('3')];

describe('one step', () => {
  test.each<[string, Step, Place | null]>([
    ['b', 'up', at('1.0', 0)],
    ['a', 'down', at('1.0', 1)],
    ['b', 'down', at('1.1', 0)],
    ['c', 'up', at('1.1', 0)],
    ['a', 'up', null],
    ['c', 'down', null],
    ['c', 'day-after', at('2.0', 0)],
    ['d', 'day-before', at('1.2', 1)],
    ['d', 'day-after', null],
    ['gone', 'up', null],
  ])('%s %s', (what, step, expected) => {
    expect(stepTarget(days, [id(what)], step)).toEqual(expected);
  });

  test('down and up again is where it was', () => {
    const sizes = fc.array(fc.nat(3), { minLength: 1, maxLength: 4 });
    fc.assert(
      fc.property(sizes, fc.nat(), (counts, pick) => {
        let n = 0;
        const start = [
          day('x', ...counts.map((count) => Array.from({ length: count }, () => item(`i${n++}`)))),
        ];
        if (n === 0) return;
        const what = id(`i${pick % n}`);
        const down = stepTarget(start, [what], 'down');
        if (!down) return;
        const after = withMove(start, [what], down);
        const found = findPlace(after, what);
        expect(found && isSamePlace({ block: found.block.id, index: found.index }, down)).toBe(true);
        const up = stepTarget(after, [what], 'up');
        expect(up && withMove(after, [what], up)).toEqual(start);
      }),
    );
  });
});

describe('rounds and several at once', () => {
  const round = item('round', { kind: 'round', slots: [item('s'), item('t')] });
  const one = [day('1', [item('a'), round, item('b'), item('c')])];
  const inRound = (index: number): Place => ({ round: id('round'), index });

  test.each<[string[], Step, Place | null]>([
    [['a'], 'into-round', inRound(0)],
    [['b'], 'into-round', inRound(2)],
    [['c'], 'into-round', null],
    [['round'], 'into-round', null],
    [['s'], 'out-of-round', at('1.0', 2)],
    [['s'], 'up', at('1.0', 1)],
    [['t'], 'up', inRound(0)],
    [['t'], 'down', at('1.0', 2)],
    [['a'], 'out-of-round', null],
    [['b', 'c'], 'up', at('1.0', 1)],
    [['a', 'b'], 'down', at('1.0', 2)],
  ])('%j %s', (what, step, expected) => {
    expect(stepTarget(one, what.map(id), step)).toEqual(expected);
  });

  test('what moves together stands together, slots and items alike', () => {
    const [moved] = withMove(one, ['a', 't'].map(id), at('1.0', 1));
    expect(moved?.blocks[0]?.items.map((each) => [each.id, each.slots.length])).toEqual([
      ['round', 1],
      ['a', 0],
      ['t', 0],
      ['b', 0],
      ['c', 0],
    ]);
  });
});

test('the places of a day are all those that would move the item', () => {
  const [first] = days;
  if (!first) throw new Error('there is a first day');
  const named = placesIn(first, [id('a')]).map(
    ({ place, after }) => `${place.block}@${place.index}<${after ?? ''}`,
  );
  expect(named).toEqual(['1.0@1<b', '1.1@0<', '1.2@0<', '1.2@1<c']);
  expect(placesIn(first, [])).toHaveLength(6);
});
