import { createContext } from 'react';
import type { MinutesLine } from '../../shared/doc/commands/move-minutes.ts';

/** Asks which item starts at a line. Provided by a page that shows minutes. */
export const NextItemContext = createContext<((line: MinutesLine) => void) | null>(null);

/** The id of the view's command that adds an unplanned item, which `/` offers too. */
export const NEW_ITEM = 'new-item';
