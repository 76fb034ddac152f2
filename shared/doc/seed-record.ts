// Writes a record so that two people who create the same meeting while apart get documents that merge.
//
// With `writeRecord`, each would create their own entity under the same id, and one would replace the other with all its
// notes. Here the document is made of small derived writes.

import * as Y from 'yjs';
import { ALL_FIELDS } from '../domain/fields/tables.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { readRichText } from '../text/crdt/read/read-rich-text.ts';
import { hashedUpdate } from './derived-writes.ts';
import { membersOf, patchEntity, setMembers, shellOf } from './entity.ts';
import { IMPORTED } from './origins.ts';
import { writeRecord } from './record.ts';
import {
  ENTITY_ROOTS,
  type Entity,
  type EntityRoot,
  entityOf,
  metaOf,
  overviewOf,
  REMOVED,
  rootOf,
  SET_FIELDS,
  TEXT_FIELDS,
} from './schema.ts';
import { fragment, writeRichText } from './texts.ts';
import { writeSchema } from './upgrade.ts';

const PLACE_FIELDS: readonly string[] = ['order', 'day', 'block', 'parent'];
/** The fields in which '' differs from the default, such as an apology without a reason. */
const MAY_BE_EMPTY = ALL_FIELDS.flatMap(([name, field]) => (field.typed && field.default !== '' ? name : []));

/** Adds to `doc` the entities of `record` that it lacks. */
export function seedRecord(doc: Y.Doc, record: MeetingRecord): void {
  const source = new Y.Doc();
  writeRecord(source, record);
  const missing = ENTITY_ROOTS.flatMap((root) =>
    [...rootOf(source, root).keys()]
      .filter((id) => !entityOf(doc, root, id))
      .map((id) => ({ root, id, shell: shellOf(root, id), from: entityIn(source, root, id) })),
  );
  const updates: Uint8Array[] = [];
  const isNew = metaOf(doc).size === 0;
  if (isNew)
    for (const [name, value] of metaOf(source))
      if (name !== 'schema') updates.push(hashedUpdate([], (to) => metaOf(to).set(name, value)));
  const { overview } = record;
  if (isNew && overview) updates.push(hashedUpdate([], (to) => writeRichText(overviewOf(to), overview)));
  for (const { root, id, shell, from } of missing)
    for (const fill of partsOf(root, from))
      updates.push(hashedUpdate([shell], (to) => fill(entityIn(to, root, id))));
  // One update for all places, so that of two different agendas one order wins throughout.
  updates.push(
    hashedUpdate(
      missing.map(({ shell }) => shell),
      (to) => {
        for (const { root, id, from } of missing)
          patchEntity(
            entityIn(to, root, id),
            Object.fromEntries([...from].filter(([name]) => PLACE_FIELDS.includes(name))),
          );
      },
    ),
  );
  Y.transact(
    doc,
    () => {
      for (const update of updates) Y.applyUpdate(doc, update, IMPORTED);
      if (isNew) writeSchema(doc);
    },
    IMPORTED,
    false,
  );
  source.destroy();
}

/** Adds one entity in the same way. */
export function seedEntity(doc: Y.Doc, root: EntityRoot, id: string, fields: object): void {
  const shell = shellOf(root, id);
  const updates = Object.entries(fields).map(([name, value]) =>
    hashedUpdate([shell], (to) => entityIn(to, root, id).set(name, value)),
  );
  Y.applyUpdate(doc, Y.mergeUpdates(updates), IMPORTED);
}

/**
 * A write for each value, set and text that is not empty. Of two records that differ, one wins by chance,
 * so they must be rivals only where they really differ.
 */
function partsOf(root: EntityRoot, from: Entity): readonly ((to: Entity) => unknown)[] {
  return [...from].flatMap(([name, value]): ((to: Entity) => unknown)[] => {
    if (SET_FIELDS[root].includes(name)) {
      const members = membersOf(from, name);
      return members.length === 0 ? [] : [(to) => setMembers(to, name, members)];
    }
    if (TEXT_FIELDS[root].includes(name)) {
      const text = fragment(value);
      if (!text?.length) return [];
      const content = readRichText(text).doc;
      return [(to) => writeRichText(to.get(name) as Y.XmlFragment, content)];
    }
    const isEmpty = value === null || value === false || (value === '' && !MAY_BE_EMPTY.includes(name));
    return isEmpty || name === REMOVED || PLACE_FIELDS.includes(name) ? [] : [(to) => to.set(name, value)];
  });
}

export function entityIn(doc: Y.Doc, root: EntityRoot, id: string): Entity {
  const entity = entityOf(doc, root, id);
  if (!entity) throw new Error(`No entity "${id}" in ${root}`);
  return entity;
}
