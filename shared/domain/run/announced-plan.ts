// The plan that a running day is measured against: what was announced. What was taken out of the day on the way keeps its
// time in it, where it stood; else a day would seem to end the later, the more is taken out.

import type { AgendaItem, Day } from '../meeting.ts';
import { type DayPlan, planDay } from '../plan/plan-times.ts';
import type { TimeZone } from '../time.ts';
import type { RunState, TakenOut } from './run-state.ts';

export function announcedPlan(day: Day, run: Pick<RunState, 'takenOut'>, zone: TimeZone | null): DayPlan {
  return planDay(takenOutOf(day, run).reduce(withPlaceOf, day), zone);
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
