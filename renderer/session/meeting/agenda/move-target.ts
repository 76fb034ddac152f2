// Where items go when they are moved by one step, into or out of a round, by one day, or to a place chosen from a list.
// Several that are moved together come to stand side by side. Reads the days only.

import type { BlockPlace, Place } from '../../../../shared/doc/commands/item-places.ts';
import type { DayId, ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Day } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';

export type Step = 'up' | 'down' | 'into-round' | 'out-of-round' | 'day-before' | 'day-after';

/** What the arrow keys do to an item that they carry. */
export const STEP_KEYS: Readonly<Record<string, Step>> = {
  ArrowUp: 'up',
  ArrowDown: 'down',
  ArrowLeft: 'out-of-round',
  ArrowRight: 'into-round',
};

export function isSamePlace(a: Place, b: Place): boolean {
  return a.index === b.index && listOf(a) === listOf(b);
}

function listOf(place: Place): string {
  return 'block' in place ? place.block : place.round;
}

/** What stands at a place, in order. */
export function itemsAt(days: readonly Day[], place: Place): readonly ItemId[] {
  const blocks = days.flatMap((day) => day.blocks);
  const items =
    'block' in place
      ? blocks.find(({ id }) => id === place.block)?.items
      : findItem(days, place.round)?.item.slots;
  return items?.map(({ id }) => id) ?? [];
}

interface Position {
  readonly day: number;
  readonly block: Day['blocks'][number];
  readonly blockAt: number;
  /** The round it is a slot of. */
  readonly round: AgendaItem | null;
  readonly index: number;
}

export function findPlace(days: readonly Day[], item: ItemId): Position | null {
  for (const [day, { blocks }] of days.entries()) {
    for (const [blockAt, block] of blocks.entries()) {
      const index = block.items.findIndex(({ id }) => id === item);
      if (index >= 0) return { day, blockAt, block, round: null, index };
      for (const round of block.items) {
        const at = round.slots.findIndex(({ id }) => id === item);
        if (at >= 0) return { day, blockAt, block, round, index: at };
      }
    }
  }
  return null;
}

/** `null` where there is nowhere to go: at the edge of the day or the meeting, where no round is beside it. */
export function stepTarget(days: readonly Day[], moving: readonly ItemId[], step: Step): Place | null {
  const found = moving.flatMap((id) => findPlace(days, id) ?? []);
  const at = step === 'up' || step === 'day-before' ? found[0] : found.at(-1);
  if (!at) return null;
  const blocks = days[at.day]?.blocks ?? [];
  const stays = ({ id }: AgendaItem) => !moving.includes(id);
  const list = at.round?.slots ?? at.block.items;
  const before = list.slice(0, at.index).filter(stays).length;
  const rest = list.filter(stays);
  const home = (index: number): Place =>
    at.round ? { round: at.round.id, index } : { block: at.block.id, index };
  const beside = (offset: 0 | 1): Place | null => {
    const place = at.round && at.block.items.filter(stays).findIndex(({ id }) => id === at.round?.id);
    return place === null ? null : { block: at.block.id, index: place + offset };
  };
  switch (step) {
    case 'up':
      return before > 0 ? home(before - 1) : (beside(0) ?? endOf(blocks[at.blockAt - 1]));
    case 'down':
      return before < rest.length ? home(before + 1) : (beside(1) ?? startOf(blocks[at.blockAt + 1]));
    case 'out-of-round':
      return beside(1);
    case 'into-round': {
      if (at.round || found.some(({ block, index }) => block.items[index]?.kind === 'round')) return null;
      const [above, below] = [rest[before - 1], rest[before]];
      if (above?.kind === 'round') return { round: above.id, index: above.slots.length };
      return below?.kind === 'round' ? { round: below.id, index: 0 } : null;
    }
    case 'day-before':
      return endOf(days[at.day - 1]?.blocks.at(-1));
    case 'day-after':
      return startOf(days[at.day + 1]?.blocks[0]);
  }
}

function startOf(block: Day['blocks'][number] | undefined): Place | null {
  return block ? { block: block.id, index: 0 } : null;
}

function endOf(block: Day['blocks'][number] | undefined): Place | null {
  return block ? { block: block.id, index: block.items.length } : null;
}

export interface PlaceChoice {
  readonly place: BlockPlace;
  readonly day: DayId;
  /** The item it would stand behind; `null` is the beginning of the block. */
  readonly after: ItemId | null;
}

/** Every place of one day that items can go to, in order; the one where a single item already is is left out. */
export function placesIn(day: Day, moving: readonly ItemId[]): readonly PlaceChoice[] {
  return day.blocks.flatMap((block) => {
    const present = moving.length === 1 ? block.items.findIndex(({ id }) => id === moving[0]) : -1;
    const others = block.items.filter(({ id }) => !moving.includes(id));
    return [null, ...others].flatMap((after, index) =>
      present === index ? [] : [{ place: { block: block.id, index }, day: day.id, after: after?.id ?? null }],
    );
  });
}
