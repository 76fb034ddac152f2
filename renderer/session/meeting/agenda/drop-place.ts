// Where a dragged item or proposal would land, in Plan's table and in Run's agenda. Rows say what they are in `data-item`,
// `data-block`, and for a round's slots `data-round` and `data-slot`.

import type { DragEvent } from 'react';
import type { Place } from '../../../../shared/doc/commands/item-places.ts';
import type { BlockId, ItemId, ProposalId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';

/** What is being dragged in this window. The browser hides the data of a drag until its drop; this is known before. */
export type Dragged =
  | { readonly kind: 'items'; readonly items: readonly ItemId[] }
  | { readonly kind: 'proposal'; readonly proposal: ProposalId };

/** The place under the pointer: before or behind the row it is over, by the half it is in. */
export function placeUnder(
  event: DragEvent<HTMLElement>,
  dragged: Dragged,
  days: readonly Day[],
): Place | null {
  if (!(event.target instanceof Element)) return null;
  const row = event.target.closest<HTMLElement>('[data-block]');
  const { block, round } = (row?.dataset ?? {}) as { block?: BlockId; round?: ItemId };
  if (!row || block === undefined) return null;
  const moving: readonly string[] = dragged.kind === 'items' ? dragged.items : [dragged.proposal];
  const indexAmong = (selector: string) => dropIndex(event, selector, moving);
  const isRound = (id: ItemId) => findItem(days, id)?.item.kind === 'round';
  if (round !== undefined && dragged.kind === 'items' && !dragged.items.some(isRound))
    return { round, index: indexAmong(`[data-item][data-round="${CSS.escape(round)}"]`) };
  return { block, index: indexAmong(`[data-item][data-block="${CSS.escape(block)}"]:not([data-slot])`) };
}

/** Where a drop would go among the elements that match `selector`: before or after each, by the half it is over. */
export function dropIndex(
  event: DragEvent<HTMLElement>,
  selector: string,
  dragged: readonly string[],
): number {
  const others = [...event.currentTarget.querySelectorAll<HTMLElement>(selector)].filter(
    ({ dataset }) => !dragged.includes(dataset.item ?? dataset.proposal ?? ''),
  );
  const index = others.findIndex((element) => {
    const box = element.getBoundingClientRect();
    return event.clientY < box.top + box.height / 2;
  });
  return index < 0 ? others.length : index;
}
