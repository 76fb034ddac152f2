// What became of an agenda item that somebody removed, and by whom: for those who were in it, and for who removed it.

import type * as Y from 'yjs';
import type { ItemId } from '../domain/ids.ts';
import type { AgendaItem } from '../domain/meeting.ts';
import { decidedBy } from './removal.ts';
import { readRow } from './rows.ts';
import { entityOf } from './schema.ts';
import { readWriters } from './writers.ts';

export interface ItemFate extends Pick<AgendaItem, 'title' | 'kind'> {
  readonly item: ItemId;
  readonly removed: boolean;
  /** It was decided in this window. */
  readonly own: boolean;
  /**
   * Name of who removed it; of one that is there, of who keeps it by what they wrote meanwhile, or brought it back. '' until
   * it is known: with the first that somebody does, the name comes right after it.
   */
  readonly by: string;
}

/** `null` for an item that was never heard of. */
export function readItemFate(doc: Y.Doc, item: ItemId): ItemFate | null {
  const [entity, row] = [entityOf(doc, 'items', item), readRow(doc, 'items', item)];
  if (!entity || !row) return null;
  const clients = decidedBy(entity);
  const writers = readWriters(doc);
  const by = clients.map((client) => writers.get(client)?.name ?? '').find((name) => name !== '') ?? '';
  const { title, kind } = row.value;
  return { item, title, kind, removed: row.removed, own: clients.includes(doc.clientID), by };
}
