// Whether a list was edited while somebody else turned it into a round. Merging carries words and deletions into the slots,
// but not moves, joins or formatting, and it may leave two versions of a line. So a person is asked to look (RULES.md, D46).

import type * as Y from 'yjs';
import { type Write, writesOfText } from '../crdt/internals.ts';
import { isDerivedClient } from '../crdt/ranks.ts';
import type { ItemId } from '../domain/ids.ts';
import { indexOf } from '../text/crdt/read/text-index.ts';
import { IMPORTED } from './origins.ts';
import { isRemoved } from './removal.ts';
import { entityOf } from './schema.ts';
import { conversionClocks, ITEM_TEXTS, readSources, seenAtConversions, slotsOf } from './slot-sources.ts';
import { itemText } from './texts.ts';

const CHECKED = 'checkedEdits';

export function needsCheck(doc: Y.Doc, round: ItemId): boolean {
  return countEditsApart(doc, round) > Number(entityOf(doc, 'items', round)?.get(CHECKED) ?? 0);
}

/** For everybody, until more such edits arrive. */
export function markChecked(doc: Y.Doc, round: ItemId): void {
  const count = countEditsApart(doc, round);
  doc.transact(() => entityOf(doc, 'items', round)?.set(CHECKED, count), IMPORTED);
}

/** The writes to the moved lines that some converter had not seen. */
function countEditsApart(doc: Y.Doc, id: ItemId): number {
  const round = entityOf(doc, 'items', id);
  const slots = slotsOf(doc, id).filter((slot) => !isRemoved(slot));
  if (!round || slots.length === 0) return 0;
  const states = seenAtConversions(round);
  const unseenOf = ({ id: { client, clock }, length }: Write): number => {
    if (isDerivedClient(client)) return 0;
    const seen = Math.min(...states.map((state) => state.get(client) ?? 0));
    // What a converter writes from then on is the conversion, its undo, or knows of it.
    const until = Math.min(clock + length, conversionClocks(round, client)[0] ?? Infinity);
    return Math.max(0, until - Math.max(clock, seen));
  };
  let count = 0;
  for (const name of ITEM_TEXTS) {
    const list = itemText(doc, id, name);
    const moved = new Set(
      slots.flatMap((slot) => [...readSources(slot, name).values()].map(({ line }) => line)),
    );
    for (const { segments, texts } of list && moved.size > 0 ? indexOf(list).strands() : [])
      if (segments.some((segment) => moved.has(segment.id)))
        for (const item of texts.flatMap(writesOfText)) count += unseenOf(item);
  }
  return count;
}
