// The day as it would be if what is dragged were dropped here.

import type { BlockPlace, Place } from '../../../../shared/doc/commands/item-places.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Day, Proposal } from '../../../../shared/domain/meeting.ts';
import type { DayPlan, PlannedSlot } from '../../../../shared/domain/plan/plan-times.ts';
import { presentersOf } from '../../../../shared/domain/plan/proposal-lineage.ts';
import type { TimeOfDay, TimeZone } from '../../../../shared/domain/time.ts';
import { dayPlan } from '../../../session/meeting/agenda/day-plan.ts';
import { newItem, withItemsAt, withStarts } from '../../../session/meeting/agenda/moved-days.ts';
import { pinsAfterMove } from '../../../session/meeting/agenda/pins-after-move.ts';

export interface DragPreview {
  /** What is dragged, as `day` has it. */
  readonly items: readonly ItemId[];
  readonly day: Day;
  readonly plan: DayPlan;
  /** When the items begin now that would begin at another time. */
  readonly was: ReadonlyMap<ItemId, PlannedSlot>;
}

/** `items` may come from another day. */
export function previewMove(
  day: Day,
  zone: TimeZone | null,
  items: readonly AgendaItem[],
  place: Place,
): DragPreview {
  const ids = items.map(({ id }) => id);
  const moved = withItemsAt([day], items, place);
  const after = withStarts(moved, pinsAfterMove([day], moved, ids))[0] ?? day;
  const plan = dayPlan(after, zone);
  const was = [...dayPlan(day, zone).slots].filter(([id, slot]) => plan.slots.get(id)?.from !== slot.from);
  return { items: ids, day: after, plan, was: new Map(was) };
}

/** `start` is the one it gets where the day is empty. */
export function previewProposal(
  day: Day,
  zone: TimeZone | null,
  proposal: Proposal,
  place: BlockPlace,
  start: TimeOfDay | null,
): DragPreview {
  const { title, estimate: duration, requestNote: presenterNote } = proposal;
  // Until it is scheduled no item has an id for it; its own will not meet one.
  const id = proposal.id as string as ItemId;
  const presenters = presentersOf(proposal);
  const item = { ...newItem(id), title, duration, presenters, presenterNote, start };
  return previewMove(day, zone, [item], place);
}
