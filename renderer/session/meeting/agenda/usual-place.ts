import type { BlockPlace } from '../../../../shared/doc/commands/item-places.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { placesIn } from './move-target.ts';

/** Where things go when nothing is chosen: the last place of the day before its close; `null` in a day without blocks. */
export function usualPlace(day: Day, moving: readonly ItemId[]): BlockPlace | null {
  const closes = day.blocks.flatMap(({ items }) => items.filter(({ kind }) => kind === 'close'));
  const places = placesIn(day, moving);
  const place = places.findLast(({ after }) => !closes.some(({ id }) => id === after)) ?? places.at(-1);
  return place?.place ?? null;
}
