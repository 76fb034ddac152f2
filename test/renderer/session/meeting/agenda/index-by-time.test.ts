import { expect, test } from 'vitest';
import { indexByTime } from '../../../../../renderer/session/meeting/agenda/index-by-time.ts';
import { timeFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import type { BlockId } from '../../../../../shared/domain/ids.ts';
import { parseClock } from '../../../../../shared/domain/plan/plan-times.ts';
import type { TimeZone } from '../../../../../shared/domain/time.ts';
import { day, item } from '../../../features/plan/builders.ts';

const times = timeFormat({ ownZone: 'UTC' as TimeZone, zoneChoice: 'own' });
const evening = day('1', [
  item('dinner', { at: '19:00', duration: '4 h' }),
  item('talk', { at: '23:00', duration: '50' }),
  item('walk', { at: '1:00', duration: '30' }),
]);

test.each([
  ['18:00', 0],
  ['21:00', 1],
  ['23:55', 2],
  ['0:30', 2],
  ['2:00', undefined],
])('an entry at %s comes in the order of time, past midnight too', (start, index) => {
  expect(indexByTime(evening, times, '1.0' as BlockId, parseClock(start))).toBe(index);
});

test('without a start it comes last', () => {
  expect(indexByTime(evening, times, '1.0' as BlockId, null)).toBeUndefined();
});
