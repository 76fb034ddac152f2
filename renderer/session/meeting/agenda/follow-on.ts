import type * as Y from 'yjs';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { itemEstimate, planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';

/**
 * Treats a new line's start as pasting does (`timeItems`): it gives the item before it a missing duration, and is dropped
 * if the line then follows that item. Breaks, the item after a break and the Close stay pinned. Call it in the transaction
 * that stores the start.
 */
export function followOn(doc: Y.Doc, id: ItemId): void {
  const { days, meta, run } = readMeeting(doc);
  const day = findItem(days, id)?.day;
  const items =
    day?.blocks.flatMap((block) => block.items).filter(({ cancelled }) => cancelled === null) ?? [];
  const at = items.findIndex((each) => each.id === id);
  const [before, item, next] = [items[at - 1], items[at], items[at + 1]];
  if (!day || !before || !item) return;
  const { slots } = planDay(day, meta.timeZone);
  const { gap = 0, overlap = 0 } = slots.get(id) ?? {};
  // A line that is typed into the middle of an item lasts until the next one, which so keeps its start.
  if (overlap > 0 && next?.start === null && isOpenEnded(item))
    editItem(doc, id, { duration: String(overlap) });
  const pin = items.slice(0, at).findLastIndex(({ start }) => start !== null);
  if (pin < 0 || overlap > 0) return;
  // After an item of unknown length, nothing else would say when this one starts.
  if (gap === 0 && items.slice(pin, at).some(isOpenEnded)) return;
  if (gap > 0) {
    const state = deriveRun(run);
    const hasBegun = state.item === before.id || state.done.has(before.id);
    // Several items without a duration share the time, and nothing says how.
    if (hasBegun || !isOpenEnded(before) || items.slice(pin, at - 1).some(isOpenEnded)) return;
    editItem(doc, before.id, { duration: String(gap) });
  }
  if ([before, item].every(({ kind }) => kind !== 'break' && kind !== 'close'))
    editItem(doc, id, { start: null });
}

function isOpenEnded(item: AgendaItem): boolean {
  return item.kind !== 'close' && item.duration.trim() === '' && itemEstimate(item) === null;
}
