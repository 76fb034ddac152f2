// Moves items in Plan and in Run, by one step or to a chosen place, and tells a screen reader where they went.

import { useCallback, useMemo } from 'react';
import type { Place } from '../../../../shared/doc/commands/item-places.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { moveItems } from '../../../../shared/doc/commands/move-items.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { TimeOfDay } from '../../../../shared/domain/time.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../meeting-context.tsx';
import { useTimeFormat } from '../use-time-format.ts';
import { dayPlan, plannedDay } from './day-plan.ts';
import { findPlace, itemsAt, type Step, stepTarget } from './move-target.ts';
import { withMove } from './moved-days.ts';
import { pinsAfterMove } from './pins-after-move.ts';

export interface ItemMoves {
  /** Says so and returns false where there is nowhere to go. */
  readonly step: (items: readonly ItemId[], step: Step) => boolean;
  /** `start` is pinned to the first of them instead of what the move makes of its own. */
  readonly moveTo: (items: readonly ItemId[], place: Place, start?: TimeOfDay | null) => void;
  readonly placeOf: (item: ItemId) => Place | null;
  /** "Position 2 of 9, starts 09:30." */
  readonly describe: (item: ItemId) => string;
}

const EDGE: Readonly<Record<Step, MessageKey>> = {
  up: 'plan.move.atTop',
  down: 'plan.move.atBottom',
  'into-round': 'plan.move.noRound',
  'out-of-round': 'plan.move.notInRound',
  'day-before': 'plan.move.noEarlierDate',
  'day-after': 'plan.move.noLaterDate',
};

interface Options {
  readonly announce: (words: string) => void;
  /** Is told when items went to another day, so that it can be shown. */
  readonly onDay?: (day: number) => void;
  /** Whether to say an item's start by the agenda. Run shows expected times instead. */
  readonly saysStart: boolean;
}

export function useItemMoves({ announce, onDay, saysStart }: Options): ItemMoves {
  const { doc, meeting } = useOpenMeeting();
  const read = meeting.getState;
  const times = useTimeFormat();

  const describe = useCallback(
    (item: ItemId) => {
      const { days, meta } = read();
      const at = findPlace(days, item);
      const day = at && days[at.day];
      if (!day) return '';
      const from = dayPlan(day, meta.timeZone).slots.get(item)?.from ?? null;
      const starts = (saysStart && plannedDay(times, day).slot(from)) || 'none';
      if (at.round)
        return t('plan.move.slot', {
          position: at.index + 1,
          total: at.round.slots.length,
          round: at.round.title || t('plan.round'),
          time: starts,
        });
      const before = day.blocks.slice(0, at.blockAt).reduce((sum, block) => sum + block.items.length, 0);
      const total = day.blocks.reduce((sum, block) => sum + block.items.length, 0);
      return t('plan.move.position', { position: before + at.index + 1, total, time: starts });
    },
    [read, times, saysStart],
  );

  const moveTo = useCallback(
    (items: readonly ItemId[], place: Place, start?: TimeOfDay | null) => {
      const before = read().days;
      const present = items.filter((item) => findPlace(before, item) !== null);
      const [first] = present;
      const from = first && findPlace(before, first);
      if (!from) return;
      const pins = pinsAfterMove(before, withMove(before, present, place), present);
      const moved = doc.transact(() => {
        const moved = moveItems(doc, present, place, itemsAt(before, place));
        if (moved.length > 0) for (const pin of pins) editItem(doc, pin.item, { start: pin.start });
        if (start !== undefined) editItem(doc, first, { start });
        return moved;
      }, LOCAL);
      const { days } = read();
      const to = findPlace(days, first);
      const day = to && days[to.day];
      if (!day || moved.length === 0) return;
      const where =
        to.day === from.day ? '' : t('plan.move.toDate', { date: plannedDay(times, day).date('weekday') });
      if (to.day !== from.day) onDay?.(to.day);
      const count = moved.length > 1 ? t('plan.move.count', { count: moved.length }) : '';
      announce([count, where, describe(first)].filter(Boolean).join(' '));
    },
    [announce, describe, doc, onDay, read, times],
  );

  return useMemo(
    () => ({
      step: (items, step) => {
        const target = stepTarget(read().days, items, step);
        if (target) moveTo(items, target);
        else announce(t(EDGE[step]));
        return target !== null;
      },
      moveTo,
      placeOf: (item) => {
        const at = findPlace(read().days, item);
        if (!at) return null;
        const { round, block, index } = at;
        return round ? { round: round.id, index } : { block: block.id, index };
      },
      describe,
    }),
    [announce, describe, moveTo, read],
  );
}
