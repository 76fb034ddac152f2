// What rows ask of the table they stand in. One stable object, so that handing it down draws no row again.

import type { Dispatch, SetStateAction } from 'react';
import type { Place } from '../../../../shared/doc/commands/item-places.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { TimeOfDay } from '../../../../shared/domain/time.ts';
import type { ItemMoves } from '../../../session/meeting/agenda/use-item-moves.ts';
import type { UndoStep } from '../../../session/meeting/undo.ts';
import { createRequiredContext } from '../../../stores/required-context.ts';
import type { Select } from './use-selection.ts';

export type ItemDialogKind = 'move' | 'shift' | 'cancel' | 'details' | 'list' | 'people';

export interface DayActs {
  readonly moves: ItemMoves;
  readonly select: Select;
  readonly openDialog: (kind: ItemDialogKind, items: readonly ItemId[]) => void;
  /** Shows an item that was just made with the cursor in its title; `null` is none, or one that could not be made. */
  readonly startTitle: (item: ItemId | null) => void;
  /** Opens an entry line below the last of these items that exists, so that it goes back up when one is undone. */
  readonly setAnchors: Dispatch<SetStateAction<readonly ItemId[]>>;
}

export const [DayActsContext, useDayActs] = createRequiredContext<DayActs>('DayActsContext');

/** The row that was picked up by its grip, and where it came from. Kept by the table: a moved row is a new element. */
export interface Picked {
  readonly item: ItemId;
  readonly origin: Place;
  /** Its pinned start there; moves change it. */
  readonly start: TimeOfDay | null;
  /** All moves since then, to be taken back as one. */
  readonly step: UndoStep | null;
}

export const [PickedContext, usePicked] = createRequiredContext<{
  readonly picked: Picked | null;
  readonly pick: (picked: Picked | null) => void;
}>('PickedContext');
