import { describe, expect, test } from 'vitest';
import { instantOf } from '../../../../shared/domain/calendar/zones.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { parseClock } from '../../../../shared/domain/plan/plan-times.ts';
import { announcedPlan } from '../../../../shared/domain/run/announced-plan.ts';
import { pressesToReset } from '../../../../shared/domain/run/corrections.ts';
import { keptOffset, paceWarning } from '../../../../shared/domain/run/pace-warning.ts';
import { projectDay } from '../../../../shared/domain/run/project-day.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { reportRun } from '../../../../shared/domain/run/run-report.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { type CalendarDate, type Instant, minutes, type TimeZone } from '../../../../shared/domain/time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';
import { A, B, C, next, plain, shift, start, undo } from '../presses.ts';

const ZONE = 'America/Phoenix' as TimeZone;
const TOMORROW = '2026-03-11' as CalendarDate;
const first = item('a', { at: '09:00', duration: '30' });
const FLOWING = day('d', [first, item('b', { duration: '30' })]);
const withFixed = (at: string) =>
  day('d', [first, item('b', { duration: '30' }), item('c', { at, duration: '15' })]);
const at = (clock: string, date = FLOWING.date) => instantOf(date, parseClock(clock) ?? Number.NaN, ZONE);
const begun = (clock: string) => start('1', at(clock), A);

function look(today: Day, now: Instant, ...presses: readonly RunEvent[]) {
  const run = deriveRun(presses);
  const plan = announcedPlan(today, run, ZONE);
  const projection = projectDay(today, plan, run, ZONE, now);
  return { plan, projection, warning: paceWarning({ day: today, plan, run, zone: ZONE, now }, projection) };
}
const warning = (today: Day, now: string, ...presses: readonly RunEvent[]) =>
  look(today, at(now), ...presses).warning;

describe('nothing is said', () => {
  test('on time, a little late or ahead', () => {
    for (const clock of ['09:00', '09:04', '08:45']) expect(warning(FLOWING, clock, begun(clock))).toBeNull();
  });

  test('of a delay that free time absorbs', () => {
    expect(warning(withFixed('10:30'), '09:20', begun('09:20'))).toBeNull();
  });

  test('of a start on time with the second item, because the first was skipped', () => {
    expect(warning(FLOWING, '09:02', start('1', at('09:00'), B))).toBeNull();
  });

  test('without planned times', () => {
    expect(warning(day('d', [item('a', { duration: '5' })]), '11:00', begun('09:00'))).toBeNull();
  });

  test('of a meeting without a time limit, whenever it starts and ends', () => {
    const open = day('d', [item('a', { at: '09:00' }), item('b')]);
    expect(look(open, at('23:00'), begun('19:27'))).toMatchObject({
      warning: null,
      projection: { behind: null, end: null },
    });
    const ended = deriveRun([begun('09:00'), plain('2', at('11:00'), 'end')]);
    expect(reportRun([open], ended, ZONE)[0]?.late).toBeNull();
  });

  test('of the time that an item without a limit takes', () => {
    const open = day('d', [item('a', { at: '09:00' }), item('b', { duration: '10' })]);
    const moved = [begun('09:00'), next('2', at('09:40'), A, B)];
    expect(warning(open, '09:39', begun('09:00'))).toBeNull();
    expect(warning(open, '09:45', ...moved)).toBeNull();
    expect(warning(open, '09:56', ...moved)).toMatchObject({ behind: minutes(6) });
  });
});

describe('a day is late', () => {
  test('from five minutes on, a short one from two', () => {
    expect(warning(FLOWING, '09:35', begun('09:00'))).toEqual({
      kind: 'late',
      behind: minutes(5),
      missed: null,
    });
    const standUp = day('d', [item('a', { at: '09:00', duration: '15' })]);
    expect(warning(standUp, '09:16', begun('09:00'))).toBeNull();
    expect(warning(standUp, '09:17', begun('09:00'))).toMatchObject({ behind: minutes(2) });
  });

  test('by the minutes that clocks show: an end at 10:08 and 40 seconds is 8 behind 10:00', () => {
    const { warning } = look(FLOWING, (at('09:38') + 40_000) as Instant, begun('09:00'));
    expect(warning).toMatchObject({ behind: minutes(8) });
  });

  test('for a fixed start, before and after its time', () => {
    const missed = { item: C, at: at('10:00') };
    expect(warning(withFixed('10:00'), '09:40', begun('09:00'))).toMatchObject({
      behind: minutes(10),
      missed: { ...missed, hasPassed: false },
    });
    expect(warning(withFixed('10:00'), '10:01', begun('09:00'))).toMatchObject({
      missed: { ...missed, hasPassed: true },
    });
  });

  test('for a fixed start that the plan overruns only when that is near', () => {
    const presses = [begun('09:00'), next('2', at('09:30'), A, B)];
    expect(warning(withFixed('09:50'), '09:31', ...presses)).toBeNull();
    expect(warning(withFixed('09:50'), '09:36', ...presses)).toMatchObject({
      behind: null,
      missed: { item: C },
    });
  });
});

