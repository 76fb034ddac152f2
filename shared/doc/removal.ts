// Removing an entity marks it with a tombstone; nothing is taken out of the document. The tombstone lists what the remover
// had seen of the entity, so that whatever a peer wrote in the meantime (a word of the minutes, a new title, a move) keeps
// the entity. Undo clears the tombstone, and texts keep their identity throughout.
//
// A seed (values.ts) neither keeps an entity that a person removed, nor removes one that a person has edited.

import * as Y from 'yjs';
import { everyPart, idOfType, type Write, writerOf } from '../crdt/internals.ts';
import { isDerivedClient, isRankedClient, rankOf, SEED, seedEntry, seedOf, TIERS } from '../crdt/ranks.ts';
import { CONTEXT, DELETION } from '../text/crdt/model.ts';
import { recordId } from '../text/crdt/read/records.ts';
import { derivationOf } from './derived-writes.ts';
import { ownClients } from './own-clients.ts';
import { type Entity, metaOf, REMOVED } from './schema.ts';
import { isOwnValue, setSeed, writesSeed } from './values.ts';

/** For each Yjs client the clock up to which its changes to the entity were known. */
interface Tombstone {
  readonly seen: Readonly<Record<string, number>>;
}

/** Of two tombstones that were written apart, Yjs keeps one. So each remover also has a copy under a key of their own. */
const COPY = `${REMOVED}:`;
export const isMarkCopy = (key: string): boolean => key.startsWith(COPY);

function writeTombstone(entity: Entity, seen: Tombstone['seen']): void {
  entity.set(REMOVED, { seen } satisfies Tombstone);
}

/** The names of two seeds. `FLOOR`, in `meta`, holds the rank of the highest complete seed. An entity's `SHOWN` must reach it. */
export const [FLOOR, SHOWN] = ['floor', 'shown'];
/** The value of `SHOWN` in an entity that a seed has removed. */
export const DROPPED = -1;
/** A person's mark on a seeded entity that they have referred to. */
export const KEPT = 'kept';

export function floorOf(doc: Y.Doc | null): number {
  const floor = doc && seedOf(metaOf(doc), FLOOR);
  return typeof floor === 'number' && Number.isSafeInteger(floor) ? floor : 0;
}

export function markRemoved(entity: Entity): void {
  if (writesSeed(entity, SHOWN)) setSeed(entity, SHOWN, DROPPED);
  else {
    writeTombstone(entity, clocksIn(entity));
    entity.set(COPY + entity.doc?.clientID, entity.get(REMOVED));
  }
}

/** A person takes back every removal that they know of. */
export function clearMark(entity: Entity): void {
  entity.set(REMOVED, false);
  for (const key of [...entity.keys()].filter(isMarkCopy)) entity.delete(key);
}

/** Takes a removal back. A seed takes back only that of another seed. */
export function markShown(entity: Entity): void {
  if (!writesSeed(entity, SHOWN)) clearMark(entity);
  else setSeed(entity, SHOWN, Math.max(rankOf(TIERS.change), floorOf(entity.doc)));
}

/** Keeps a seeded entity that a person's edit refers to, as attendance does to a person. A person may still remove it. */
export function keepSeeded(entity: Entity | null): void {
  if (entity && seedEntry(entity, SHOWN) && !derivationOf(entity.doc) && !isEdited(entity))
    entity.set(KEPT, true);
}

/** Whether the seeds leave the entity out. */
function isDropped(entity: Entity): boolean {
  const shown = seedOf(entity, SHOWN);
  if (typeof shown === 'number') return shown < floorOf(entity.doc);
  // The only seed that has it does not count.
  if (entity.has(SEED + SHOWN) && !['order', 'date', 'name'].some((name) => entity.has(name))) return true;
  // A standing agenda of schema 5 has it, and a later one does not. People who joined, and slots, are derived alike.
  const isStanding = entity.has('day') || (entity.has('block') && !entity.get('parent'));
  return isStanding && isDerivedClient(idOfType(entity)?.client ?? 0) && floorOf(entity.doc) > 0;
}

/** Whether a later seed than the one that added the entity lacks it, though none has removed it. */
export function isLeftOut(entity: Entity): boolean {
  return seedOf(entity, SHOWN) !== DROPPED && !seenBy(entity.get(REMOVED)) && isRemoved(entity);
}

