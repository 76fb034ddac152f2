// Makes a change of the plan in another document of the series, with the fewest writes. In a meeting they are seeds.

import * as Y from 'yjs';
import type { PersonId } from '../../domain/ids.ts';
import { change, removeEntity } from '../change.ts';
import { removePerson } from '../commands/people.ts';
import { command, patchEntity, replaceFields, setMembers, shellOf } from '../entity.ts';
import { keysKeeping } from '../order-key.ts';
import { readMeeting } from '../read-meeting.ts';
import { markShown } from '../removal.ts';
import { type Entity, entityOf, metaOf } from '../schema.ts';
import { fieldOf, isOwnValue, restateFields, setField, writesSeed } from '../values.ts';
import {
  changedFields,
  firstDate,
  mergeRows,
  onDate,
  type PlanChange,
  type Row,
  rowIn,
  rowsOf,
} from './plan-rows.ts';
import { writeAsSeed } from './seeds.ts';

/** Returns the change that takes it back. */
export function changePlan(doc: Y.Doc, wanted: PlanChange): PlanChange {
  return writeAsSeed(doc, (to) => writeChange(to, wanted));
}

function writeChange(doc: Y.Doc, wanted: PlanChange): PlanChange {
  const was = rowsOf(readMeeting(doc));
  const now = mergeRows(was, onDate(wanted, firstDate(was)), (row) => isPlaced(doc, row));
  // As in a seed: a colleague who gets the same entity from the standing agenda must not replace it.
  for (const { root, id } of now)
    if (root !== 'meta' && !entityOf(doc, root, id)) Y.applyUpdate(doc, shellOf(root, id));
  command(doc, () => {
    for (const row of now) {
      const old = rowIn(was, row);
      if (old && hasStandingStart(old, wanted.before)) moveStart(doc, row, old);
      writeRow(doc, row, old);
    }
    writeOrder(doc, was, now);
    for (const row of was) if (!rowIn(now, row)) removeRow(doc, row);
  });
  return { before: now, after: was };
}

/** A day's start is stored in its first item, so whoever puts another item first has written it without choosing a time. */
function hasStandingStart(row: Row, standing: readonly Row[]): boolean {
  const starts = [rowIn(standing, row), standing.find(({ root }) => root === 'items')];
  return row.root === 'items' && starts.some((each) => (each?.fields.start ?? null) === row.fields.start);
}

function moveStart(doc: Y.Doc, { id, fields: { start } }: Row, was: Row): void {
  if (start !== was.fields.start) change(doc, 'items', id, (item) => restateFields(item, { start }));
}

function writeRow(doc: Y.Doc, row: Row, was: Row | undefined): void {
  const fields = changedFields(row, was);
  if (Object.keys(fields).length === 0) return;
  const write = (entity: Entity): void => {
    for (const [name, value] of Object.entries(fields))
      if (Array.isArray(value)) setMembers(entity, name, value);
      else if (value === undefined) setField(entity, name, undefined);
      else patchEntity(entity, { [name]: value });
  };
  if (row.root === 'meta') {
    const meta = metaOf(doc);
    // A series that is named after its meetings stays so.
    if (
      fields.title !== undefined &&
      meta.get('kind') === 'series' &&
      (fieldOf(meta, 'series') ?? '') === was?.fields.title
    )
      setField(meta, 'series', fields.title);
    write(meta);
    return;
  }
  const added = was ? null : entityOf(doc, row.root, row.id);
  if (added) markShown(added);
  change(doc, row.root, row.id, write);
}

function entityFor(doc: Y.Doc, { root, id }: Row): Entity | null {
  return root === 'meta' ? null : entityOf(doc, root, id);
}

/** Whether a person has chosen the row's place, which a seed cannot change. */
function isPlaced(doc: Y.Doc, row: Row): boolean {
  const entity = entityFor(doc, row);
  return entity !== null && writesSeed(entity, 'order') && isOwnValue(entity, 'order');
}

/** Only rows that are out of order get new keys. A place is written whole (RULES.md, D14). */
function writeOrder(doc: Y.Doc, was: readonly Row[], now: readonly Row[]): void {
  const listOf = ({ root, fields }: Row): string => [root, fields.day, fields.block, fields.parent].join();
  const remaining = was.filter((row) => rowIn(now, row));
  const before = Map.groupBy(remaining, listOf);
  for (const [list, rows] of Map.groupBy(now, listOf)) {
    if (rows.every(({ id }, at) => before.get(list)?.[at]?.id === id)) continue;
    const keys = keysKeeping(
      rows.map((row) => ({
        id: row.id,
        key: fieldOf(entityFor(doc, row), 'order'),
        isFixed: isPlaced(doc, row),
      })),
    );
    for (const [at, { root, id, fields }] of rows.entries()) {
      if (root === 'meta' || root === 'days') continue;
      const { day, block, parent } = fields;
      const place = root === 'items' ? { block, parent } : root === 'blocks' ? { day } : {};
      change(doc, root, id, (entity) => replaceFields(entity, { ...place, order: keys[at] }));
    }
  }
}

function removeRow(doc: Y.Doc, { root, id }: Row): void {
  if (root === 'people') removePerson(doc, id as PersonId);
  else if (root !== 'meta') removeEntity(doc, root, id);
}
