// An item may be opened to be written in: its minutes then have the caret. Kept with the entry of the browser's history, so
// that it holds for that one way in and for no other.

import type { ItemId } from '../../../../shared/domain/ids.ts';

/** For `navigate(path, { state })`. */
export function toWrite(item: ItemId): { readonly write: ItemId } {
  return { write: item };
}

export function isOpenedTo(purpose: 'write' | 'prepare', item: ItemId): boolean {
  return history.state?.[purpose] === item;
}

/** Opens an item to be started by Run, which can ask first. */
export function toStart(item: ItemId): { readonly start: ItemId } {
  return { start: item };
}

/** True once: a reload or the way back starts nothing. */
export function takeToStart(item: ItemId): boolean {
  const isWanted = history.state?.start === item;
  if (isWanted) history.replaceState(null, '');
  return isWanted;
}
