// The questions that Yjs's public API does not answer, each under one name. Only this folder and shared/text/crdt may read
// Yjs's internals, so these are the places to check when Yjs is upgraded.

import * as Y from 'yjs';

export interface Id {
  readonly client: number;
  readonly clock: number;
}

/** One client's consecutive operations, from `id` on. */
export interface Write {
  readonly id: Id;
  readonly length: number;
}

/** A shared type with keys: a map, or the list of a text's strands. */
export type Keyed = Pick<Y.Map<unknown>, '_map' | '_item' | 'doc'>;

// Documents

export function isEmptyDocument(doc: Y.Doc): boolean {
  return doc.store.clients.size === 0;
}

/** The clients that have written to the document. */
export function clientsOf(doc: Y.Doc): readonly number[] {
  return [...doc.store.clients.keys()];
}

/** The number of a client's operations that the document has, which is also the clock of its next one. */
export function clockOf(doc: Y.Doc, client: number): number {
  return Y.getState(doc.store, client);
}

/** Whether operations wait for earlier ones that have not arrived. */
export function hasGaps(doc: Y.Doc): boolean {
  return doc.store.pendingStructs !== null;
}

/** Call this before applying an update. The result drops what that update left waiting, and says whether there was any. */
export function watchGaps({ store }: Y.Doc): () => boolean {
  const { pendingStructs, pendingDs } = store;
  return () => {
    const isLeft =
      (!pendingStructs && store.pendingStructs !== null) || (!pendingDs && store.pendingDs !== null);
    if (isLeft) Object.assign(store, { pendingStructs, pendingDs });
    return isLeft;
  };
}

/** Whether `visit` accepts every write of a client that reaches into the clocks from `from` to before `to`. */
export function everyWrite(
  doc: Y.Doc,
  { client, clock: from }: Id,
  visit: (write: Write & { readonly deleted: boolean }) => boolean,
  to = Infinity,
): boolean {
  const structs = doc.store.clients.get(client);
  if (!structs || from >= clockOf(doc, client)) return true;
  for (let index = Y.findIndexSS(structs, from); index < structs.length; index += 1) {
    const struct = structs[index];
    if (!struct || struct.id.clock >= to) break;
    if (!visit(struct)) return false;
  }
  return true;
}

/** The Yjs item that holds an id, which may come from outside. */
export function findItem(doc: Y.Doc, { client, clock }: Id): Y.Item | null {
  if (!(clock >= 0 && clock < clockOf(doc, client))) return null;
  const item: unknown = Y.getItem(doc.store, Y.createID(client, clock));
  return item instanceof Y.Item ? item : null;
}

export function deleteSetOf(doc: Y.Doc): ReturnType<typeof Y.createDeleteSet> {
  return Y.createDeleteSetFromStructStore(doc.store);
}

/** Frees the deleted content that Yjs keeps for an undo, and would send to whoever lacks it. */
export function collectDeleted(doc: Y.Doc): void {
  for (const structs of doc.store.clients.values())
    for (const struct of structs) if (struct instanceof Y.Item && struct.deleted) struct.keep = false;
  Y.tryGc(deleteSetOf(doc), doc.store, doc.gcFilter);
}

// Shared types

/** The id of the operation that created the type. A root has none. */
export function idOfType(type: Keyed): Y.ID | undefined {
  return type._item?.id;
}

/** The key under which the type stands in its parent. */
export function keyOfType(type: Keyed | null): string | null {
  return type?._item?.parentSub ?? null;
}

export function isDeletedType(type: Keyed): boolean {
  return type._item?.deleted === true;
}

/** An array's values, each with the id of its insertion. */
export function valuesWithIds(array: Y.Array<unknown>): readonly { id: Y.ID; value: unknown }[] {
  const values: { id: Y.ID; value: unknown }[] = [];
  for (let item = array._start; item; item = item.right)
    for (const [index, value] of (item.deleted || !item.countable ? [] : item.content.getContent()).entries())
      values.push({ id: Y.createID(item.id.client, item.id.clock + index), value });
  return values;
}

/** A text's characters, formats and attributes, deleted and overwritten ones included. */
export function writesOfText(text: Y.Text): readonly Write[] {
  const items: Y.Item[] = [];
  for (let item = text._start; item; item = item.right) items.push(item);
  for (const last of text._map.values())
    for (let item: Y.Item | null = last; item; item = item.left) items.push(item);
  return items;
}

