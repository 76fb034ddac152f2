import { expect, onTestFinished, test, vi } from 'vitest';
import { now } from '../../../renderer/platform/clock.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';

test('a clock that gives fractions of a millisecond still has a date', () => {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.parse('2026-03-10T22:59:59.999Z') + 0.5);
  onTestFinished(() => clock.mockRestore());
  expect(wallTime(now(), 'Europe/Berlin' as never)).toEqual({ date: '2026-03-10', minutes: 23 * 60 + 59 });
});
