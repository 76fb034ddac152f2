// Makes a change of the plan in another document of the series, with the fewest writes.

import * as Y from 'yjs';
import type { ItemId, PersonId } from '../../domain/ids.ts';
import { change, removeEntity } from '../change.ts';
import { removePerson } from '../commands/people.ts';
import { command, patchEntity, replaceFields, setMembers } from '../entity.ts';
import { keysFor } from '../order-key.ts';
import { readMeeting } from '../read-meeting.ts';
import { isEdited } from '../removal.ts';
import { type Entity, entityOf, metaOf, REMOVED } from '../schema.ts';
import { shellOf } from '../seed-record.ts';
import { itemText } from '../texts.ts';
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

/** Returns the change that takes it back. */
export function changePlan(doc: Y.Doc, wanted: PlanChange): PlanChange {
  const was = rowsOf(readMeeting(doc));
  const now = mergeRows(was, onDate(wanted, firstDate(was)));
  // As in a seed: a colleague who gets the same entity from the standing agenda must not replace it.
  for (const { root, id } of now)
    if (root !== 'meta' && !entityOf(doc, root, id)) Y.applyUpdate(doc, shellOf(root, id));
  command(doc, () => {
    for (const row of now) writeRow(doc, row, rowIn(was, row));
    writeOrder(doc, was, now);
    for (const row of was) if (!rowIn(now, row)) removeRow(doc, row);
  });
  return { before: now, after: was };
}

function writeRow(doc: Y.Doc, row: Row, was: Row | undefined): void {
  const fields = changedFields(row, was);
  if (Object.keys(fields).length === 0) return;
  const write = (entity: Entity): void => {
    for (const [name, value] of Object.entries(fields))
      if (Array.isArray(value)) setMembers(entity, name, value);
      else if (value === undefined) entity.delete(name);
      else patchEntity(entity, { [name]: value });
  };
  if (row.root === 'meta') {
    const meta = metaOf(doc);
    // A series that is named after its meetings stays so.
    if (
      fields.title !== undefined &&
      meta.get('kind') === 'series' &&
      (meta.get('series') ?? '') === was?.fields.title
    )
      meta.set('series', fields.title);
    write(meta);
    return;
  }
  if (!was) entityOf(doc, row.root, row.id)?.set(REMOVED, false);
  change(doc, row.root, row.id, write);
}

/** A list that has got or reordered rows gets new keys. A place is written whole (RULES.md, D14). */
function writeOrder(doc: Y.Doc, was: readonly Row[], now: readonly Row[]): void {
  const listOf = ({ root, fields }: Row): string => [root, fields.day, fields.block, fields.parent].join();
  const remaining = was.filter((row) => rowIn(now, row));
  const before = Map.groupBy(remaining, listOf);
  for (const [list, rows] of Map.groupBy(now, listOf)) {
    if (rows.every(({ id }, at) => before.get(list)?.[at]?.id === id)) continue;
    const keys = keysFor(rows.map(({ id }) => id));
    for (const [at, { root, id, fields }] of rows.entries()) {
      if (root === 'meta' || root === 'days') continue;
      const { day, block, parent } = fields;
      const place = root === 'items' ? { block, parent } : root === 'blocks' ? { day } : {};
      change(doc, root, id, (entity) => replaceFields(entity, { ...place, order: keys[at] }));
    }
  }
}

/** An item in which somebody has prepared their meeting stays. */
function removeRow(doc: Y.Doc, { root, id }: Row): void {
  const isPrepared = (['prep', 'minutes'] as const).some((name) => {
    const text =
      root === 'items' && metaOf(doc).get('kind') !== 'series' && itemText(doc, id as ItemId, name);
    return text && text.length > 0 && isEdited(text as Y.AbstractType<unknown>);
  });
  if (root === 'people') removePerson(doc, id as PersonId);
  else if (root !== 'meta' && !isPrepared) removeEntity(doc, root, id);
}
