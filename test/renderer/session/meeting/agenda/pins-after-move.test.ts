import { describe, expect, test } from 'vitest';
import {
  withBlockAt,
  withCancelled,
  withMove,
  withoutItems,
} from '../../../../../renderer/session/meeting/agenda/moved-days.ts';
import { pinsAfterMove } from '../../../../../renderer/session/meeting/agenda/pins-after-move.ts';
import type { BlockId, ItemId } from '../../../../../shared/domain/ids.ts';
import type { AgendaItem, Day } from '../../../../../shared/domain/meeting.ts';
import { day, item } from '../../../features/plan/builders.ts';

function pins(days: readonly Day[], moved: string, block: string, index: number) {
  const to = { block: block as BlockId, index };
  return pinsAfterMove(days, withMove(days, [moved as ItemId], to), [moved as ItemId]).map(
    ({ item, start }) => [item, start],
  );
}

const flowing = (...ids: readonly string[]): AgendaItem[] =>
  ids.map((id, i) => item(id, i === 0 ? { at: '9:00', duration: '10' } : { duration: '10' }));

describe('pinned starts after a move', () => {
  test('the day begins when it began, with whatever is first now', () => {
    const days = [day('1', flowing('a', 'b', 'c'))];
    expect(pins(days, 'b', '1.0', 0)).toEqual([
      ['b', 540],
      ['a', null],
    ]);
    expect(pins(days, 'a', '1.0', 2)).toEqual([
      ['b', 540],
      ['a', null],
    ]);
    expect(pins(days, 'c', '1.0', 1)).toEqual([]);
  });

  test('an item that leaves for another day leaves its start behind, and keeps it where it fits', () => {
    const days = [day('1', flowing('a', 'b')), day('2', [])];
    expect(pins(days, 'a', '2.0', 0)).toEqual([['b', 540]]);
  });

  test('only the days that an item leaves or comes to are other days after it', () => {
    const days = [day('1', flowing('a', 'b')), day('2', flowing('c')), day('3', flowing('d'))];
    const after = withMove(days, ['b' as ItemId], { block: '3.0' as BlockId, index: 0 });
    expect(after.map((each, index) => each === days[index])).toEqual([false, true, false]);
  });

  test('an item put out of its own order of time flows from its new place', () => {
    const days = [
      day('1', [item('a', { at: '9:00' }), item('b', { at: '10:00' }), item('c', { at: '11:00' })]),
    ];
    expect(pins(days, 'c', '1.0', 1)).toEqual([['c', null]]);
    expect(pins(days, 'a', '1.0', 1)).toEqual([['a', null]]);
  });

  test('a pinned break keeps its start among items that flow', () => {
    const days = [day('1', [...flowing('a', 'b'), item('lunch', { kind: 'break', at: '12:30' }), item('c')])];
    expect(pins(days, 'lunch', '1.0', 1)).toEqual([]);
    expect(pins(days, 'b', '1.0', 3)).toEqual([]);
  });

  test('a day whose first item is taken away begins when it began', () => {
    const days = [day('1', flowing('a', 'b'))];
    expect(pinsAfterMove(days, withoutItems(days, ['a' as ItemId]), [])).toEqual([{ item: 'b', start: 540 }]);
  });

  test('an item pinned for later that is put first begins the day', () => {
    const days = [day('1', [...flowing('a', 'b'), item('c', { at: '13:00' })])];
    expect(pins(days, 'c', '1.0', 0)).toEqual([
      ['c', 540],
      ['a', null],
    ]);
  });

  test('a start after midnight is later than the evening before it', () => {
    const night = [
      item('a', { at: '22:00', duration: '1 h' }),
      item('b'),
      item('c', { at: '0:30', duration: '30' }),
      item('d'),
    ];
    expect(pins([day('1', night)], 'c', '1.0', 1)).toEqual([]);
    expect(pins([day('1', night)], 'c', '1.0', 0)).toEqual([
      ['c', 1320],
      ['a', null],
    ]);
  });

  test('a first item that is cancelled gives its start to the next, and takes it again when it is restored', () => {
    const a = ['a' as ItemId];
    const days = [day('1', flowing('a', 'b'))];
    const cancelled = withCancelled(days, a, 'ill');
    const given = pinsAfterMove(days, cancelled, []);
    expect(given).toEqual([
      { item: 'b', start: 540 },
      { item: 'a', start: null },
    ]);
    const struck = [day('1', [item('a', { cancelled: 'ill' }), item('b', { at: '9:00' })])];
    expect(pinsAfterMove(struck, withCancelled(struck, a, null), a)).toEqual([
      { item: 'a', start: 540 },
      { item: 'b', start: null },
    ]);
    // As older versions left it.
    const both = [day('1', [item('a', { cancelled: 'ill', at: '9:00' }), item('b', { at: '9:00' })])];
    expect(pinsAfterMove(both, withCancelled(both, a, null), a)).toEqual([
      { item: 'a', start: 540 },
      { item: 'b', start: null },
    ]);
  });

  test('a day whose first block goes down, or away, begins when it began', () => {
    const days = [day('1', flowing('a', 'b'), [item('c'), item('d')])];
    const first = '1.0' as BlockId;
    const own = ['a', 'b'] as ItemId[];
    expect(pinsAfterMove(days, withBlockAt(days, first, 1), own)).toEqual([
      { item: 'c', start: 540 },
      { item: 'a', start: null },
    ]);
    expect(pinsAfterMove(days, withBlockAt(days, first, null), [])).toEqual([{ item: 'c', start: 540 }]);
  });

  test('cancelled items neither give nor take a start', () => {
    const days = [day('1', [item('x', { at: '8:00', cancelled: '' }), ...flowing('a', 'b')])];
    expect(pins(days, 'x', '1.0', 2)).toEqual([]);
  });
});
