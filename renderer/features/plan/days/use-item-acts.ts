// What can be done with one item or with several at once: each one step of undo and one sentence. Those that a peer took
// away meanwhile are passed over.

import { useMemo } from 'react';
import { duplicateItem } from '../../../../shared/doc/commands/duplicate-item.ts';
import { cancelItem, editItem, removeItem, restoreItem } from '../../../../shared/doc/commands/items.ts';
import { moveItems } from '../../../../shared/doc/commands/move-items.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { dayPlan } from '../../../session/meeting/agenda/day-plan.ts';
import { itemTitle } from '../../../session/meeting/agenda/item-title.ts';
import { findPlace } from '../../../session/meeting/agenda/move-target.ts';
import { withCancelled, withoutItems } from '../../../session/meeting/agenda/moved-days.ts';
import { type PinChange, pinsAfterMove } from '../../../session/meeting/agenda/pins-after-move.ts';
import { dateForStarts, moveDay } from '../../../session/meeting/agenda/typed-start.ts';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { shiftStarts } from '../logic/shift-starts.ts';
import { usePlan } from '../plan-context.tsx';
import { focusBeside } from './row-keys.ts';

export interface ItemActs {
  readonly duplicate: (items: readonly ItemId[]) => void;
  readonly cancel: (items: readonly ItemId[], reason: string) => void;
  readonly restore: (items: readonly ItemId[]) => void;
  readonly remove: (items: readonly ItemId[]) => void;
  /** Minutes; negative is earlier. Returns why nothing was moved. */
  readonly shift: (items: readonly ItemId[], by: number) => string | null;
}

export function useItemActs(): ItemActs {
  const { doc, newId, read, undoable } = usePlan();
  return useMemo(() => {
    const nameOf = (items: readonly ItemId[]) => {
      const [first] = items;
      const title = items.length === 1 && first ? itemTitle(read().days, first) : null;
      return title ?? t('common.itemCount', { count: items.length });
    };
    /** Pins and acts as one step: the day begins when it began, whatever is first in it now. */
    const each = (pins: readonly PinChange[], items: readonly ItemId[], act: (item: ItemId) => boolean) =>
      doc.transact(() => {
        for (const { item, start } of pins) editItem(doc, item, { start });
        return items.filter(act);
      }, LOCAL);
    return {
      duplicate: (items) => {
        const last = items.at(-1);
        const at = last ? findPlace(read().days, last) : null;
        const copies = doc.transact(() => {
          const made = items.flatMap((item) => duplicateItem(doc, newId, item) ?? []);
          if (made.length > 1 && at && !at.round)
            moveItems(doc, made, { block: at.block.id, index: at.index + 1 });
          return made;
        }, LOCAL);
        announce(t('plan.status.duplicated', { name: nameOf(copies) }));
      },
      cancel: (items, reason) => {
        const { days } = read();
        const pins = pinsAfterMove(days, withCancelled(days, items, reason), []);
        const name = nameOf(items);
        const done = each(pins, items, (item) => cancelItem(doc, item, reason));
        if (done.length > 0) announce(t('plan.status.cancelled', { name }));
      },
      restore: (items) => {
        const { days } = read();
        const pins = pinsAfterMove(days, withCancelled(days, items, null), items);
        const done = each(pins, items, (item) => restoreItem(doc, item));
        if (done.length > 0) announce(t('plan.status.restored', { name: nameOf(done) }));
      },
      remove: (items) => {
        const focusNext = focusBeside(items);
        const { days } = read();
        const pins = pinsAfterMove(days, withoutItems(days, items), []);
        undoable(
          t('plan.deleted', { name: nameOf(items) }),
          () => each(pins, items, (item) => removeItem(doc, item)).length > 0,
        );
        focusNext();
      },
      shift: (items, by) => {
        const { days, meta } = read();
        const lines = items.filter((item) => !findPlace(days, item)?.round);
        const [first] = lines;
        const day = first && findItem(days, first)?.day;
        if (!day) return null;
        const plan = dayPlan(day, meta.timeZone);
        const pins = shiftStarts(day, plan, meta.timeZone, lines, by);
        const wanted = new Map(pins.map(({ item }) => [item, (plan.slots.get(item)?.from ?? 0) + by]));
        const date = dateForStarts({ days, meta }, day, wanted);
        if (!date.ok) return date.error;
        doc.transact(() => {
          moveDay(doc, day, date.value);
          for (const { item, start } of pins) editItem(doc, item, { start });
        }, LOCAL);
        announce(t('plan.status.shifted', { name: nameOf(lines), minutes: Math.abs(by), earlier: by < 0 }));
        return null;
      },
    };
  }, [doc, newId, read, undoable]);
}
