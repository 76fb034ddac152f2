// Planned times where clocks change: checked against Temporal over a table of zones and dates.

import fc from 'fast-check';
import { Temporal } from 'temporal-polyfill';
import { expect, test } from 'vitest';
import { momentOf } from '../../../../shared/domain/calendar/day-clock.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { formatClock, planDay } from '../../../../shared/domain/plan/plan-times.ts';
import {
  type CalendarDate,
  type TimeOfDay,
  type TimeZone,
  timeOfDay,
} from '../../../../shared/domain/time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';
import { anyMeetingDate, anyMeetingZone, clocksAt } from '../clock-changes.ts';

const BERLIN = 'Europe/Berlin' as TimeZone;

function on(date: string, ...items: Parameters<typeof item>[1][]): Day {
  return {
    ...day(
      '1',
      items.map((fields, i) => item(`${i}`, fields)),
    ),
    date: date as CalendarDate,
  };
}

function times(subject: Day, zone: TimeZone | null): string[] {
  return [...planDay(subject, zone).slots.values()].map(
    ({ start, end }) => `${formatClock(start ?? 0)}-${formatClock(end ?? 0)}`,
  );
}

test('an hour that begins at 01:30 in the night of summer time ends at 03:30', () => {
  const subject = on('2026-03-29', { at: '1:30', duration: '60' }, { duration: '30' });
  expect(times(subject, BERLIN)).toEqual(['01:30-03:30', '03:30-04:00']);
  expect(times(subject, null)).toEqual(['01:30-02:30', '02:30-03:00']);
});

test('in the night in which clocks go back an hour is not lost and none is waited for', () => {
  const subject = on('2026-10-24', { at: '23:00', duration: '4 h' }, { at: '2:30', duration: '30' });
  expect(times(subject, BERLIN)).toEqual(['23:00-02:00 +1', '02:30 +1-03:00 +1']);
  expect(planDay(subject, BERLIN).slots.get(subject.blocks[0]?.items[1]?.id ?? item('').id)).toMatchObject({
    overlap: 0,
    gap: 30,
  });
});

const anyStart = fc.nat(1439) as fc.Arbitrary<number> as fc.Arbitrary<TimeOfDay>;
const anyLengths = fc.array(fc.integer({ min: 0, max: 400 }), { minLength: 1, maxLength: 8 });

test('items follow one another by real minutes, whatever the clocks do', () => {
  fc.assert(
    fc.property(anyMeetingDate, anyMeetingZone, anyStart, anyLengths, (date, zone, start, lengths) => {
      const subject = on(date, ...lengths.map((length) => ({ duration: `${length} min` })));
      const [first, ...rest] = subject.blocks[0]?.items ?? [];
      if (!first) return;
      const pinned = day('1', [{ ...first, start }, ...rest]);
      const plan = planDay({ ...pinned, date }, zone);
      let at = Temporal.PlainDate.from(date).toPlainDateTime().add({ minutes: start }).toZonedDateTime(zone);
      for (const [i, slot] of [...plan.slots.values()].entries()) {
        expect(slot.start).toBe(clocksAt(at.epochMilliseconds as ReturnType<typeof momentOf>, date, zone));
        expect(momentOf(date, slot.from ?? Number.NaN, zone)).toBe(at.epochMilliseconds);
        at = at.add({ minutes: lengths[i] ?? 0 });
        expect((slot.to ?? 0) - (slot.from ?? 0)).toBe(lengths[i]);
      }
    }),
  );
});

test('pinning an item where it is moves nothing', () => {
  fc.assert(
    fc.property(
      anyMeetingDate,
      anyMeetingZone,
      anyStart,
      anyLengths,
      fc.nat(7),
      (date, zone, start, lengths, n) => {
        const loose = lengths.map((length, i) => item(`${i}`, { duration: `${length} min` }));
        const items = loose.map((each, i) => (i === 0 ? { ...each, start } : each));
        const before = planDay({ ...day('1', items), date }, zone);
        const at = n % items.length;
        const shown = before.slots.get(item(`${at}`).id)?.start ?? 0;
        const pinned = items.map((each, i) => (i === at ? { ...each, start: timeOfDay(shown) } : each));
        const after = planDay({ ...day('1', pinned), date }, zone);
        expect([...after.slots.values()].map(({ from }) => from)).toEqual(
          [...before.slots.values()].map(({ from }) => from),
        );
      },
    ),
  );
});
