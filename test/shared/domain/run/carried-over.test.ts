// Tuesday ends in the middle of item b, which is then moved to a later day by hand.

import { expect, test } from 'vitest';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { isMeetingOver } from '../../../../shared/domain/run/meeting-over.ts';
import { nextItem } from '../../../../shared/domain/run/next-item.ts';
import { isReopening } from '../../../../shared/domain/run/off-plan.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { runOrder } from '../../../../shared/domain/run/run-order.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { present } from '../../doc/peers.ts';
import { day, instant, item } from '../../publish/sample-record.ts';
import { A, B, next, plain, start } from '../presses.ts';

const TUESDAY = [
  start('1', instant('2026-03-10T16:00Z'), A),
  next('2', instant('2026-03-10T17:00Z'), A, B),
  plain('3', instant('2026-03-10T18:00Z'), 'end'),
];
const agenda = (...later: string[]) => [
  day('tue', '2026-03-10', [item('a')]),
  ...later.map((ids, i) =>
    day(
      `day ${i}`,
      `2026-03-1${i + 1}`,
      [...ids].map((id) => item(id)),
    ),
  ),
];

test.each(['bcd', 'cbd', 'cdb'])(
  'the last day, as %s, is yet to begin and goes through every item',
  (ids) => {
    const days = agenda(ids);
    const events: RunEvent[] = [...TUESDAY];
    expect(isMeetingOver(days, deriveRun(events))).toBe(false);
    expect(isReopening(days, present(days[1]), deriveRun(events))).toBe(false);
    const taken: ItemId[] = [];
    for (let hour = 10; hour < 15; hour += 1) {
      const [to, from] = [nextItem(runOrder(days), deriveRun(events))?.item.id, taken.at(-1)];
      if (!to) break;
      const when = instant(`2026-03-11T${hour}:00Z`);
      events.push(from ? next(`${hour}`, when, from, to) : start(`${hour}`, when, to));
      taken.push(to);
    }
    expect(taken.join('')).toBe(ids);
    expect(isMeetingOver(days, deriveRun([...events, plain('9', instant('2026-03-11T15:00Z'), 'end')]))).toBe(
      true,
    );
  },
);

test('Start does not pass over a middle day that has received the item', () => {
  expect(nextItem(runOrder(agenda('cb', 'd')), deriveRun(TUESDAY))?.item.id).toBe('c');
});

test('a last day that was held whole on the day before is over', () => {
  expect(isMeetingOver(agenda('b'), deriveRun(TUESDAY))).toBe(true);
});