/**
 * Whether `visit` accepts the write that created `whole`, and every one that stands in it now, at any depth.
 * `countsAs` may leave a keyed entry out (`false`), or give another write in its place.
 */
export function everyPart(
  whole: Keyed,
  visit: (part: Write) => boolean,
  countsAs: (type: Keyed, key: string, isOverwrite: boolean) => Write | boolean,
): boolean {
  const stack: Y.Item[] = whole._item ? [whole._item] : [];
  for (let part = stack.pop(); part; part = stack.pop()) {
    if (!visit(part)) return false;
    if (!(part.content instanceof Y.ContentType)) continue;
    const { type } = part.content;
    for (const [key, entry] of type._map) {
      const counted = !entry.deleted && countsAs(type, key, entry.origin !== null);
      if (counted === true) stack.push(entry);
      else if (counted && !visit(counted)) return false;
    }
    for (let child = type._start; child; child = child.right) if (!child.deleted) stack.push(child);
  }
  return true;
}

/** Deletes all that stands in `whole`, at any depth, and that the `earlier` state of its document does not have. */
export function deleteSince(transaction: Y.Transaction, whole: Y.XmlFragment, earlier: Y.Doc | null): void {
  const types: Pick<Y.XmlFragment, '_map' | '_start'>[] = [whole];
  const visit = (item: Y.Item): void => {
    const { client, clock } = item.id;
    const known = earlier ? clockOf(earlier, client) : 0;
    if (item.deleted) return;
    if (clock >= known) item.delete(transaction);
    else if (clock + item.length > known)
      Y.getItemCleanStart(transaction, Y.createID(client, known)).delete(transaction);
    else if (item.content instanceof Y.ContentType) types.push(item.content.type);
  };
  for (const type of types) {
    for (const entry of [...type._map.values()]) visit(entry);
    for (let child = type._start; child; child = child.right) visit(child);
  }
}

// The entries of a map

/** The write that decides a key. Yjs keeps it after a deletion, and does not record who deleted it. */
export interface MapEntry extends Write {
  readonly deleted: boolean;
  /** Yjs merges one client's consecutive values into one write. This is the id of the last value. */
  readonly lastId: Id;
}

/** Every key that was ever set, deleted ones included. */
export function entriesOf(map: Keyed): ReadonlyMap<string, MapEntry> {
  return map._map;
}

/** The client that wrote the key's value, even if that has been deleted. */
export function writerOf(map: Keyed | null | undefined, key: string): number | undefined {
  return map?._map.get(key)?.id.client;
}

/** Whether the key had another value, which the writer of this one may not have seen. */
export function hadEarlierValue(map: Keyed, key: string): boolean {
  return Boolean(map._map.get(key)?.left);
}

/** Whether the key's writer saw an earlier value. */
export function isOverwrite(map: Keyed, key: string): boolean {
  return Boolean(map._map.get(key)?.origin);
}

/** Whether the key's value is that of `write`, or comes from a line of writers of whom each saw the one before. */
export function followsFrom(map: Keyed, key: string, write: Id): boolean {
  let id = map._map.get(key)?.lastId;
  while (id && map.doc) {
    const item = findItem(map.doc, id);
    if (!item) break;
    // Of the values that were merged into this item, only those up to `id` were seen.
    if (id.client === write.client && item.id.clock <= write.clock && write.clock <= id.clock) return true;
    id = item.origin ?? undefined;
  }
  return false;
}

/** A copy of the key's plain value that can take the place of `item`'s content, or `null`. */
export function contentFor(item: Y.Item, map: Keyed, key: string): Y.Item['content'] | null {
  const current = map._map.get(key);
  if (!current || current.deleted || current.content instanceof Y.ContentType) return null;
  return current.length === item.length ? current.content.copy() : null;
}

/** Sets a key to a new shared type, as a write of the given client. */
export function putType(
  transaction: Y.Transaction,
  client: number,
  map: Y.Map<unknown>,
  key: string,
  type: Y.XmlFragment,
): void {
  const [id, left] = [Y.createID(client, clockOf(transaction.doc, client)), map._map.get(key) ?? null];
  const content = new Y.ContentType(type);
  new Y.Item(id, left, left?.lastId ?? null, null, null, map, key, content).integrate(transaction, 0);
}

/** The item, and those of the types that it is in. */
export function enclosing(item: Y.Item): readonly Y.Item[] {
  const outer = item.parent instanceof Y.AbstractType ? item.parent._item : null;
  return outer ? [item, ...enclosing(outer)] : [item];
}
