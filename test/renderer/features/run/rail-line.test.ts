import { expect, test } from 'vitest';
import { railLine } from '../../../../renderer/features/run/rail-line.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { projectDay } from '../../../../shared/domain/run/project-day.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { usualPace } from '../../../../shared/domain/run/usual-pace.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { A, B, start } from '../../../shared/domain/presses.ts';
import { day, item } from '../plan/builders.ts';

test('a fixed start warns before its time, and after it as overdue', () => {
  const zone = 'UTC' as TimeZone;
  const pinned = item('b', { at: '10:30', duration: '10' });
  const today = day('d', [item('a', { at: '10:00', duration: '30' }), pinned]);
  const at = (minutes: number) => Date.UTC(2026, 2, 10, 10, minutes, 5) as Instant;
  const [state, plan] = [deriveRun([start('1', at(10), A)]), planDay(today, zone)];
  const about = (now: Instant) => {
    const projected = projectDay(today, plan, state, zone, now, usualPace([today], state)).items.get(B);
    const facts = { item: pinned, date: today.date, slot: plan.slots.get(B), presenters: '' };
    return railLine({ ...facts, state, passed: new Set(), zone, projected }).about;
  };
  expect([29, 30, 31].map((minutes) => about(at(minutes)))).toEqual([
    'Fixed start, 10 min short',
    'Fixed start, due now',
    'Fixed start, 1 min overdue',
  ]);
});
