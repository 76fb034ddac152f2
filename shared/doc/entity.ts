// Writing entities: the few primitives every command is made of. An equal value is not written again, so that a field
// that was only touched costs no update, no undo step and no win over a peer's change.

import * as Y from 'yjs';
import { LimitError } from '../base/limit-error.ts';
import { compare } from '../base/sorted.ts';
import { entriesOf } from '../crdt/internals.ts';
import { derivationOf, hashedUpdate } from './derived-writes.ts';
import { isFull, requireEntries, requireFields } from './limits.ts';
import { keyBetween, keysFor } from './order-key.ts';
import { LOCAL } from './origins.ts';
import {
  type Entity,
  type EntityRoot,
  entityOf,
  PLAN_ROOTS,
  REMOVED,
  rootOf,
  SET_FIELDS,
  TEXT_FIELDS,
} from './schema.ts';
import { isOccurrence } from './series/untouched.ts';
import { checkVersion } from './upgrade.ts';
import { fieldOf, type Members, membersIn, setField, writeMembers } from './values.ts';

/**
 * Runs a command: one transaction, undoable, its result handed through. In a document of a newer version it throws: its
 * meaning is not known here, and screens offer no commands in it.
 */
export function command<T>(doc: Y.Doc, run: () => T): T {
  if (checkVersion(doc) === 'newer') throw new Error('A meeting of a newer version is not written into');
  return doc.transact(run, LOCAL);
}

/** Makes the entity with all its sets and texts, so that two peers never make one of them twice. */
export function addEntity(doc: Y.Doc, root: EntityRoot, id: string, fields: object): Entity {
  if (isFull(rootOf(doc, root))) throw new LimitError('entries');
  requireFields(doc, fields);
  const shell = maySeedLater(doc, root, id) && addShell(doc, root, id);
  const entity: Entity = shell || rootOf(doc, root).set(id, new Y.Map());
  for (const [name, value] of Object.entries(fields)) if (value !== undefined) entity.set(name, value);
  for (const name of shell ? [] : SET_FIELDS[root]) entity.set(name, new Y.Map());
  for (const name of shell ? [] : TEXT_FIELDS[root]) entity.set(name, emptyText());
  entity.set(REMOVED, false);
  return entity;
}

/** An entity with empty sets and texts. Its bytes must be the same in every release. */
export function shellOf(root: EntityRoot, id: string): Uint8Array {
  return hashedUpdate([], (to) => addEntity(to, root, id, {}));
}

/**
 * What a person adds to a regular meeting may become part of the series. A device that has the series, but not this addition,
 * then derives the same entity, and one of the two would replace the other with all that was written in it.
 */
function maySeedLater(doc: Y.Doc, root: EntityRoot, id: string): boolean {
  const isNew = !entriesOf(rootOf(doc, root)).has(id);
  return isNew && PLAN_ROOTS.some((each) => each === root) && derivationOf(doc) === null && isOccurrence(doc);
}

function addShell(doc: Y.Doc, root: EntityRoot, id: string): Entity | null {
  doc.transact((transaction) => {
    const { local } = transaction;
    Y.applyUpdate(doc, shellOf(root, id));
    // Applying an update makes Yjs take the whole transaction for a peer's.
    transaction.local = local;
  }, LOCAL);
  return entityOf(doc, root, id);
}

export function emptyText(): Y.XmlFragment {
  return new Y.XmlFragment();
}

export function patchEntity(entity: Entity, patch: object): void {
  requireFields(entity.doc, patch);
  for (const [name, value] of Object.entries(patch)) {
    if (value !== undefined && fieldOf(entity, name) !== value) setField(entity, name, value);
  }
}

/** Writes all `fields` where one of them differs: of two people who do so at once one wins in all of them. */
export function replaceFields(entity: Entity, fields: object): void {
  const entries = Object.entries(fields);
  if (entries.every(([name, value]) => fieldOf(entity, name) === value)) return;
  requireFields(entity.doc, fields);
  for (const [name, value] of entries) setField(entity, name, value);
}

/** The members of a set in their order. */
export function membersOf(entity: Entity, field: string): string[] {
  return [...membersIn(entity, field)]
    .sort(([a, aKey], [b, bKey]) => compare(aKey, bKey) || compare(a, b))
    .map(([id]) => id);
}

/**
 * Makes the set hold `members` in this order by the fewest writes, so that what a peer adds meanwhile stays. Members
 * that are `hidden` from the caller (a person who was removed, and may come back) stay too.
 */
export function setMembers(
  entity: Entity,
  field: string,
  members: readonly string[],
  hidden: (id: string) => boolean = () => false,
): void {
  const wanted = [...new Set(members)];
  requireEntries(wanted.length);
  const set = membersIn(entity, field);
  const kept = membersOf(entity, field).filter((id) => wanted.includes(id));
  const inOrder = kept.every((id, i) => i === 0 || wanted.indexOf(id) > wanted.indexOf(kept[i - 1] ?? id));
  const keys = (inOrder && keysAmong(wanted, set)) || keysFor(wanted);
  const stay = [...set].filter(([id]) => !wanted.includes(id) && hidden(id));
  writeMembers(entity, field, new Map([...stay, ...wanted.map((id, i) => [id, keys[i] ?? ''] as const)]));
}

/** The keys there are, and keys between them for the new members; `null` where they leave no room. */
function keysAmong(wanted: readonly string[], set: Members): string[] | null {
  const keys: string[] = [];
  for (const [i, id] of wanted.entries()) {
    const own = set.get(id);
    const later = set.get(wanted.slice(i + 1).find((other) => set.has(other)) ?? '');
    const upper = typeof later === 'string' ? later : null;
    const key = typeof own === 'string' ? own : keyBetween(keys.at(-1) ?? null, upper, id);
    if (key === null || key <= (keys.at(-1) ?? '')) return null;
    keys.push(key);
  }
  return keys;
}

/** A key at the end of the root's list. */
export function lastKey(doc: Y.Doc, root: EntityRoot, seed: string): string {
  let last: string | null = null;
  for (const id of rootOf(doc, root).keys()) {
    const key = fieldOf(entityOf(doc, root, id), 'order');
    if (typeof key === 'string' && keyBetween(key, null, seed) !== null && (last === null || key > last))
      last = key;
  }
  return keyBetween(last, null, seed) ?? '';
}
