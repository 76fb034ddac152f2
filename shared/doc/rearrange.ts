// The quick way to arrange after what happens most: items are edited or moved. It looks at their blocks only, where
// `arrange` goes through hundreds of items, and every press in the plan waits for that.

import type { AgendaItem, Block, Meeting } from '../domain/meeting.ts';
import type { MergedPerson } from '../domain/people/aliases.ts';
import { asItem } from './arrange.ts';
import { inOrder } from './arrange-items.ts';
import type { ItemRow, RowOf, Rows } from './rows.ts';
import type { EntityRoot } from './schema.ts';
import { share } from './share.ts';

/** A row as it was and as it is; `undefined` where there was or is none. */
export interface RowChange<R extends EntityRoot = EntityRoot> {
  readonly root: R;
  readonly before: RowOf[R] | undefined;
  readonly after: RowOf[R] | undefined;
}

/**
 * What `arrange` makes of the rows, where `meeting` is what it made of them before these items changed and nothing else
 * did; what stays as it was keeps its identity. `null` where more than their blocks may look different now: items came or
 * went, were marked, or are about a round.
 */
export function rearrange(
  meeting: Meeting,
  rows: Rows,
  changes: readonly RowChange<'items'>[],
): Meeting | null {
  const changed = new Map<string, ItemRow>();
  const touched = new Set<string>();
  const aliases = meeting.people.flatMap((person: MergedPerson) => person.aliases ?? []);
  for (const { before, after } of changes) {
    if (!isPlain(before) || !isPlain(after) || before.value.confidential !== after.value.confidential)
      return null;
    if (after.value.presenters.some((id) => aliases.includes(id))) return null;
    changed.set(after.id, after);
    touched.add(before.block).add(after.block);
  }
  const blocks = meeting.days.flatMap((day) => day.blocks.filter(({ id }) => touched.has(id)));
  if (blocks.length < touched.size || !blocks.every((block) => isOrdinary(block, rows))) return null;
  const present = new Set(meeting.people.map(({ id }) => id));
  const known = new Map(blocks.flatMap(({ items }) => items.map((item) => [item.id, item])));

  function itemsNow(block: Block): readonly AgendaItem[] {
    const stay = block.items.filter(({ id }) => !changed.has(id));
    const come = [...changed.values()].filter((row) => row.block === block.id);
    return [...stay, ...come.map((row) => share(known.get(row.value.id), asItem(row, present)))]
      .map((item) => ({ item, id: item.id, order: rows.items.get(item.id)?.order ?? '' }))
      .sort(inOrder)
      .map(({ item }) => item);
  }
  const again = new Map<Block, Block>();
  for (const block of blocks) {
    const items = itemsNow(block);
    const same = items.length === block.items.length && items.every((item, i) => item === block.items[i]);
    if (!same) again.set(block, { ...block, items });
  }
  if (again.size === 0) return meeting;
  const days = meeting.days.map((day) =>
    day.blocks.some((block) => again.has(block))
      ? { ...day, blocks: day.blocks.map((block) => again.get(block) ?? block) }
      : day,
  );
  return { ...meeting, days };
}

/** Stands in its block by its own fields, and holds nothing. */
function isPlain(row: ItemRow | undefined): row is ItemRow {
  return row !== undefined && !row.removed && row.parent === '' && row.value.kind !== 'round';
}

/** Not one that is kept only for what is in it, nor with slots in it that have lost their round. */
function isOrdinary(block: Block, rows: Rows): boolean {
  const isOwn = (id: string) => rows.items.get(id)?.parent === '';
  return rows.blocks.get(block.id)?.removed === false && block.items.every(({ id }) => isOwn(id));
}
