// The present agenda as the timer reads it where no stored plan applies: moved as a whole where the chair chose so. What was
// taken out of the day on the way keeps its time in it, where it stood; else a day would seem to end the later, the more is
// taken out.

import { dayClock } from '../calendar/day-clock.ts';
import type { AgendaItem, Day } from '../meeting.ts';
import { type DayPlan, type PlannedStretch, planDay } from '../plan/plan-times.ts';
import type { TimeZone } from '../time.ts';
import { latestSitting } from './held-times.ts';
import type { RunState, TakenOut } from './run-state.ts';

type Run = Pick<RunState, 'takenOut' | 'shifts' | 'stays'>;

export function announcedPlan(day: Day, run: Run, zone: TimeZone | null): DayPlan {
  return shifted(planDay(takenOutOf(day, run).reduce(withPlaceOf, day), zone), day, run, zone);
}

/** The plan as Move agenda to now has shifted it for the timer. */
export function shifted(plan: DayPlan, day: Day, run: Run, zone: TimeZone | null): DayPlan {
  const by = shiftOf(day, run);
  if (!by) return plan;
  const { shown } = dayClock(day.date, zone);
  const move = <T extends PlannedStretch>(stretch: T): T => {
    if (stretch.from === null || stretch.to === null) return stretch;
    const [from, to] = [stretch.from + by, stretch.to + by];
    return { ...stretch, from, to, start: shown(from), end: shown(to) };
  };
  const moveAll = <K, T extends PlannedStretch>(all: ReadonlyMap<K, T>) =>
    new Map([...all].map(([id, stretch]) => [id, move(stretch)]));
  return { ...move(plan), slots: moveAll(plan.slots), blocks: moveAll(plan.blocks) };
}

/** Minutes by which the day's latest sitting was moved; `null` while nobody has chosen. */
export function shiftOf(day: Day, run: Run): number | null {
  const shift = run.shifts.get(day.id);
  const sitting = shift && latestSitting(day, run);
  return shift && sitting && shift.at >= sitting.start ? shift.minutes : null;
}

/** What re-planning took out of this day and nobody brought back, the last first: another may have stood behind it. */
export function takenOutOf(day: Day, { takenOut }: Pick<RunState, 'takenOut'>): readonly TakenOut[] {
  const items = day.blocks.flatMap((block) => block.items);
  const isThere = new Map(items.map(({ id, cancelled }) => [id, cancelled === null]));
  return takenOut.toReversed().filter(({ item, after }) => {
    if (isThere.get(item) || !isThere.has(after)) return false;
    isThere.set(item, true);
    return true;
  });
}

function withPlaceOf(day: Day, { item, after, minutes }: TakenOut): Day {
  const place = (before: AgendaItem): AgendaItem => ({
    ...before,
    id: item,
    kind: 'topic',
    start: null,
    duration: `${-minutes} min`,
    cancelled: null,
    slots: [],
  });
  const blocks = day.blocks.map((block) => ({
    ...block,
    items: block.items.flatMap((each) => {
      if (each.id === item) return [];
      return each.id === after ? [each, place(each)] : [each];
    }),
  }));
  return { ...day, blocks };
}
