import { expect, test } from 'vitest';
import {
  canShift,
  parseShift,
  shiftStarts,
} from '../../../../../renderer/features/plan/logic/shift-starts.ts';
import { addSlot } from '../../../../../shared/doc/commands/items.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import { planDay } from '../../../../../shared/domain/plan/plan-times.ts';
import type { TimeOfDay } from '../../../../../shared/domain/time.ts';
import { createScene, newId, present } from '../../../../shared/doc/peers.ts';
import { day, item } from '../builders.ts';

const subject = day('1', [
  item('a', { at: '9:00', duration: '30' }),
  item('b', { duration: '30' }),
  item('c', { duration: '30' }),
  item('lunch', { kind: 'break', at: '12:00' }),
]);

function shifted(items: readonly string[], by: number) {
  const pins = shiftStarts(subject, planDay(subject, null), null, items as ItemId[], by);
  return pins.map(({ item: id, start }) => [id, start]);
}

test('pinned starts move; of items that flow the first is held where it goes', () => {
  expect(shifted(['a', 'b'], 15)).toEqual([['a', 555]]);
  expect(shifted(['b', 'c'], -10)).toEqual([['b', 560]]);
  expect(shifted(['b', 'lunch'], 30)).toEqual([
    ['b', 600],
    ['lunch', 750],
  ]);
});

test('the slots of a round, and what has no start yet, cannot begin later', () => {
  const { doc, item } = createScene();
  const untimed = item();
  const round = item({ kind: 'round', start: 540 as TimeOfDay });
  const slot = present(addSlot(doc, newId, round, {}));
  const can = (...items: ItemId[]) => canShift(readMeeting(doc), items);
  expect([can(round), can(untimed), can(round, slot)]).toEqual([true, false, false]);
});

test.each([
  ['15', 15],
  ['+15 min', 15],
  ['-1 h', -60],
  ['−20', -20],
  ['10 earlier', -10],
  ['1 h 15 later', 75],
  ['0', null],
  ['', null],
  ['soon', null],
  ['15-30', null],
])('%j is %j', (text, by) => {
  expect(parseShift(text)).toBe(by);
});
