// What rows ask of the table they stand in. One stable object, so that handing it down draws no row again.

import { createContext } from 'react';
import type { Place } from '../../../../shared/doc/commands/item-places.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { TimeOfDay } from '../../../../shared/domain/time.ts';
import type { UndoStep } from '../../../session/meeting/undo.ts';
import type { ItemMoves } from './moving/use-item-moves.ts';
import type { Select } from './use-selection.ts';

export type ItemDialogKind = 'move' | 'shift' | 'cancel' | 'details' | 'list' | 'people';

export interface DayActs {
  readonly moves: ItemMoves;
  readonly select: Select;
  readonly openDialog: (kind: ItemDialogKind, items: readonly ItemId[]) => void;
  /** Shows an item that was just made with the cursor in its title; `null` is none, or one that could not be made. */
  readonly startTitle: (item: ItemId | null) => void;
}

function outside(): never {
  throw new Error('A row outside of its table');
}

export const DayActsContext = createContext<DayActs>({
  moves: { step: outside, moveTo: outside, placeOf: outside, describe: outside },
  select: {
    toggle: outside,
    extend: outside,
    all: outside,
    clear: outside,
    isAny: outside,
    groupOf: outside,
  },
  openDialog: outside,
  startTitle: outside,
});

/** The row that was picked up by its grip, and where it came from. Kept by the table: a moved row is a new element. */
export interface Picked {
  readonly item: ItemId;
  readonly origin: Place;
  /** Its pinned start there; moves change it. */
  readonly start: TimeOfDay | null;
  /** All moves since then, to be taken back as one. */
  readonly step: UndoStep | null;
}

export const PickedContext = createContext<{
  readonly picked: Picked | null;
  readonly pick: (picked: Picked | null) => void;
}>({ picked: null, pick: outside });
