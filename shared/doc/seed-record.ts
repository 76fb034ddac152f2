// Writes a record so that two people who create the same meeting while apart get documents that merge.
//
// With `writeRecord`, each would create their own entity under the same id, and one would replace the other with all its
// notes. Here the document is made of small updates whose Yjs client id is a hash of their content. Equal parts are the
// same operations for everyone, and parts that differ merge like concurrent edits.

import { sha256 } from '@noble/hashes/sha2.js';
import * as Y from 'yjs';
import type { ItemId } from '../domain/ids.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { type ActionItemNode, EMPTY_RICH_DOC, type RichDoc } from '../text/rich-text.ts';
import { addEntity, membersOf, patchEntity, setMembers } from './entity.ts';
import { IMPORTED } from './origins.ts';
import { writeRecord } from './record.ts';
import {
  ENTITY_ROOTS,
  type Entity,
  type EntityRoot,
  entityOf,
  metaOf,
  rootOf,
  SET_FIELDS,
} from './schema.ts';
import { itemText, proposalNotes, writeRichText } from './texts.ts';

const PLACE_FIELDS: readonly string[] = ['order', 'day', 'block', 'parent'];

/**
 * Adds to `doc` the entities of `record` that it lacks, and those action items of the minutes that `isNew` accepts. Other
 * text of items is left out: a next meeting starts without any.
 */
export function seedRecord(
  doc: Y.Doc,
  record: MeetingRecord,
  isNew: (action: string) => boolean = () => true,
): void {
  const source = new Y.Doc();
  writeRecord(source, record);
  const missing = ENTITY_ROOTS.flatMap((root) =>
    [...rootOf(source, root).keys()]
      .filter((id) => !entityOf(doc, root, id))
      .map((id) => ({ root, id, shell: shellOf(root, id), from: entityIn(source, root, id) })),
  );
  const apply = (update: Uint8Array): void => Y.applyUpdate(doc, update, IMPORTED);

  if (metaOf(doc).size === 0) {
    for (const [name, value] of metaOf(source)) apply(hashedUpdate([], (to) => metaOf(to).set(name, value)));
  }
  for (const { root, id, shell, from } of missing) {
    apply(
      hashedUpdate([shell], (to) => {
        const entity = entityIn(to, root, id);
        patchEntity(
          entity,
          valuesOf(from, (name) => !PLACE_FIELDS.includes(name)),
        );
        for (const name of SET_FIELDS[root]) setMembers(entity, name, membersOf(from, name));
      }),
    );
    const proposal = root === 'proposals' && record.proposals.find((each) => each.id === id);
    if (proposal) apply(hashedUpdate([shell], (to) => write(proposalNotes(to, proposal.id), proposal.notes)));
  }
  // One update for all places, so that of two different agendas one order wins throughout.
  apply(
    hashedUpdate(
      missing.map(({ shell }) => shell),
      (to) => {
        for (const { root, id, from } of missing)
          patchEntity(
            entityIn(to, root, id),
            valuesOf(from, (name) => PLACE_FIELDS.includes(name)),
          );
      },
    ),
  );
  for (const { id, minutes } of agendaItems(record.days)) {
    const actions = minutes.content
      .filter((block) => block.type === 'actionItem')
      .filter(({ attrs }) => isNew(attrs.id));
    if (actions.length === 0 || !isSeeded(doc, id)) continue;
    // The lines arrive in the order of their hashes. This sorts them, and leaves a line below them to type on.
    apply(
      hashedUpdate(
        actions.map((action) => actionUpdate(id, action)),
        (to) =>
          write(itemText(to, id, 'minutes'), {
            type: 'doc',
            content: [...actions, ...EMPTY_RICH_DOC.content],
          }),
      ),
    );
  }
  source.destroy();
}

/** An entity with empty sets and texts. Its bytes must be the same in every release that shares a document schema. */
function shellOf(root: EntityRoot, id: string): Uint8Array {
  return hashedUpdate([], (to) => addEntity(to, root, id, {}));
}

/** An item that someone added by hand would be replaced by its shell. */
function isSeeded(doc: Y.Doc, item: ItemId): boolean {
  return [...Y.parseUpdateMeta(shellOf('items', item)).to.keys()].every((client) =>
    doc.store.clients.has(client),
  );
}

/** The wording comes first and alone, so that the action stays one line when its fields or notes were edited apart. */
function actionUpdate(item: ItemId, action: ActionItemNode): Uint8Array {
  const blank = { assignees: [], helpers: [], due: null, status: 'open', carriedFrom: null } as const;
  const stages = action.content.map(
    (_, index): ActionItemNode => ({
      ...action,
      attrs: { ...action.attrs, ...blank },
      content: action.content.slice(0, index + 1),
    }),
  );
  return [...stages, action].reduce(
    (update, line) =>
      hashedUpdate([update], (to) => write(itemText(to, item, 'minutes'), { type: 'doc', content: [line] })),
    shellOf('items', item),
  );
}

/** The updates of `base` and the effect of `edit` on them, written by a client whose id is a hash of the result. */
function hashedUpdate(base: readonly Uint8Array[], edit: (doc: Y.Doc) => unknown): Uint8Array {
  const writeAs = (client: number): Uint8Array => {
    const doc = new Y.Doc();
    doc.transact(() => {
      for (const update of base) Y.applyUpdate(doc, update);
    });
    doc.clientID = client;
    doc.transact(() => edit(doc));
    const update = Y.encodeStateAsUpdate(doc);
    doc.destroy();
    return update;
  };
  // 48 bits: a large meeting has a thousand of these ids, and two equal ones would drop an update.
  return writeAs(
    sha256(writeAs(0))
      .subarray(0, 6)
      .reduce((id, byte) => id * 256 + byte, 0),
  );
}

function entityIn(doc: Y.Doc, root: EntityRoot, id: string): Entity {
  const entity = entityOf(doc, root, id);
  if (!entity) throw new Error(`No entity "${id}" in ${root}`);
  return entity;
}

function valuesOf(entity: Entity, isWanted: (name: string) => boolean): object {
  return Object.fromEntries(
    [...entity].filter(([name, value]) => isWanted(name) && !(value instanceof Y.AbstractType)),
  );
}

function write(text: ReturnType<typeof itemText>, content: RichDoc): void {
  if (text) writeRichText(text, content);
}
