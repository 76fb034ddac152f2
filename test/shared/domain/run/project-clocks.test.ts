// Where any day is heading: pins hold, nothing starts before what stands before it, and the clocks that change in between
// change nothing of it.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { momentOf } from '../../../../shared/domain/calendar/day-clock.ts';
import type { EventId, ItemId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { projectDay } from '../../../../shared/domain/run/project-day.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { type Instant, MINUTE, type TimeOfDay } from '../../../../shared/domain/time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';
import { anyMeetingDate, anyMeetingZone } from '../clock-changes.ts';

const anyStart = fc.nat(1439) as fc.Arbitrary<number> as fc.Arbitrary<TimeOfDay>;
const anyLengths = fc.array(fc.integer({ min: 1, max: 300 }), { minLength: 2, maxLength: 8 });
const live = (at: Instant) =>
  deriveRun([{ id: 'e' as EventId, at, by: '', type: 'start', item: '0' as ItemId }]);

test('a day that keeps to its plan is neither ahead nor behind, and all starts are where they are planned', () => {
  fc.assert(
    fc.property(anyMeetingDate, anyMeetingZone, anyStart, anyLengths, (date, zone, start, lengths) => {
      const items = lengths.map((length, i) => ({
        ...item(`${i}`, { duration: `${length} min` }),
        start: i === 0 ? start : null,
      }));
      const subject: Day = { ...day('1', items), date };
      const plan = planDay(subject, zone);
      const planned = (id: ItemId) => momentOf(date, plan.slots.get(id)?.from ?? Number.NaN, zone);
      const began = planned('0' as ItemId);
      const { items: ahead, behind, dayOver } = projectDay(subject, plan, live(began), zone, began);
      for (const [id, { start: at }] of ahead) expect(at).toEqual({ at: planned(id) });
      expect([ahead.size, behind, dayOver]).toEqual([lengths.length - 1, 0, 0]);
    }),
  );
});

test('whenever a day began and whatever is pinned: kept starts hold, and no other start is before the one above it', () => {
  const anyItem = fc.record({
    duration: fc.constantFrom('', '15', '30+', '45-60', '1 hour?'),
    start: fc.option(anyStart),
  });
  const late = fc.integer({ min: -60, max: 240 });
  fc.assert(
    fc.property(
      anyMeetingDate,
      anyMeetingZone,
      fc.array(anyItem, { minLength: 2, maxLength: 8 }),
      late,
      fc.nat(300),
      (date, zone, fields, minutes, elapsed) => {
        const items = fields.map(({ duration, start }, i) => ({ ...item(`${i}`, { duration }), start }));
        const subject: Day = { ...day('1', items), date };
        const plan = planDay(subject, zone);
        const began = momentOf(date, (plan.from ?? 540) + minutes, zone);
        const now = (began + elapsed * MINUTE) as Instant;
        const { items: ahead } = projectDay(subject, plan, live(began), zone, now);
        let before = now as number;
        for (const [id, { start, kept, short }] of ahead) {
          expect(short).toBeGreaterThanOrEqual(0);
          if (kept) expect(start.at).toBe(momentOf(date, plan.slots.get(id)?.from ?? Number.NaN, zone));
          else expect(start.at).toBeGreaterThanOrEqual(before);
          before = start.at;
        }
      },
    ),
  );
});