describe('a start far off the plan', () => {
  const today = withFixed('10:00');
  const evening = begun('19:27');
  const moved = shift('2', at('19:28'), 'd', 627);

  test('is asked about, late or early, and is not called behind', () => {
    expect(warning(today, '19:40', evening)).toEqual({ kind: 'off-plan', minutes: 627 });
    expect(warning(today, '08:00', begun('08:00'))).toEqual({ kind: 'off-plan', minutes: -60 });
    expect(warning(today, '09:29', begun('09:29'))?.kind).toBe('late');
  });

  test('once moved is on time, with its fixed starts', () => {
    const { warning, plan, projection } = look(today, at('19:30'), evening, moved);
    expect(warning).toBeNull();
    expect(plan.slots.get(C)).toMatchObject({ pinned: true, start: parseClock('20:27') });
    expect(projection.items.get(C)).toMatchObject({ kept: true, pin: at('20:27'), short: 0 });
  });

  test('once kept is behind', () => {
    expect(warning(today, '19:30', evening, shift('2', at('19:28'), 'd', 0))).toMatchObject({
      behind: minutes(627),
    });
  });

  test('once kept can still be moved', () => {
    const offset = (...presses: readonly RunEvent[]) =>
      keptOffset({
        day: today,
        plan: look(today, at('19:40'), ...presses).plan,
        run: deriveRun(presses),
        zone: ZONE,
      });
    const kept = [evening, shift('2', at('19:28'), 'd', 0)];
    const movedLater = [...kept, shift('3', (at('19:28') + 3000) as Instant, 'd', 627)];
    expect(offset(...kept)).toBe(627);
    expect(warning(today, '19:30', ...movedLater)).toBeNull();
    expect([offset(evening), offset(...movedLater)]).toEqual([null, null]);
  });

  test('is moved once by two who both accept, and one undo takes that back', () => {
    const both = [evening, moved, shift('3', (moved.at + 2000) as Instant, 'd', 627)];
    expect(look(today, at('19:30'), ...both)).toEqual(look(today, at('19:30'), evening, moved));
    expect(warning(today, '19:30', ...both, undo('4', at('19:29'), '2'))?.kind).toBe('off-plan');
  });

  test('is as planned again when the start is undone', () => {
    const { plan } = look(today, at('19:30'), evening, moved, undo('3', at('19:29'), '1'));
    expect(plan.start).toBe(parseClock('09:00'));
  });

  test('can be moved past midnight', () => {
    const night = at('00:30', TOMORROW);
    expect(look(today, night, start('1', night, A)).warning).toEqual({ kind: 'off-plan', minutes: 930 });
    const after = look(today, night, start('1', night, A), shift('2', night, 'd', 930));
    expect([after.warning, after.projection.items.get(C)?.pin]).toEqual([null, at('01:30', TOMORROW)]);
  });

  test('moves no other day and no later sitting, and goes with a reset', () => {
    const other = { ...day('e', [item('z', { at: '09:00' })]), date: TOMORROW };
    const run = [evening, moved, plain('3', at('20:00'), 'end')];
    expect(look(other, at('20:01'), ...run).plan.start).toBe(parseClock('09:00'));
    const resumed = at('09:30', TOMORROW);
    const again = look(today, resumed, ...run, start('4', resumed, B));
    expect([again.warning, again.plan.start]).toEqual([null, parseClock('09:00')]);
    expect(pressesToReset({ days: [today], run }, ZONE)).toContain(moved.id);
  });
});
