// What counts as confidential. Every export asks here.

import type { ItemId } from '../ids.ts';
import type { AgendaItem, Block, Day } from '../meeting.ts';

/** Items and sub-slots that are marked confidential, and everything nested in them. */
export function confidentialItems(days: readonly Day[]): ReadonlySet<ItemId> {
  const hidden = new Set<ItemId>();
  const visit = (items: readonly AgendaItem[], inherited: boolean): void => {
    for (const { id, confidential, slots } of items) {
      if (inherited || confidential) hidden.add(id);
      visit(slots, inherited || confidential);
    }
  };
  for (const day of days) for (const block of day.blocks) visit(block.items, false);
  return hidden;
}

/** A closed session: apart from breaks, it has confidential items only. Its title and moderators are confidential too. */
export function isClosedSession({ items }: Pick<Block, 'items'>): boolean {
  const topics = items.filter(({ kind }) => kind === 'topic' || kind === 'round');
  return topics.length > 0 && topics.every(({ confidential }) => confidential);
}
