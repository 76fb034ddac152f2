import { useCallback, useState } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';

/** In place of an item's id: the address that a past meeting opens at. */
export const NOTES = 'notes' as ItemId;

/**
 * Whether all notes are shown for this visit, whichever layout the device remembers. It lasts while the address follows the
 * selected item, and ends with the Run tab, whose address names none.
 */
export function useReading(item: ItemId | undefined): readonly [boolean, () => void] {
  const [isReading, setReading] = useState(item === NOTES);
  if (isReading ? item === undefined : item === NOTES) setReading(!isReading);
  return [isReading, useCallback(() => setReading(false), [])];
}
