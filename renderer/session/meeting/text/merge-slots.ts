import * as Y from 'yjs';
import { type Delayed, debounce, throttle } from '../../../../shared/base/debounce.ts';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { keyOfType } from '../../../../shared/crdt/internals.ts';
import { mergeSlots } from '../../../../shared/doc/merge-slots.ts';
import { rootOf } from '../../../../shared/doc/schema.ts';
import { convertedRounds } from '../../../../shared/doc/slot-sources.ts';
import { fieldOf } from '../../../../shared/doc/values.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';

/** Milliseconds without an edit, so that a line does not move while it is typed. */
const CALM = 3_000;

/** Copies in a slot are merged before anybody can see them: deleting a duplicate by hand would delete the line. */
const AT_ONCE = 50;

/** Merges the slots of a round (shared/doc/merge-slots.ts) when the meeting opens, and after edits to the round. */
export function keepSlotsMerged(doc: Y.Doc, mayEdit: () => boolean): { isWaiting(): boolean; stop: Dispose } {
  const items: unknown = rootOf(doc, 'items');
  const merges = new Map<ItemId, readonly Delayed[]>();
  let rounds = new Set(convertedRounds(doc));
  const later = (round: ItemId): void => {
    const merge = (movesLines: boolean) => () => mayEdit() && mergeSlots(doc, round, { movesLines });
    const own = merges.get(round) ?? [throttle(merge(false), AT_ONCE), debounce(merge(true), CALM)];
    merges.set(round, own);
    for (const schedule of own) schedule();
  };
  const onTransaction = ({ changed, changedParentTypes }: Y.Transaction): void => {
    if ([...changed.keys()].some((type) => type === items || type.parent === items))
      rounds = new Set(convertedRounds(doc));
    for (const type of rounds.size > 0 ? changedParentTypes.keys() : []) {
      if (!(type instanceof Y.Map) || type.parent !== items) continue;
      for (const id of [keyOfType(type), fieldOf(type, 'parent')] as ItemId[]) if (rounds.has(id)) later(id);
    }
  };
  for (const round of rounds) later(round);
  doc.on('afterTransaction', onTransaction);
  return {
    isWaiting: () => [...merges.values()].flat().some((merge) => merge.isPending()),
    stop: () => {
      doc.off('afterTransaction', onTransaction);
      for (const merge of [...merges.values()].flat()) merge.cancel();
    },
  };
}
