import { createContext } from 'react';
import type { MinutesLine } from '../../shared/doc/commands/move-minutes.ts';

/** Asks which item starts at a line. Provided by a page whose minutes have another item to move to. */
export const NextItemContext = createContext<((line: MinutesLine) => void) | null>(null);

/** The window event by which an editor asks for an item to be shown at once. Its `detail` is the item's id. */
export const SHOW_ITEM = 'quorum-show-item';

declare global {
  interface WindowEventMap {
    [SHOW_ITEM]: CustomEvent<MinutesLine['item']>;
  }
}
