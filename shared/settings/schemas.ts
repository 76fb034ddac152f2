// Schemas for values that an older or newer release may have stored. They drop the part that is invalid and keep the rest.

import * as v from 'valibot';

export type Schema<T> = v.GenericSchema<unknown, T>;

/** A schema that accepts anything, an absent field included. */
function reader<T>(read: (stored: unknown) => T): Schema<T> {
  return v.optional(v.pipe(v.unknown(), v.transform(read)), null);
}

/** Gives `fallback` for a value that is absent or invalid. */
export function or<T, const F>(schema: Schema<T>, fallback: F): Schema<T | F> {
  return v.fallback(schema as Schema<T | F>, () => fallback as never);
}

/** An optional field, which counts as absent when it is invalid. */
export function maybe<T>(schema: Schema<T>): v.OptionalSchema<Schema<T | undefined>, undefined> {
  return v.optional(or(schema, undefined));
}

export function listOf<T>(item: Schema<T>, limit?: number): Schema<readonly T[]> {
  const items = or(v.array(or(item, undefined)), []);
  return reader((stored) => v.parse(items, stored).filter(isDefined).slice(0, limit));
}

/** Keeps the last `limit` valid entries, or all of them. */
export function recordOf<T>(
  value: Schema<T>,
  key: Schema<string> = v.string(),
  limit = 0,
): Schema<Readonly<Record<string, T>>> {
  const entries = listOf(v.tuple([key, value]));
  return reader((stored) => Object.fromEntries(v.parse(entries, entriesOf(stored)).slice(-limit)));
}

/** An object without undefined fields, so that spreading it overwrites no default. Any other value is read as `{}`. */
export function fields<E extends v.ObjectEntries>(
  entries: E,
): Schema<Readonly<v.InferOutput<v.ObjectSchema<E, undefined>>>> {
  const defined = <T>(all: T): T =>
    Object.fromEntries(entriesOf(all).filter(([, each]) => isDefined(each))) as T;
  return v.pipe(v.unknown(), v.transform(Object), v.object(entries), v.transform(defined));
}

const isDefined = <T>(value: T | undefined): value is T => value !== undefined;
const entriesOf = (value: unknown): [string, unknown][] =>
  Object.entries(typeof value === 'object' ? (value ?? {}) : {});

/** What `newId` gives, and nothing that could stand for something else in a list or an attribute. */
export function isId(value: unknown): value is string {
  return typeof value === 'string' && /^[A-Za-z0-9_-]{1,64}$/.test(value);
}

export const ID: Schema<string> = v.custom<string>(isId);
export const FLAG: Schema<boolean> = or(v.boolean(), false);
export const STRINGS: Schema<readonly string[]> = listOf(v.string());
export const NAME: Schema<string> = reader((stored) =>
  typeof stored === 'string' ? stored.slice(0, 200) : '',
);
