import { createContext } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { SharedText } from '../../../shared/text/crdt/model.ts';

/** What a closed session's editor needs from the meeting around it, for the lines that were written under other items. */
export interface LineOrigins {
  /** `null` for an item that can no longer take a line. */
  titleOf(item: ItemId): string | null;
  /** Asks first. */
  putBack(text: SharedText, segment: string, from: ItemId): void;
}

export const LineOriginsContext = createContext<LineOrigins | null>(null);
