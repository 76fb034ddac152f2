// Reads an entity's fields as its table describes them. A peer may have written anything, so an invalid value reads as the default.

import { isTimeZone } from '../domain/calendar/zones.ts';
import type { AnyTable, Field, FieldType, Values } from '../domain/fields/field.ts';
import { isSha256 } from '../domain/files/file-pieces.ts';
import { parseRecurrence } from '../domain/series/recurrence.ts';
import { trackerLine } from '../domain/tickets/tracker.ts';
import { DAY_MINUTES } from '../domain/time.ts';
import { isHeadcount, isVotingRules } from '../text/result-attr.ts';
import { membersOf } from './entity.ts';
import * as read from './read-fields.ts';
import { type Entity, isEntityId } from './schema.ts';
import { fieldOf } from './values.ts';

type Reader = (entity: Entity, name: string, field: Field) => unknown;

const valid =
  (isValid: (value: unknown, field: Field) => unknown): Reader =>
  (entity, name, field) => {
    const value = fieldOf(entity, name);
    return isValid(value, field) ? value : field.default;
  };
const textThat = (test: (text: string) => boolean): Reader =>
  valid((value) => typeof value === 'string' && test(value));
const text = textThat(() => true);
const id = textThat(isEntityId);

const READERS: Readonly<Record<FieldType, Reader>> = {
  ...{ text, length: text, id, item: id, texts: membersOf, people: membersOf, items: membersOf },
  choice: valid((value, { options }) => options?.includes(value)),
  flag: valid((value) => typeof value === 'boolean'),
  mark: valid((value) => value === true),
  hash: textThat(isSha256),
  date: valid(read.calendarDate),
  time: valid((value) => (read.whole(value) ?? Infinity) < DAY_MINUTES),
  zone: textThat(isTimeZone),
  instant: valid((value) => read.instant(value) !== null),
  size: valid((value) => read.whole(value) !== null),
  integer: valid(Number.isSafeInteger),
  headcount: valid(isHeadcount),
  recurrence: valid((value) => parseRecurrence(value)),
  tracker: (entity, name) =>
    fieldOf(entity, name) === undefined ? undefined : trackerLine(fieldOf(entity, name)),
  voting: valid((value) => value === null || isVotingRules(value)),
};

export function readField<Value>(entity: Entity, name: string, field: Field<Value>): Value {
  return READERS[field.type](entity, name, field) as Value;
}

export function readTable<T extends AnyTable>(table: T, entity: Entity): Values<T> {
  const values: Record<string, unknown> = {};
  for (const name in table) {
    const value = readField(entity, name, table[name] as Field);
    if (value !== undefined) values[name] = value;
  }
  return values as Values<T>;
}
