// Removing an entity marks it with a tombstone; nothing is taken out of the document. The tombstone lists what the remover
// had seen of the entity, so that whatever a peer wrote in the meantime (a word of the minutes, a new title, a move) keeps
// the entity. Undo clears the tombstone, and texts keep their identity throughout.

import * as Y from 'yjs';
import type { CharId } from '../text/crdt/char-ids.ts';
import { CONTEXT, DELETION } from '../text/crdt/model.ts';
import { recordId } from '../text/crdt/read/records.ts';
import { isDerivedClient } from './derived-writes.ts';
import { ownClients } from './own-clients.ts';
import { type Entity, REMOVED } from './schema.ts';

/** For each Yjs client the clock up to which its changes to the entity were known. */
interface Tombstone {
  readonly seen: Readonly<Record<string, number>>;
}

interface Part {
  readonly id: CharId;
  readonly length: number;
}

function writeTombstone(entity: Entity, seen: Tombstone['seen']): void {
  entity.set(REMOVED, { seen } satisfies Tombstone);
}

export function markRemoved(entity: Entity): void {
  writeTombstone(entity, clocksIn(entity));
}

/** The mark of an addition that is taken back: whatever anybody else put into the entity keeps it. */
export function markTakenBack(entity: Entity): void {
  writeTombstone(entity, ownClock(entity));
}

/** Undo and redo write anew what they bring back; a mark that comes back with it has to cover that. */
export function renewMark(entity: Entity): void {
  const seen = seenBy(entity.get(REMOVED));
  if (seen) entity.set(REMOVED, { seen: { ...seen, ...ownClock(entity) } });
}

/** Whether a person has written in this part of an entity, which derived writes made. */
export function isEdited(part: Y.AbstractType<unknown>): boolean {
  return !eachPart(part as Entity, ({ id }) => isDerivedClient(id.client));
}

/** Somebody removed it, whether or not it is still shown for what others put into it. */
export function isMarked(entity: Entity): boolean {
  return seenBy(entity.get(REMOVED)) !== null;
}

export function isRemoved(entity: Entity): boolean {
  const seen = seenBy(entity.get(REMOVED));
  if (!seen) return false;
  return eachPart(entity, (part) => isSeen(part, seen));
}

/**
 * The Yjs clients that have the last word on whether the entity is shown: who wrote what a removal does not cover, else who
 * removed it or brought it back.
 */
export function decidedBy(entity: Entity): readonly number[] {
  const seen = seenBy(entity.get(REMOVED));
  const keeping = new Set<number>();
  eachPart(entity, (part) => {
    if (seen && !isSeen(part, seen)) keeping.add(part.id.client);
    return true;
  });
  const mark = entity._map.get(REMOVED);
  return keeping.size === 0 && mark ? [mark.id.client] : [...keeping];
}

function isSeen({ id, length }: Part, seen: Readonly<Record<string, unknown>>): boolean {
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
function eachPart(entity: Entity, visit: (part: Part) => boolean): boolean {
  const own = entity._item;
  const stack: Y.Item[] = own ? [own] : [];
  for (let part = stack.pop(); part; part = stack.pop()) {
    if (!visit(part)) return false;
    if (!(part.content instanceof Y.ContentType)) continue;
    const type: Y.AbstractType<unknown> = part.content.type;
    for (const [key, field] of type._map) {
      if (field.deleted || (type === entity && key === REMOVED)) continue;
      // A record that a purge wrote again is no new edit.
      const isRewritten =
        field.origin && type instanceof Y.Text && [DELETION, CONTEXT].includes(key[0] ?? '');
      if (!isRewritten) stack.push(field);
      else if (!visit({ id: recordId(key), length: 1 })) return false;
    }
    for (let child = type._start; child; child = child.right) if (!child.deleted) stack.push(child);
  }
  return true;
}
