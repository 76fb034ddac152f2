// Finds damage from a faulty or hostile peer that reading tolerates but editing does not: an invalid version, entities and texts
// that were replaced by something else, values of the wrong type, and floods of entries. It reads no text, so it is cheap. What a
// newer version added (fields, kinds, roots) is accepted, and a newer document is not checked at all.

import * as Y from 'yjs';
import { hadEarlierValue } from '../crdt/internals.ts';
import type { FieldType } from '../domain/fields/field.ts';
import { ALL_FIELDS, MEETING } from '../domain/fields/tables.ts';
import { MAX_FROZEN } from '../domain/versions/frozen.ts';
import { lettersOf, MAX_TEXT } from '../text/crdt/size.ts';
import {
  ENTITY_ROOTS,
  type Entity,
  type EntityRoot,
  isEntityId,
  metaOf,
  overviewOf,
  rootOf,
  runOf,
  SET_FIELDS,
  textFieldsOf,
  VALUE_FIELDS,
  writersOf,
} from './schema.ts';
import { fragment } from './texts.ts';
import { checkVersion } from './upgrade.ts';
import { fieldOf } from './values.ts';

export interface DocProblem {
  readonly kind: 'version' | 'replaced' | 'text' | 'field' | 'too-long' | 'too-many';
  readonly root: EntityRoot | 'meta' | 'overview' | 'run' | 'writers';
  /** The entity, where it is about one. */
  readonly id: string | null;
  readonly field: string | null;
}

/** Entities of a kind, members of a set, presses, writers. The files we write hold no more either. */
export const MAX_ENTRIES = 20_000;
/** Letters of a field. */
export const MAX_FIELD = 200_000;

export const META_FIELDS: readonly string[] = Object.keys(MEETING);

const STORED_AS: Readonly<Record<FieldType, string>> = {
  ...{ text: 'string', length: 'string', choice: 'string', id: 'string', item: 'string', hash: 'string' },
  ...{ date: 'string', zone: 'string', recurrence: 'string', tracker: 'string' },
  ...{ time: 'number', instant: 'number', size: 'number', integer: 'number', headcount: 'number' },
  ...{ flag: 'boolean', mark: 'boolean', voting: 'object', texts: 'set', people: 'set', items: 'set' },
};

/** The `typeof` of each field's stored value, by field name. Unlisted fields hold strings. */
const TYPES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(ALL_FIELDS.map(([name, { type }]) => [name, STORED_AS[type]])),
  ...{ at: 'number', number: 'number', withheld: 'object', answers: 'object', approval: 'object' },
};

export function checkDocument(doc: Y.Doc): readonly DocProblem[] {
  const version = checkVersion(doc);
  if (version === 'newer' || version === 'empty') return [];
  const problems: DocProblem[] = [];
  if (version === 'broken') problems.push({ kind: 'version', root: 'meta', id: null, field: 'schema' });
  for (const field of META_FIELDS) {
    const kind = valueProblem(field, fieldOf(metaOf(doc), field));
    if (kind) problems.push({ kind, root: 'meta', id: null, field });
  }
  if (lettersOf(overviewOf(doc)) > MAX_TEXT)
    problems.push({ kind: 'too-long', root: 'overview', id: null, field: null });
  for (const root of ENTITY_ROOTS) problems.push(...rootProblems(doc, root));
  const floods = { run: runOf(doc).length, writers: writersOf(doc).size } as const;
  for (const root of ['run', 'writers'] as const) {
    if (floods[root] > MAX_ENTRIES) problems.push({ kind: 'too-many', root, id: null, field: null });
  }
  return problems;
}

function rootProblems(doc: Y.Doc, root: EntityRoot): DocProblem[] {
  const map = rootOf(doc, root);
  // What floods is not looked at one by one.
  if (map.size > MAX_ENTRIES) return [{ kind: 'too-many', root, id: null, field: null }];
  const problems: DocProblem[] = [];
  for (const [id, value] of map) {
    if (!isEntityId(id)) continue;
    if (value instanceof Y.Map) {
      for (const [kind, field] of entityProblems(root, value as Entity))
        problems.push({ kind, root, id, field });
    } else if (hadEarlierValue(map, id)) {
      // Without something before it, it may be of a kind that a newer version knows.
      problems.push({ kind: 'replaced', root, id, field: null });
    }
  }
  return problems;
}

function entityProblems(root: EntityRoot, entity: Entity): (readonly [DocProblem['kind'], string])[] {
  const problems: (readonly [DocProblem['kind'], string])[] = [];
  for (const field of VALUE_FIELDS[root]) {
    const kind = valueProblem(field, fieldOf(entity, field));
    if (kind) problems.push([kind, field]);
  }
  for (const field of SET_FIELDS[root]) {
    const set = entity.get(field);
    if (set !== undefined && !(set instanceof Y.Map)) problems.push(['field', field]);
    else if (set instanceof Y.Map && set.size > MAX_ENTRIES) problems.push(['too-many', field]);
  }
  for (const field of textFieldsOf(root, entity)) {
    const text = fragment(entity.get(field));
    if (!text) problems.push(['text', field]);
    else if (lettersOf(text) > MAX_TEXT) problems.push(['too-long', field]);
  }
  return problems;
}

/** What is wrong with the value of a field; nothing with one that is not there. */
export function valueProblem(field: string, value: unknown): 'field' | 'too-long' | null {
  if (value === undefined || value === null) return null;
  if (typeof value !== (TYPES[field] ?? 'string') || value instanceof Y.AbstractType) return 'field';
  return typeof value === 'string' && value.length > (field === 'frozen' ? MAX_FROZEN : MAX_FIELD)
    ? 'too-long'
    : null;
}
