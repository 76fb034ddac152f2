import { expect, test } from 'vitest';
import { railLine } from '../../../../../renderer/features/run/rail/rail-line.ts';
import { plannedDay } from '../../../../../renderer/session/meeting/agenda/day-plan.ts';
import { timeFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { hasPlannedLength, planDay } from '../../../../../shared/domain/plan/plan-times.ts';
import { projectDay } from '../../../../../shared/domain/run/project-day.ts';
import { deriveRun } from '../../../../../shared/domain/run/run-state.ts';
import type { Instant, TimeZone } from '../../../../../shared/domain/time.ts';
import { present } from '../../../../shared/doc/peers.ts';
import { start } from '../../../../shared/domain/presses.ts';
import { day, item } from '../../plan/builders.ts';

const zone = 'UTC' as TimeZone;
const at = (minutes: number) => Date.UTC(2026, 2, 10, 10, minutes, 5) as Instant;

/** Time and note of each row, so many minutes after 10:00; the first item began at `since`. */
function rows(items: readonly AgendaItem[], since: number, now: number): readonly string[] {
  const today = day('d', items);
  const [state, plan] = [deriveRun([start('1', at(since), present(items[0]).id)]), planDay(today, zone)];
  const projection = projectDay(today, plan, state, zone, at(now));
  return items.map((each) => {
    const { time, note, isRough } = railLine({
      ...{
        item: each,
        format: plannedDay(timeFormat({ ownZone: zone, zoneChoice: 'own' }, zone), today),
        isTimed: hasPlannedLength(today),
        state,
        passed: new Set(),
      },
      ...{ slot: plan.slots.get(each.id), projected: projection.items.get(each.id) },
    });
    return (isRough ? 'about ' : '') + time + note;
  });
}

const timed = [item('a', { at: '10:00', duration: '30' }), item('b', { duration: '30' })];

test('a row has one time: the planned one while that holds, else the expected one', () => {
  const three = [...timed, item('c', { duration: '30' })];
  expect(rows(three, 0, 0)).toEqual(['10:00', '10:30', '11:00']);
  expect(rows(three, 7, 8)).toEqual(['10:07', '10:37', '11:07']);
});

test('a fixed start holds until it has passed, and what cannot begin before it says so', () => {
  const fixed = [...timed, item('c', { at: '10:35', duration: '10' })];
  expect(rows(fixed, 10, 11)).toEqual(['10:10', 'Won’t fit', '10:35']);
  expect(rows(fixed, 10, 36)).toEqual(['10:10', '10:40', '11:10']);
});

test('what waits for an item without a duration has an estimated time, unless its start is fixed', () => {
  const open = [item('a', { at: '10:00' }), item('b', { duration: '10' }), item('c', { at: '11:00' })];
  expect(rows(open, 0, 20)).toEqual(['10:00', 'about 10:20', '11:00']);
});

test('times are estimates from a coming item without a duration up to the next fixed start', () => {
  const later = [item('d', { duration: '5' }), item('e', { at: '12:00', duration: '5' }), item('f')];
  expect(rows([...timed, item('c'), ...later], 0, 0).slice(2)).toEqual([
    '11:00',
    'about 11:00',
    '12:00',
    '12:05',
  ]);
});

test('the review that a series adds takes no time, and later times are estimates only while it runs', () => {
  const rest = [item('b', { duration: '10' }), item('c', { duration: '10' })];
  expect(rows([present(timed[0]), item('review'), ...rest], 0, 0)).toEqual([
    '10:00',
    '10:30',
    '10:30',
    '10:40',
  ]);
  expect(rows([item('review', { at: '10:00' }), ...rest], 0, 4)).toEqual([
    '10:00',
    'about 10:04',
    'about 10:14',
  ]);
});

test('a day without any duration has no times to estimate', () => {
  expect(rows([item('a', { at: '10:00' }), item('b'), item('c')], 0, 20)).toEqual(['10:00', '', '']);
});
