// The columns of the field tables (tables.ts), and the functions that apply a table to an entity.

import type { MessageKey } from '../../i18n/message.ts';

/** Lists that are stored as sets, so that concurrent additions merge: strings, person ids and item ids. */
export const SET_TYPES = ['texts', 'people', 'items'] as const;

/** A `mark` is a boolean for which `false` reads as the default. A `length` is a duration as typed: "30 min?". */
export type FieldType =
  | ('text' | 'length' | 'choice' | 'flag' | 'mark' | 'id' | 'item' | 'hash')
  | ('date' | 'time' | 'zone' | 'instant' | 'size' | 'integer' | 'headcount')
  | ('recurrence' | 'tracker' | 'voting')
  | (typeof SET_TYPES)[number];

export interface Field<Value = unknown> {
  readonly type: FieldType;
  /** What a missing or invalid value reads as. With `undefined`, the entity then lacks the field. */
  readonly default: Value;
  /** The values that a `choice` allows. */
  readonly options?: readonly Value[];
  /** Users type free text into the field, so published versions must be able to erase and withhold it. */
  readonly typed: boolean;
  /** Search finds the field's text. */
  readonly searched: boolean;
  /** History's label for a change of the field; `name` if the field names its entity there; `false` to ignore changes. */
  readonly compared: MessageKey | 'name' | false;
  /** The Duplicate command copies the value. Only agenda items have that command. */
  readonly duplicated: boolean;
  /** The next meeting of a series, and a meeting made from a template, start with the value instead of the default. */
  readonly carried: boolean;
  /** JSON files leave the field out. */
  readonly internal?: true;
}

/** One row for every field of `T` but its id, optional fields included. */
export type Table<T> = { readonly [K in Exclude<keyof T, 'id'>]: Field<T[K]> };
export type AnyTable = Readonly<Record<string, Field>>;
/** The entity that a table describes. */
export type Values<T extends AnyTable> = {
  readonly [K in keyof T as undefined extends T[K]['default'] ? never : K]: T[K]['default'];
} & { readonly [K in keyof T]?: Exclude<T[K]['default'], undefined> };

const COPIED = { duplicated: true, carried: true } as const;
/** The usual columns of a text field. */
export const TEXT = { ...COPIED, type: 'text', default: '', typed: true, searched: true } as const;
/** The usual columns of a field that holds no free text. */
export const VALUE = { ...COPIED, typed: false, searched: false } as const;
/** Overrides for a field that applies to one meeting only. */
export const ONCE = { duplicated: false, carried: false } as const;

export const isSet = ({ type }: Field): boolean => SET_TYPES.some((each) => each === type);

export function namesWhere(table: AnyTable, test: (field: Field) => boolean): string[] {
  return Object.entries(table).flatMap(([name, field]) => (test(field) ? name : []));
}

export function valueIn(entity: object, name: string): unknown {
  return (entity as Readonly<Record<string, unknown>>)[name];
}

/** The values that `entity` has for the fields that pass `test`. */
export function pick<T extends object>(
  table: AnyTable,
  entity: T,
  test: (field: Field) => boolean,
): Partial<T> {
  const names = namesWhere(table, test).filter((name) => name in entity);
  return Object.fromEntries(names.map((name) => [name, valueIn(entity, name)])) as Partial<T>;
}

/** A copy of `entity` in which the fields that pass `test` have their defaults. */
export function reset<T extends object>(table: AnyTable, entity: T, test: (field: Field) => boolean): T {
  const defaults = namesWhere(table, test).map((name) => [name, table[name]?.default]);
  const entries = Object.entries({ ...entity, ...Object.fromEntries(defaults) });
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as T;
}

export function defaultsOf<T extends AnyTable>(table: T): Values<T> {
  return reset(table, {}, () => true) as Values<T>;
}

/** The defaults that a new entity is stored with. `addEntity` creates its sets. */
export function storedDefaults(table: AnyTable): object {
  return reset(table, {}, (field) => !isSet(field));
}
