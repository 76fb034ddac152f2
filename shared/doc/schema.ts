// THE layout of the Y.Doc of a meeting: its roots, and which fields of an entity are not plain values. Entities are
// Y.Maps in a root Y.Map keyed by id; fields have two layers (values.ts); a set is a Y.Map<member, order key>; a text is a
// Y.XmlFragment. Whatever else a document holds (fields, roots, kinds of entity) belongs to a newer version and stays.

import * as Y from 'yjs';
import { type Field, isSet, namesWhere } from '../domain/fields/field.ts';
import { TABLES } from '../domain/fields/tables.ts';

export const SCHEMA_VERSION = 7;

export const ENTITY_ROOTS = [
  'logistics',
  'people',
  'days',
  'blocks',
  'items',
  'proposals',
  'comments',
  'attendance',
  'attachments',
  'next',
  'publications',
] as const;

export type EntityRoot = (typeof ENTITY_ROOTS)[number];

/** The roots that repeat from one meeting of a series to the next. */
export const PLAN_ROOTS = ['logistics', 'people', 'days', 'blocks', 'items', 'attachments'] as const;

export type Entity = Y.Map<unknown>;

type FieldNames = Readonly<Record<EntityRoot, readonly string[]>>;

/** For each root, the names of its table's fields that pass `test`, after the `extra` ones that no table has. */
function fieldNames(test: (field: Field) => boolean, extra: Partial<FieldNames>): FieldNames {
  const namesIn = (root: EntityRoot): readonly string[] => [
    ...(extra[root] ?? []),
    ...namesWhere(TABLES[root], test),
  ];
  return Object.fromEntries(ENTITY_ROOTS.map((root) => [root, namesIn(root)])) as FieldNames;
}

/** Sets and texts are made with the entity: two peers making one later would overwrite each other. */
export const SET_FIELDS = fieldNames(isSet, { publications: ['lines', 'hidden'] });
export const TEXT_FIELDS = fieldNames(() => false, { items: ['prep', 'minutes'], proposals: ['notes'] });

/** A review item also has a text for each action item with a note, under this prefix and that action item's id. */
export const NOTE_FIELD = 'note:';

export function isTextField(root: EntityRoot, field: string): boolean {
  return TEXT_FIELDS[root].includes(field) || (root === 'items' && field.startsWith(NOTE_FIELD));
}

export function noteFieldsOf(item: Entity): readonly string[] {
  return [...item.keys()].filter((field) => field.startsWith(NOTE_FIELD)).sort();
}

export function textFieldsOf(root: EntityRoot, entity: Entity): readonly string[] {
  return root === 'items' ? [...TEXT_FIELDS.items, ...noteFieldsOf(entity)] : TEXT_FIELDS[root];
}

/** The fields that hold one value, including those that say where the entity stands. */
export const VALUE_FIELDS = fieldNames((field) => !isSet(field), {
  ...{ logistics: ['order'], proposals: ['order'], attachments: ['order'], next: ['order'] },
  ...{ people: ['order', 'mergedInto'], blocks: ['order', 'day'], items: ['order', 'block', 'parent'] },
  comments: [
    ...['proposal', 'by', 'at', 'text', 'author', 'mentions'],
    ...['parent', 'action', 'seen', 'replacement', 'anchor', 'quote'],
  ],
  publications: ['at', 'by', 'seal', 'number', 'frozen', 'withheld', 'answers', 'approval'],
});

/** Made false with the entity; set to a removal mark (removal.ts) when the entity is removed. */
export const REMOVED = 'removed';

export function metaOf(doc: Y.Doc): Entity {
  return doc.getMap('meta');
}

export function runOf(doc: Y.Doc): Y.Array<unknown> {
  return doc.getArray('run');
}

/** The overview is a root, so it exists without being made, and peers who first type in it apart write into the same text. */
export function overviewOf(doc: Y.Doc): Y.XmlFragment {
  return doc.getXmlFragment('overview');
}

/** Who is behind a Yjs client (writers.ts). Not a part of the meeting: a document with writers only is empty. */
export function writersOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('writers');
}

/** The times at which somebody erased deleted text (erase.ts). */
export function erasuresOf(doc: Y.Doc): Y.Array<unknown> {
  return doc.getArray('erasures');
}

/** The updates of action items by id (follow-up/updates.ts). */
export function updatesOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('updates');
}

/** By segment id, where a line of the minutes was moved to (moved-lines.ts). */
export function movedLinesOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('movedLines');
}

/** The notes of who deleted much (large-deletions/read.ts). */
export function largeDeletionsOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('largeDeletions');
}

export function rootOf(doc: Y.Doc, root: EntityRoot): Y.Map<unknown> {
  return doc.getMap(root);
}

export function isEntityId(id: string): boolean {
  return /^[A-Za-z0-9_-]{1,128}$/.test(id);
}

/** The entity under `id`, removed or not. */
export function entityOf(doc: Y.Doc, root: EntityRoot, id: string): Entity | null {
  return asEntity(id, rootOf(doc, root).get(id));
}

/** What stands under `id`, if it is an entity. */
export function asEntity(id: string, value: unknown): Entity | null {
  return value instanceof Y.Map && isEntityId(id) ? (value as Entity) : null;
}
