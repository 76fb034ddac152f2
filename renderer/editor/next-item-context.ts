import { createContext } from 'react';
import type { MinutesLine } from '../../shared/doc/commands/move-minutes.ts';

/** Asks which item starts at a line. Provided by a page whose minutes have another item to move to. */
export const NextItemContext = createContext<((line: MinutesLine) => void) | null>(null);
