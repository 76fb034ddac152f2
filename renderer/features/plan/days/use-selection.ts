// Which rows of the day are selected, to be acted on together. What a peer deletes or moves away meanwhile is no longer
// among them. By pointer: a click on the grip, or Shift with a click anywhere in a row. By key: Shift arrows, Ctrl A.

import { useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { agendaLines } from '../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { announce } from '../../../ui/overlays/live-region.tsx';

export interface Select {
  readonly toggle: (item: ItemId) => void;
  /** From where the selection began to this row. `from` is where it begins if nothing is selected yet. */
  readonly extend: (to: ItemId, from?: ItemId) => void;
  /** The block around the item; if all of that is selected already, the day. */
  readonly all: (around: ItemId) => void;
  readonly clear: () => void;
  readonly isAny: () => boolean;
  /** What an act on this item is about: all that is selected if it is among them, or it alone. */
  readonly groupOf: (item: ItemId) => readonly ItemId[];
}

export function useSelection(day: Day | null): {
  readonly selected: readonly ItemId[];
  readonly select: Select;
} {
  const [chosen, setChosen] = useState<ReadonlySet<ItemId>>(new Set());
  const selected = useMemo(() => (day && chosen.size > 0 ? shownIn(day, chosen) : NONE), [day, chosen]);
  const latest = useRef({ day, selected });
  useLayoutEffect(() => {
    latest.current = { day, selected };
  });
  const anchor = useRef<ItemId | null>(null);

  const choose = useCallback((items: readonly ItemId[]) => {
    setChosen(new Set(items));
    announce(
      items.length === 0 ? t('plan.selection.none') : t('plan.selection.count', { count: items.length }),
    );
  }, []);
  const select = useMemo<Select>(
    () => ({
      toggle: (item) => {
        const { selected } = latest.current;
        anchor.current = item;
        choose(selected.includes(item) ? selected.filter((id) => id !== item) : [...selected, item]);
      },
      extend: (to, from) => {
        const { day, selected } = latest.current;
        const order = day?.blocks.flatMap(({ items }) => items.map(({ id }) => id)) ?? [];
        if (selected.length === 0 && from) anchor.current = from;
        const ends = [anchor.current ?? to, to].map((id) => order.indexOf(id));
        if (ends.includes(-1)) return;
        choose(order.slice(Math.min(...ends), Math.max(...ends) + 1));
      },
      all: (around) => {
        const { day, selected } = latest.current;
        const blocks = day?.blocks ?? [];
        const block = blocks.filter((each) => agendaLines(each).some(({ id }) => id === around));
        const idsOf = (list: typeof blocks) => list.flatMap(({ items }) => items.map(({ id }) => id));
        const isFull = idsOf(block).every((id) => selected.includes(id));
        choose(idsOf(isFull ? blocks : block));
      },
      clear: () => choose([]),
      isAny: () => latest.current.selected.length > 0,
      groupOf: (item) => (latest.current.selected.includes(item) ? latest.current.selected : [item]),
    }),
    [choose],
  );
  return { selected, select };
}

const NONE: readonly ItemId[] = [];

/** In the order of the day. A slot whose round is selected goes with it. */
function shownIn(day: Day, chosen: ReadonlySet<ItemId>): readonly ItemId[] {
  return day.blocks.flatMap(({ items }) =>
    items.flatMap(({ id, slots }) =>
      chosen.has(id) ? [id] : slots.map((slot) => slot.id).filter((slot) => chosen.has(slot)),
    ),
  );
}
