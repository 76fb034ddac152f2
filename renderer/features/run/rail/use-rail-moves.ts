// Moving items in Run's agenda, by dragging or with Plan's keys. A line shows where a drop would go.

import { type DOMAttributes, type DragEvent, useRef, useState } from 'react';
import type { Place } from '../../../../shared/doc/commands/item-places.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { placeUnder } from '../../../session/meeting/agenda/drop-place.ts';
import { isSamePlace, itemsAt, STEP_KEYS } from '../../../session/meeting/agenda/move-target.ts';
import { type ItemMoves, useItemMoves } from '../../../session/meeting/agenda/use-item-moves.ts';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { useRun } from '../run-context.tsx';

/** A text would be inserted if the item were dropped on the minutes. */
const DRAG_TYPE = 'application/x-quorum-agenda-item';

/** The row at whose edge the line is drawn. */
export interface DropMark {
  readonly item: ItemId;
  readonly edge: 'before' | 'after';
}

interface RailMoves {
  readonly moves: ItemMoves;
  readonly mark: DropMark | null;
  /** For the element around all rows. */
  readonly handlers: DOMAttributes<HTMLElement>;
}

export function useRailMoves(): RailMoves {
  const { days, readOnly } = useRun();
  const moves = useItemMoves({ announce, saysStart: false });
  const dragged = useRef<ItemId | null>(null);
  const [target, setTarget] = useState<{ readonly item: ItemId; readonly place: Place } | null>(null);
  const targetOf = (event: DragEvent<HTMLElement>): typeof target => {
    // The end of a drag goes unnoticed if a colleague removes its row, so a later drag of a file must not pass for it.
    const item = event.dataTransfer.types.includes(DRAG_TYPE) ? dragged.current : null;
    const place = item && placeUnder(event, { kind: 'items', items: [item] }, days);
    return item && place && { item, place };
  };
  const follow = (event: DragEvent<HTMLElement>): void => {
    const now = targetOf(event);
    setTarget((last) => (last && now && isSamePlace(last.place, now.place) ? last : now));
    if (!now) return;
    event.preventDefault();
    event.dataTransfer.dropEffect = 'move';
  };
  const stop = (): void => {
    dragged.current = null;
    setTarget(null);
  };
  const handlers: RailMoves['handlers'] = {
    onDragStart: (event) => {
      dragged.current = itemAround(event.target);
      if (!dragged.current) return;
      event.dataTransfer.effectAllowed = 'move';
      event.dataTransfer.setData(DRAG_TYPE, dragged.current);
    },
    onDragEnter: follow,
    onDragOver: follow,
    onDragLeave: ({ currentTarget, relatedTarget }) => {
      if (!currentTarget.contains(relatedTarget as Node | null)) setTarget(null);
    },
    onDragEnd: stop,
    onDrop: (event) => {
      const drop = targetOf(event);
      stop();
      if (!drop) return;
      event.preventDefault();
      const from = moves.placeOf(drop.item);
      if (from && !isSamePlace(from, drop.place)) moves.moveTo([drop.item], drop.place);
    },
    // The button of a menu would take Alt Shift Down for itself in the bubbling phase.
    onKeyDownCapture: (event) => {
      const [item, step] = [itemAround(event.target), STEP_KEYS[event.key]];
      if (!item || !step || !event.altKey || !event.shiftKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      event.stopPropagation();
      moves.step([item], step);
    },
  };
  return {
    moves,
    mark: target && dropMark(days, target.item, target.place),
    handlers: readOnly ? {} : handlers,
  };
}

function itemAround(target: EventTarget): ItemId | null {
  const row = target instanceof Element ? target.closest<HTMLElement>('[data-item]') : null;
  return (row?.dataset.item as ItemId | undefined) ?? null;
}

function dropMark(days: readonly Day[], dragged: ItemId, place: Place): DropMark | null {
  const others = itemsAt(days, place).filter((id) => id !== dragged);
  const below = others[place.index];
  if (below) return { item: below, edge: 'before' };
  const last = findItem(days, others.at(-1) ?? null)?.item;
  return last ? { item: (last.slots.at(-1) ?? last).id, edge: 'after' } : null;
}
