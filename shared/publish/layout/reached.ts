// Which items and breaks the timer shows not to have taken place.

import type { ItemId } from '../../domain/ids.ts';
import type { Day, RecordItem } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { wasAddedBeforeEnd } from '../../domain/plan/unplanned.ts';
import { isFinished } from '../../domain/registers/tasks.ts';
import { isDayEnd } from '../../domain/run/run-order.ts';
import { MINUTE } from '../../domain/time.ts';
import { isEmptyText } from '../cut-record.ts';
import { predates } from '../revisions.ts';
import type { Context } from './context.ts';
import { approvedNotes } from './standing.ts';

/** The items that are printed as "Not reached" or "Not discussed". */
export function missedItems(day: Day<RecordItem>, context: Context): ReadonlySet<ItemId> {
  const { run, record } = context;
  if (!isDayOver(day, context)) return new Set();
  const wasReached = (item: RecordItem): boolean =>
    run.done.has(item.id) ||
    !isEmptyText(item.minutes) ||
    approvedNotes(item.id, context).length > 0 ||
    (item.id === record.review?.item &&
      !predates('statedFacts', context) &&
      record.review.tasks.some(
        (task) => (isFinished(task) && !task.closedOn) || task.notes?.some(({ from }) => from !== 'list'),
      )) ||
    item.slots.some(wasReached);
  const untimed = (items: readonly RecordItem[]): readonly RecordItem[] =>
    items.flatMap((item) => (run.done.has(item.id) ? [] : [item, ...untimed(item.slots)]));
  const items = untimed(day.blocks.flatMap((block) => block.items)).filter(
    (item) => item.cancelled === null && (predates('dayEnds', context) || !isDayEnd({ item, day })),
  );
  // The timer says nothing of what came before it was started, nor of a meeting that went on without it.
  const order = [...(context.days.get(day.id)?.plan.slots.keys() ?? [])];
  const since = new Set(order.slice(order.findIndex((id) => run.done.has(id))));
  // The plan lacks the items that were added on the day.
  const all = agendaItems([day]);
  const last = run.stays.findLast(({ item }) => all.some(({ id }) => id === item));
  const wasDue = last && wasAddedBeforeEnd(last, record.run);
  const inTime = all.filter((item) => wasDue?.(item) || run.done.has(item.id));
  const lines = predates('dayEnds', context) ? [] : inTime.map(({ id }) => id);
  const first = lines.findIndex((id) => run.done.has(id) || since.has(id));
  for (const id of first < 0 ? [] : lines.slice(first)) since.add(id);
  const wasLeftBehind = items.some(
    (item) => since.has(item.id) && item.slots.length === 0 && wasReached(item),
  );
  const isKnown = (id: ItemId): boolean =>
    predates('statedFacts', context) || run.skipped.has(id) || (since.has(id) && !wasLeftBehind);
  return new Set(items.flatMap((item) => (isKnown(item.id) && !wasReached(item) ? item.id : [])));
}

/** The meeting did reach an item that it skipped. */
export function missedWords({ id, kind }: RecordItem, context: Context): string {
  const isSkipped = kind !== 'break' && context.run.skipped.has(id) && !predates('skippedItems', context);
  return context.t(isSkipped ? 'notDiscussed' : 'notReached');
}

export function isDayOver(day: Day, { days, run }: Context): boolean {
  const own = days.get(day.id)?.items;
  return run.stays.some(({ item }) => own?.has(item)) && (run.item === null || !own?.has(run.item));
}

/** The timer went past it, or somebody only clicked through it. Without a timer, nobody knows. */
export function isBreakNotTaken(item: RecordItem, day: Day<RecordItem>, context: Context): boolean {
  const { run } = context;
  if (item.kind !== 'break' || item.cancelled !== null || run.item === item.id || !isEmptyText(item.minutes))
    return false;
  const stays = run.stays.filter((stay) => stay.item === item.id);
  // Pauses count: some stop the timer for a break.
  if (stays.length > 0) return stays.every(({ start, end }) => (end ?? start) - start < MINUTE);
  const items = agendaItems([day]);
  const isPassed = items.slice(items.indexOf(item)).some(({ id }) => id === run.item);
  return isPassed || run.skipped.has(item.id) || isDayOver(day, context);
}
