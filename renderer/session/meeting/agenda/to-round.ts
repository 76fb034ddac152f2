// Run sends an item to Plan to have its list turned into a round. Kept with the entry of the browser's history.

import type { ItemId } from '../../../../shared/domain/ids.ts';

/** For `navigate(path, { state })`. */
export function toRound(item: ItemId): { readonly round: ItemId } {
  return { round: item };
}

export function askedRound(): ItemId | null {
  const item: unknown = history.state?.round;
  return typeof item === 'string' ? (item as ItemId) : null;
}

/** A reload or the way back asks nothing. */
export function forgetAskedRound(): void {
  if (askedRound()) history.replaceState(null, '');
}
