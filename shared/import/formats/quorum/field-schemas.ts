// The values that the parts of a meeting's JSON have in common.

import * as v from 'valibot';
import { isTimeZone } from '../../../domain/calendar/zones.ts';
import type { AnyTable, Field, FieldType } from '../../../domain/fields/field.ts';
import { parseRecurrence } from '../../../domain/series/recurrence.ts';
import { trackerLine } from '../../../domain/tickets/tracker.ts';
import { MOST_VOTES } from '../../../domain/voting/rules.ts';
import { isVotingRules } from '../../../text/result-attr.ts';
import { isCalendarDate } from '../../../text/rich-text-attrs.ts';

export const MOST_ENTRIES = 20_000;

export const text = v.pipe(v.string(), v.maxLength(200_000));
export const id = v.pipe(v.string(), v.regex(/^[A-Za-z0-9_-]{1,128}$/, 'invalid ID'));
export const date = v.pipe(
  v.string(),
  v.check((value) => isCalendarDate(value), 'invalid date'),
);
export const zone = v.nullable(v.pipe(v.string(), v.check(isTimeZone, 'unknown time zone')));
export const repeat = v.pipe(
  v.string(),
  v.check((rule) => parseRecurrence(rule) !== null, 'invalid recurrence rule'),
);
export const ids = v.pipe(v.array(id), v.maxLength(MOST_ENTRIES));
export const whole = v.pipe(v.number(), v.safeInteger());
export const instant = v.pipe(whole, v.minValue(0));

const SCHEMAS: Readonly<Record<Exclude<FieldType, 'choice'>, v.GenericSchema>> = {
  ...{ text, length: text, texts: v.array(text), id, item: id, people: ids, items: ids, recurrence: repeat },
  ...{ flag: v.boolean(), mark: v.boolean(), date, zone: zone.wrapped, instant, integer: whole },
  hash: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/, 'invalid SHA-256 hash')),
  time: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(1439)),
  size: v.pipe(whole, v.minValue(0)),
  headcount: v.nullable(v.pipe(whole, v.minValue(0), v.maxValue(MOST_VOTES))),
  tracker: v.pipe(v.string(), v.transform<string, string>(trackerLine)),
  voting: v.nullable(v.custom(isVotingRules)),
};

/**
 * The schemas of a table's fields. `required` names those that files of the first release have, separated by spaces. It must
 * not grow: a later field is missing from older files and published versions, and reads as its default there.
 */
export function fieldSchemas(table: AnyTable, required: string): object {
  const schemaOf = (name: string, { type, options, default: fallback }: Field): v.ObjectEntries[string] => {
    const value = type === 'choice' ? v.picklist(options as readonly string[]) : SCHEMAS[type];
    const schema: v.GenericSchema = fallback === null ? v.nullable(value) : value;
    if (required.split(' ').includes(name)) return schema;
    return fallback === undefined ? v.exactOptional(schema) : v.optional(schema, fallback);
  };
  const fields = Object.entries(table).filter(([, { internal }]) => !internal);
  return Object.fromEntries(fields.map(([name, field]) => [name, schemaOf(name, field)]));
}
