import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { confidentialItems } from '../../../../shared/domain/plan/confidential.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';

/** The item's title for the screen; `null` if it was deleted. */
export function itemTitle(days: readonly Day[], id: ItemId): string | null {
  const item = findItem(days, id)?.item;
  return item ? shownTitle(item) : null;
}

/** The title for a screen that may be shared, on which a confidential item has none. */
export function discreetTitle(days: readonly Day[], id: ItemId): string | null {
  return confidentialItems(days).has(id) ? t('common.confidentialItem') : itemTitle(days, id);
}
