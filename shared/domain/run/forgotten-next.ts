// What to propose and accept when somebody says afterwards that the next item began in the middle of another.

import type { ItemId } from '../ids.ts';
import type { AgendaItem, Day } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import type { Instant, TimeOfDay, TimeZone } from '../time.ts';
import { typedMoment } from './corrections.ts';
import { minuteOf } from './held-times.ts';
import { timeOfId } from './line-time.ts';
import { runOrder } from './run-order.ts';
import type { RunState, Stay } from './run-state.ts';

/** The items that can take over from `from`, in the agenda's order. */
export function splitTargets(days: readonly Day[], from: ItemId): readonly AgendaItem[] {
  return runOrder(days).flatMap(({ item }) => (item.id === from ? [] : item));
}

/** The next item on the agenda that is discussed at all. */
export function likelyTarget(days: readonly Day[], run: RunState, from: ItemId): ItemId | null {
  const isLikely = ({ id, kind }: AgendaItem): boolean =>
    kind !== 'break' && !run.skipped.has(id) && isLater(days, id, from);
  return splitTargets(days, from).find(isLikely)?.id ?? null;
}

function isLater(days: readonly Day[], item: ItemId, than: ItemId): boolean {
  const order = agendaItems(days).map(({ id }) => id);
  return order.indexOf(item) > order.indexOf(than);
}

export function staysOf({ stays }: RunState, item: ItemId): readonly Stay[] {
  return stays.filter((stay) => stay.item === item);
}

/** When the earliest of the lines with these ids was written, of those that were written while `from` was live. */
export function writtenAt(run: RunState, from: ItemId, ids: readonly string[], now: Instant): Instant | null {
  const moments = staysOf(run, from).flatMap(({ start, end }) =>
    ids
      .map(timeOfId)
      .flatMap((at) => (at >= minuteOf(start) && at < (end ?? now) ? Math.max(at, start) : [])),
  );
  return moments.length > 0 ? (Math.min(...moments) as Instant) : null;
}

/** The moment at which `from` was live and clocks showed `time`; of several, the one nearest to `near`. */
export function splitMoment(
  run: RunState,
  from: ItemId,
  time: TimeOfDay,
  { zone, now, near }: { readonly zone: TimeZone; readonly now: Instant; readonly near: Instant | null },
): Instant | null {
  const moments = staysOf(run, from).flatMap(({ start, end }) => {
    const at = near ?? start;
    const moment = typedMoment(time, { from: start, until: end ?? now, near: start, at }, zone);
    return moment === null ? [] : (Math.max(moment, start) as Instant);
  });
  const distance = (at: Instant): number => Math.abs(at - (near ?? now));
  return moments.sort((a, b) => distance(a) - distance(b))[0] ?? null;
}

/** Moved lines go below the minutes of an item that was discussed earlier, and above those of one that came later. */
export function sideOfMoved(
  days: readonly Day[],
  run: RunState,
  { from, to, since }: { readonly from: ItemId; readonly to: ItemId; readonly since: Instant | null },
): 'above' | 'below' {
  const [written, begun] = [since ?? staysOf(run, from).at(-1)?.start, staysOf(run, to)[0]?.start];
  const isEarlier = written === undefined || begun === undefined ? isLater(days, from, to) : begun < written;
  return isEarlier ? 'below' : 'above';
}
