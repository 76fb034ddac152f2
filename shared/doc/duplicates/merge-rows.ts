// Replaces each group of copies by one row, and points all references at it.

import { type AnyTable, isSet, valueIn } from '../../domain/fields/field.ts';
import { BLOCK, DAY, NEXT_MEETING, PERSON } from '../../domain/fields/tables.ts';
import type { PersonKind } from '../../domain/meeting.ts';
import type { MergedPerson } from '../../domain/people/aliases.ts';
import type { Row, RowOf, Rows } from '../rows.ts';
import { type Aliases, aliasesIn, type Copies, groupCopies } from './group.ts';
import { applyMerges } from './merged-people.ts';

/** The most specific first: `attendee` and `named` are defaults. */
const PERSON_KINDS: readonly PersonKind[] = ['absent', 'guest', 'attendee', 'named'];

/** The same object when nothing was added twice. */
export function mergeDuplicates(rows: Rows): Rows {
  const people = groupCopies('people', rows.people.values());
  const days = groupCopies('days', rows.days.values());
  const blocks = groupCopies('blocks', rows.blocks.values(), aliasesIn(days));
  const next = groupCopies('next', rows.next.values());
  const hasMerges = [...rows.people.values()].some(({ mergedInto }) => mergedInto !== undefined);
  if (people.length + days.length + blocks.length + next.length === 0 && !hasMerges) return rows;
  const everybody = applyMerges(collapse(rows.people, people, mergePeople), aliasesIn(people));
  const merged: Rows = {
    ...rows,
    people: everybody.people,
    days: collapse(rows.days, days, (values) => mergeFields(DAY, values)),
    blocks: collapse(rows.blocks, blocks, (values) => mergeFields(BLOCK, values)),
    next: collapse(rows.next, next, (values) => mergeFields(NEXT_MEETING, values, 'dates')),
  };
  return redirect(merged, everybody.aliases, aliasesIn(days), aliasesIn(blocks));
}

type PersonRow = RowOf['people'];

function mergePeople(
  values: readonly PersonRow['value'][],
  [, ...copies]: Copies<PersonRow>,
): Partial<MergedPerson> {
  return {
    ...mergeFields(PERSON, values, 'name'),
    kind: PERSON_KINDS.find((kind) => values.some((value) => value.kind === kind)) ?? 'named',
    aliases: copies.map(({ value }) => value.id),
  };
}

function collapse<T extends Row<object>>(
  rows: ReadonlyMap<string, T>,
  groups: readonly Copies<T>[],
  merge: (values: readonly T['value'][], copies: Copies<T>) => Partial<T['value']>,
): Map<string, T> {
  const collapsed = new Map(rows);
  for (const copies of groups) {
    const [first] = copies;
    // A copy whose addition was undone contributes no fields, but references to it still resolve.
    const values = copies.filter(({ removed }) => removed === first.removed).map(({ value }) => value);
    for (const { id } of copies) collapsed.delete(id);
    collapsed.set(first.id, { ...first, value: { ...first.value, ...merge(values, copies) } });
  }
  return collapsed;
}

/** Unites sets, joins texts and takes the first of other values. `identity` is the field by which the copies were matched. */
function mergeFields<T extends object>(table: AnyTable, copies: readonly T[], identity = ''): Partial<T> {
  const merged = Object.entries(table).flatMap(([name, field]) => {
    const given = copies.map((copy) => valueIn(copy, name)).filter((value) => value !== field.default);
    if (name === identity || given.length === 0) return [];
    return [[name, isSet(field) ? [...new Set(given.flat())] : field.typed ? joined(given) : given[0]]];
  });
  return Object.fromEntries(merged);
}

/** Every different text that was entered: "Chair / Treasurer". */
function joined(values: readonly unknown[]): string {
  const texts = new Map(values.map((value) => [String(value).trim().toLowerCase(), value]));
  texts.delete('');
  return [...texts.values()].join(' / ');
}

function redirect(rows: Rows, people: Aliases, days: Aliases, blocks: Aliases): Rows {
  const person = <T extends string>(id: T): T => (people.get(id) ?? id) as T;
  const all = <T extends string>(ids: readonly T[]): T[] => [...new Set(ids.map(person))];
  return {
    ...rows,
    blocks: mapRows(rows.blocks, ({ day, value }) => ({
      day: days.get(day) ?? day,
      value: { ...value, moderators: all(value.moderators) },
    })),
    items: mapRows(rows.items, ({ block, value }) => ({
      block: blocks.get(block) ?? block,
      value: { ...value, presenters: all(value.presenters) },
    })),
    proposals: mapRows(rows.proposals, ({ value }) => ({
      value: { ...value, requestedBy: all(value.requestedBy), presenters: all(value.presenters) },
    })),
    attendance: mapRows(rows.attendance, ({ value }) => ({
      value: { ...value, person: person(value.person) },
    })),
    run: rows.run.map((event) => ('person' in event ? { ...event, person: person(event.person) } : event)),
  };
}

function mapRows<T>(rows: ReadonlyMap<string, T>, patch: (row: T) => Partial<T>): Map<string, T> {
  return new Map([...rows].map(([id, row]) => [id, { ...row, ...patch(row) }]));
}
