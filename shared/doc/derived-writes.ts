// Writes that several devices may make alike while apart. Their Yjs client id is a hash of their content, so equal writes
// are the same operations for everyone, and those that differ merge like concurrent edits, or by rank (crdt/ranks.ts).

import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import * as Y from 'yjs';
import { clockOf, entriesOf, idOfType, type Keyed, putType } from '../crdt/internals.ts';
import { clientAt, putRanked } from '../crdt/ranks.ts';
import { IMPORTED, WRITER } from './origins.ts';

/** How a copy of a document is being written: under the fields' own keys, over the seeds that it has, or as seeds of a rank. */
export type Derivation = 'plain' | 'over-seeds' | number;

const derivations = new WeakMap<Y.Doc, Derivation>();

/** `null` where a person is writing. */
export function derivationOf(doc: Y.Doc | null): Derivation | null {
  return (doc && derivations.get(doc)) ?? null;
}

/** The updates of `base` and the effect of `edit` on them. */
export function hashedUpdate(
  base: readonly Uint8Array[],
  edit: (doc: Y.Doc) => unknown,
  rank: number | null = null,
): Uint8Array {
  const run = (doc: Y.Doc): unknown => doc.transact(() => edit(doc));
  return hashed(rank, (client) => written(base, client, 'plain', run));
}

/**
 * Makes the edit as the app's own: it is no step to undo, and leaves an untouched meeting untouched. It runs on copies.
 * With a `rank`, the values that it sets are seeds of that rank.
 */
export function writeDerived(doc: Y.Doc, edit: (doc: Y.Doc) => unknown, rank: number | null = null): void {
  if (derivations.has(doc)) {
    edit(doc);
    return;
  }
  const [state, before] = [Y.encodeStateAsUpdate(doc), Y.encodeStateVector(doc)];
  const run = (copy: Y.Doc): void =>
    copy.transact((transaction) => {
      edit(copy);
      // Adding a derived entity applies an update, after which Yjs would take these writes for somebody else's.
      transaction.local = true;
    });
  const update = hashed(rank, (client) => written([state], client, rank ?? 'over-seeds', run, before));
  Y.applyUpdate(doc, update, IMPORTED);
}

export type Entry = readonly [type: Keyed, key: string, value: unknown];

/** Writes the entries at one rank. Making the same write again changes nothing. */
export function writeRanked(doc: Y.Doc, rank: number, entries: readonly Entry[]): void {
  const content = JSON.stringify(entries.map(([type, key, value]) => [idOfType(type), key, { value }]));
  const client = clientAt(rank, hashOf(utf8ToBytes(content)));
  if (clockOf(doc, client) > 0) return;
  const write = (transaction: Y.Transaction): void => {
    for (const [type, key, value] of entries) putRanked(transaction, client, type, key, value);
  };
  doc.transact(write, WRITER);
}

/** Adds an empty text to an entity. Two people who do so while apart get the same text, and not one each. */
export function addDerivedText(doc: Y.Doc, entity: Y.Map<unknown>, field: string): void {
  // A field that was deleted leaves a tombstone, which the new text has to follow.
  const place = [idOfType(entity), field, entriesOf(entity).get(field)?.lastId];
  const client = clientAt(null, hashOf(utf8ToBytes(JSON.stringify(place))));
  doc.transact((transaction) => putType(transaction, client, entity, field, new Y.XmlFragment()), IMPORTED);
}

function hashed(rank: number | null, writeAs: (client: number) => Uint8Array): Uint8Array {
  return writeAs(clientAt(rank, hashOf(writeAs(rank ?? 0))));
}

/** 48 bits: a large meeting has a thousand of these ids, and two equal ones would drop an update. */
function hashOf(content: Uint8Array): number {
  return sha256(content)
    .subarray(0, 6)
    .reduce((id, byte) => id * 256 + byte, 0);
}

function written(
  base: readonly Uint8Array[],
  client: number,
  derivation: Derivation,
  edit: (doc: Y.Doc) => unknown,
  since?: Uint8Array,
): Uint8Array {
  const doc = new Y.Doc();
  doc.transact(() => {
    for (const update of base) Y.applyUpdate(doc, update);
  });
  doc.clientID = client;
  derivations.set(doc, derivation);
  edit(doc);
  const update = Y.encodeStateAsUpdate(doc, since);
  doc.destroy();
  return update;
}
