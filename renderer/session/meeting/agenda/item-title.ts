import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';

/** The item's title for the screen; `null` if it was deleted. */
export function itemTitle(days: readonly Day[], id: ItemId): string | null {
  const item = findItem(days, id)?.item;
  return item ? shownTitle(item) : null;
}
