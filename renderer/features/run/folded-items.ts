// People share their screens, so Run folds a confidential item and hides its title until it runs or its reader opens it.

import type { ItemId } from '../../../shared/domain/ids.ts';
import type { Day } from '../../../shared/domain/meeting.ts';
import { confidentialItems } from '../../../shared/domain/plan/confidential.ts';

/** The confidential items except the `open` ones. A confidential round opens and folds together with its slots. */
export function foldedItems(days: readonly Day[], open: readonly (ItemId | null)[]): readonly ItemId[] {
  const secret = confidentialItems(days);
  return days
    .flatMap(({ blocks }) => blocks.flatMap(({ items }) => items))
    .flatMap((item) => {
      const ids = [item, ...item.slots].map(({ id }) => id);
      if (item.confidential && ids.some((id) => open.includes(id))) return [];
      return ids.filter((id) => secret.has(id) && !open.includes(id));
    });
}