/** The mark of an addition that is taken back: whatever anybody else put into the entity keeps it. */
export function markTakenBack(entity: Entity): void {
  // In a regular meeting, the addition began with a derived write (entity.ts).
  const maker = idOfType(entity)?.client ?? 0;
  const shell = isDerivedClient(maker) && { [maker]: clocksIn(entity)[maker] ?? 0 };
  writeTombstone(entity, { ...shell, ...ownClock(entity) });
}

/** Undo and redo write anew what they bring back; a mark that comes back with it has to cover that. */
export function renewMark(entity: Entity): void {
  const seen = seenBy(entity.get(REMOVED));
  if (seen) entity.set(REMOVED, { seen: { ...seen, ...ownClock(entity) } });
}

/** Whether a person has written in this part of an entity, which derived writes made. */
export function isEdited(part: Entity | Y.AbstractType<unknown>): boolean {
  return !eachPart(part as Entity, ({ id }) => isDerivedClient(id.client));
}

/** Somebody or a seed removed it, whether or not it is still shown for what others put into it. */
export function isMarked(entity: Entity): boolean {
  return seenBy(entity.get(REMOVED)) !== null || (isDropped(entity) && !isOwnValue(entity, REMOVED));
}

export function isRemoved(entity: Entity): boolean {
  // A root stands for the meeting itself, whatever a peer has written into it.
  if (!entity.parent) return false;
  const isCovered = coverOf(entity);
  if (isCovered) return eachPart(entity, isCovered, true);
  return isDropped(entity) && !isOwnValue(entity, REMOVED) && !isEdited(entity);
}

/** Says which parts the entity's tombstone covers; `null` if it has none that counts. */
function coverOf(entity: Entity): ((part: Write) => boolean) | null {
  if (!seenBy(entity.get(REMOVED))) return null;
  const isSeeded = seedEntry(entity, SHOWN) !== null;
  if (isSeeded && !isOwnValue(entity, REMOVED)) return null;
  // In a slot, a derived write brings a colleague's late words (merge-slots.ts).
  const isIgnored = isSeeded ? isDerivedClient : isRankedClient;
  const all = [REMOVED, ...[...entity.keys()].filter(isMarkCopy)].map((key) => seenBy(entity.get(key)) ?? {});
  return (part) => isIgnored(part.id.client) || all.some((each) => isSeen(part, each));
}

/**
 * The Yjs clients that have the last word on whether the entity is shown: who wrote what a removal does not cover, else who
 * removed it or brought it back.
 */
export function decidedBy(entity: Entity): readonly number[] {
  const isCovered = coverOf(entity);
  const keeping = new Set<number>();
  const note = (part: Write): true => {
    if (isCovered && !isCovered(part)) keeping.add(part.id.client);
    return true;
  };
  eachPart(entity, note, true);
  const marker = writerOf(entity, REMOVED);
  return keeping.size === 0 && marker !== undefined ? [marker] : [...keeping];
}

function isSeen({ id, length }: Write, seen: Readonly<Record<string, unknown>>): boolean {
  return id.clock + length <= Number(seen[id.client] ?? 0);
}

function seenBy(mark: unknown): Readonly<Record<string, unknown>> | null {
  if (typeof mark !== 'object' || mark === null || !('seen' in mark)) return null;
  return typeof mark.seen === 'object' ? (mark.seen as Readonly<Record<string, unknown>> | null) : null;
}

function clocksIn(entity: Entity): Record<string, number> {
  const clocks: Record<string, number> = {};
  eachPart(entity, ({ id, length }) => {
    clocks[id.client] = Math.max(clocks[id.client] ?? 0, id.clock + length);
    return true;
  });
  return clocks;
}

function ownClock(entity: Entity): Record<string, number> {
  const clocks = clocksIn(entity);
  const own = entity.doc ? ownClients(entity.doc) : [];
  return Object.fromEntries(own.map((client) => [client, clocks[client] ?? 0]));
}

/** Visits what stands in the entity now, the mark itself excepted, until `visit` says no; whether it never did. */
function eachPart(entity: Entity, visit: (part: Write) => boolean, skipsKept = false): boolean {
  return everyPart(entity, visit, (type, key, isOverwrite) => {
    if (type === entity && (key === REMOVED || isMarkCopy(key) || (skipsKept && key === KEPT))) return false;
    // A record that a purge wrote again is no new edit.
    const isRewritten = isOverwrite && type instanceof Y.Text && [DELETION, CONTEXT].includes(key[0] ?? '');
    return !isRewritten || { id: recordId(key), length: 1 };
  });
}
