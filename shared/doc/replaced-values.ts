// Titles, names and other short fields keep one of two values that people set apart. This finds the ones that lost.

import type * as Y from 'yjs';
import { entriesOf, followsFrom, keyOfType, writerOf } from '../crdt/internals.ts';
import { type AnyTable, type Field, type FieldType, namesWhere } from '../domain/fields/field.ts';
import { TABLES } from '../domain/fields/tables.ts';
import { formatClock } from '../domain/plan/plan-times.ts';
import { isRemoved } from './removal.ts';
import { ENTITY_ROOTS, type Entity, entityOf, metaOf, rootOf } from './schema.ts';
import { fieldOf, isOwnValue } from './values.ts';
import { readWriters } from './writers.ts';

export interface Replaced {
  readonly was: string;
  readonly now: string;
  readonly field?: string | undefined;
  /** The title or name of the item, person or other entity. Omitted for the meeting, and where that is what was replaced. */
  readonly place?: string | undefined;
}

interface Lost extends Replaced {
  /** The id of the write that lost. */
  readonly write: string;
  /** The id of its entity; '' for the meeting itself. */
  readonly entity: string;
  /** The name of whoever set the value that won; '' if it is unknown. */
  readonly by: string;
}

/** The types that a user enters, besides typed text. */
const ENTERED: readonly FieldType[] = ['time', 'date', 'zone', 'headcount'];
const isEntered = ({ type, typed, internal }: Field): boolean =>
  typed || (ENTERED.includes(type) && !internal);

function wordsOf(entity: Entity, field: string): unknown {
  const value = fieldOf(entity, field);
  if (typeof value !== 'number') return value;
  return field === 'start' ? formatClock(value) : String(value);
}

/** Notes the values as they are. The result lists those that were overwritten since by somebody who had not seen them. */
export function watchValues(doc: Y.Doc): () => readonly Replaced[] {
  const findLost = watch(doc, () => true);
  return () => findLost().map(({ was, now, field, place }) => ({ was, now, field, ...(place && { place }) }));
}

/** Watches only the values that one user set. */
export function watchValuesOf(doc: Y.Doc, user: string): () => readonly Lost[] {
  const writers = readWriters(doc);
  return watch(doc, (client) => writers.get(client)?.user === user);
}

function watch(doc: Y.Doc, isWatched: (client: number) => boolean): () => readonly Lost[] {
  const columns = (table: AnyTable): { fields: string[]; naming: string | undefined } => ({
    fields: namesWhere(table, isEntered),
    naming: namesWhere(table, ({ compared }) => compared === 'name')[0],
  });
  const entities = ENTITY_ROOTS.flatMap((root) => {
    const names = columns(TABLES[root]);
    return [...rootOf(doc, root).keys()].map((id) => ({ entity: entityOf(doc, root, id), ...names }));
  });
  const meta = { entity: metaOf(doc), ...columns(TABLES.meta) };
  const noted = [meta, ...entities].flatMap(({ entity, fields, naming }) =>
    fields.flatMap((field) => {
      if (!entity || !isOwnValue(entity, field)) return [];
      const [was, write] = [wordsOf(entity, field), entriesOf(entity).get(field)?.lastId];
      return typeof was === 'string' && was !== '' && write && isWatched(write.client)
        ? { entity, field, naming, was, write }
        : [];
    }),
  );
  return () =>
    noted.flatMap(({ entity, field, naming, was, write }) => {
      const now = wordsOf(entity, field);
      const isLost =
        typeof now === 'string' &&
        now !== was &&
        isOwnValue(entity, field) &&
        !followsFrom(entity, field, write);
      if (!isLost || isRemoved(entity)) return [];
      const place = naming && naming !== field && fieldOf(entity, naming);
      return {
        ...{ was, now, field, ...(typeof place === 'string' && place !== '' && { place }) },
        write: `${write.client}:${write.clock}`,
        entity: keyOfType(entity) ?? '',
        by: readWriters(doc).get(writerOf(entity, field) ?? -1)?.name ?? '',
      };
    });
}
