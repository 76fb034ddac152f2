import * as Y from 'yjs';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { mergeSlots, slotsFromLists } from '../../../../shared/doc/merge-slots.ts';
import { rootOf } from '../../../../shared/doc/schema.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';

/** Milliseconds without an edit, so that a line does not move while it is typed. */
const CALM = 3_000;

/** Merges the slots of a round (shared/doc/merge-slots.ts) when the meeting opens, and after edits to the round. */
export function keepSlotsMerged(doc: Y.Doc, mayEdit: () => boolean): { isWaiting(): boolean; stop: Dispose } {
  const items: unknown = rootOf(doc, 'items');
  const timers = new Map<ItemId, ReturnType<typeof setTimeout>>();
  let rounds = slotsFromLists(doc);
  const later = (round: ItemId): void => {
    clearTimeout(timers.get(round));
    const merge = (): void => {
      timers.delete(round);
      if (mayEdit()) mergeSlots(doc, round);
    };
    timers.set(round, setTimeout(merge, CALM));
  };
  const onTransaction = ({ changed, changedParentTypes }: Y.Transaction): void => {
    if ([...changed.keys()].some((type) => type === items || type.parent === items))
      rounds = slotsFromLists(doc);
    for (const type of rounds.size > 0 ? changedParentTypes.keys() : []) {
      if (!(type instanceof Y.Map) || type.parent !== items) continue;
      for (const id of [type._item?.parentSub, type.get('parent')] as ItemId[]) if (rounds.has(id)) later(id);
    }
  };
  for (const round of rounds.keys()) later(round);
  doc.on('afterTransaction', onTransaction);
  return {
    isWaiting: () => timers.size > 0,
    stop: () => {
      doc.off('afterTransaction', onTransaction);
      for (const timer of timers.values()) clearTimeout(timer);
    },
  };
}
