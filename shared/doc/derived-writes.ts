// Writes that several devices may make alike while apart. Their Yjs client id is a hash of their content, so equal writes
// are the same operations for everyone, and those that differ merge like concurrent edits.

import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import * as Y from 'yjs';
import { IMPORTED } from './origins.ts';

/** Yjs gives sessions ids of 32 bits. */
const SESSION_CLIENTS = 2 ** 32;

export function isDerivedClient(client: number): boolean {
  return client >= SESSION_CLIENTS;
}

/** The updates of `base` and the effect of `edit` on them. */
export function hashedUpdate(base: readonly Uint8Array[], edit: (doc: Y.Doc) => unknown): Uint8Array {
  return hashed((client) => written(base, client, edit, Y.encodeStateAsUpdate));
}

/** Makes the edit as the app's own: it is no step to undo, and leaves an untouched meeting untouched. It runs on copies. */
export function writeDerived(doc: Y.Doc, edit: (doc: Y.Doc) => unknown): void {
  const [state, before] = [Y.encodeStateAsUpdate(doc), Y.encodeStateVector(doc)];
  const update = hashed((client) =>
    written([state], client, edit, (copy) => Y.encodeStateAsUpdate(copy, before)),
  );
  Y.applyUpdate(doc, update, IMPORTED);
}

/** Adds an empty text to an entity. Two people who do so while apart get the same text, and not one each. */
export function addDerivedText(doc: Y.Doc, entity: Y.Map<unknown>, field: string): void {
  const parent = entity._item?.id;
  // A field that was deleted leaves a tombstone, which the new text has to follow.
  const left = entity._map.get(field) ?? null;
  const client = clientFor(utf8ToBytes(JSON.stringify([parent, field, left?.lastId])));
  doc.transact((transaction) => {
    const id = Y.createID(client, Y.getState(doc.store, client));
    const content = new Y.ContentType(new Y.XmlFragment());
    new Y.Item(id, left, left?.lastId ?? null, null, null, entity, field, content).integrate(transaction, 0);
  }, IMPORTED);
}

function hashed(writeAs: (client: number) => Uint8Array): Uint8Array {
  return writeAs(clientFor(writeAs(0)));
}

function clientFor(content: Uint8Array): number {
  // 48 bits: a large meeting has a thousand of these ids, and two equal ones would drop an update.
  const client = sha256(content)
    .subarray(0, 6)
    .reduce((id, byte) => id * 256 + byte, 0);
  return isDerivedClient(client) ? client : client + SESSION_CLIENTS;
}

function written(
  base: readonly Uint8Array[],
  client: number,
  edit: (doc: Y.Doc) => unknown,
  encode: (doc: Y.Doc) => Uint8Array,
): Uint8Array {
  const doc = new Y.Doc();
  doc.transact(() => {
    for (const update of base) Y.applyUpdate(doc, update);
  });
  doc.clientID = client;
  doc.transact(() => edit(doc));
  const update = encode(doc);
  doc.destroy();
  return update;
}
