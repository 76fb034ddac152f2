import { expect, test } from 'vitest';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { formatClock, planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { announcedPlan } from '../../../../shared/domain/run/announced-plan.ts';
import { projectDay } from '../../../../shared/domain/run/project-day.ts';
import { replanDay } from '../../../../shared/domain/run/replan.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { reportRun } from '../../../../shared/domain/run/run-report.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { type Instant, minutes, type TimeZone } from '../../../../shared/domain/time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';
import { A, next, plain, replan, start, undo } from '../presses.ts';

const ZONE = 'UTC' as TimeZone;
const ten = Date.UTC(2026, 2, 10, 10);
const at = (min: number) => (ten + min * 60_000) as Instant;
const ids = (...names: readonly string[]) => names as readonly ItemId[];

const items = [
  item('a', { at: '10:00', duration: '60' }),
  item('b', { duration: '30' }),
  item('c', { duration: '55' }),
  item('d', { duration: '35' }),
];
/** The day as it is without some of its items, after each was taken out by re-planning. */
function without(...gone: readonly ItemId[]) {
  let left: readonly AgendaItem[] = items;
  const presses: RunEvent[] = [start('s', at(8), A)];
  for (const [i, id] of gone.entries()) {
    const run = deriveRun(presses);
    const subject = day('d', left);
    const plan = announcedPlan(subject, run, ZONE);
    const wish = { extend: 0, shorten: false, without: id };
    const made = replanDay({ day: subject, plan, run, zone: ZONE, now: at(20) }, wish);
    presses.push(replan(`r${i}`, at(20 + i), run.lastReplan, ...(made?.changes ?? [])));
    left = left.filter((each) => each.id !== id);
  }
  return { day: day('d', left), presses };
}
const startsOf = (subject: ReturnType<typeof day>, presses: readonly RunEvent[]) => {
  const { slots, end } = announcedPlan(subject, deriveRun(presses), ZONE);
  const starts = subject.blocks.flatMap((block) => block.items.map(({ id }) => slots.get(id)?.start ?? 0));
  return [...starts, end ?? 0].map(formatClock);
};

test('what is taken out of a running day leaves the others and the end where they were announced', () => {
  const one = without(...ids('c'));
  expect(startsOf(one.day, one.presses)).toEqual(['10:00', '11:00', '12:25', '13:00']);
  for (const both of [without(...ids('b', 'c')), without(...ids('c', 'b'))])
    expect(startsOf(both.day, both.presses)).toEqual(['10:00', '12:25', '13:00']);
});

test('a late day from which an item is taken out ends early, not later', () => {
  const { day: subject, presses } = without(...ids('c'));
  const run = deriveRun(presses);
  const shown = projectDay(subject, announcedPlan(subject, run, ZONE), run, ZONE, at(25));
  expect(shown).toMatchObject({ behind: -minutes(47), dayOver: -minutes(47) });
});

test('an item that was dropped stays in the agenda, cancelled, and counts with its time', () => {
  const { presses } = without(...ids('c'));
  const dropped = items.map((each) => (each.id === 'c' ? { ...each, cancelled: 'no time' } : each));
  expect(startsOf(day('d', dropped), presses)).toEqual(['10:00', '11:00', '11:30', '12:25', '13:00']);
});

test('an item that is back in its day counts once, and on another day as what it is there', () => {
  const { presses } = without(...ids('c'));
  expect(startsOf(day('d', items), presses)).toEqual(['10:00', '11:00', '11:30', '12:25', '13:00']);
  expect(startsOf(day('d', items), [...presses, undo('u', at(30), 'r0')]).at(-1)).toBe('13:00');
  const other = day('e', [item('z', { at: '09:00', duration: '30' }), item('c', { duration: '55' })]);
  expect(announcedPlan(other, deriveRun(presses), ZONE)).toEqual(planDay(other, ZONE));
});

test('planned against actual counts it as taken out', () => {
  const { day: subject, presses } = without(...ids('c'));
  const [b, d] = ids('b', 'd');
  if (!b || !d) throw new Error('No items');
  const run = deriveRun([
    ...presses,
    next('n', at(68), A, b),
    next('m', at(98), b, d),
    plain('e', at(133), 'end'),
  ]);
  const [report] = reportRun([subject], run, ZONE);
  expect(report?.sums).toEqual([
    { kind: 'postponed', planned: minutes(55), spent: 0, over: -minutes(55) },
    { kind: 'total', planned: minutes(180), spent: minutes(125), over: -minutes(55) },
  ]);
  expect(report?.late).toBe(-minutes(47));
});
