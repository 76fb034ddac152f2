// What repeats of a meeting, as flat rows, and their three-way merge: a change made in one meeting of a series is made in
// another without touching what that one has of its own.

import { namesWhere, valueIn } from '../../domain/fields/field.ts';
import { MEETING } from '../../domain/fields/tables.ts';
import type { Meeting } from '../../domain/meeting.ts';
import { foldName } from '../../domain/people/person-search.ts';
import { shiftDays } from '../../domain/plan/shift-dates.ts';
import { UNPLANNED_FIELDS } from '../../domain/plan/unplanned.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { sameValue } from '../../text/flatten.ts';
import { SET_FIELDS, VALUE_FIELDS } from '../schema.ts';
import { repeatMoves } from './repeat-moves.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface Row {
  readonly root: 'meta' | 'logistics' | 'people' | 'days' | 'blocks' | 'items';
  readonly id: string;
  /** With its place. The order is that of the rows. */
  readonly fields: Fields;
}

export interface PlanChange {
  readonly before: readonly Row[];
  readonly after: readonly Row[];
}

export type Part = 'title' | 'date' | 'time' | 'people' | 'agenda' | 'details';

/** These are edited in the series itself, never through one of its meetings. */
const SERIES_SETTINGS = ['series', 'tracker', 'voting'];
const META = namesWhere(MEETING, ({ carried }) => carried).filter((name) => !SERIES_SETTINGS.includes(name));

export function rowsOf({ meta, logistics, people, days }: Omit<Meeting, 'proposals'>): readonly Row[] {
  const row = (root: Exclude<Row['root'], 'meta'>, from: { readonly id: string }, place = {}): Row => {
    const all: Fields = { confidential: false, ...from, ...place };
    const names = [...VALUE_FIELDS[root], ...SET_FIELDS[root]].filter(
      (name) => name in all && !UNPLANNED_FIELDS.includes(name),
    );
    return { root, id: from.id, fields: Object.fromEntries(names.map((name) => [name, all[name]])) };
  };
  const blocks = days.flatMap((day) => day.blocks);
  return [
    { root: 'meta', id: '', fields: Object.fromEntries(META.map((name) => [name, valueIn(meta, name)])) },
    ...logistics.map((way) => row('logistics', way)),
    ...people.map((person) => row('people', person)),
    ...days.map((day) => row('days', day)),
    ...days.flatMap((day) => day.blocks.map((block) => row('blocks', block, { day: day.id }))),
    ...blocks.flatMap(({ id: block, items }) =>
      items.flatMap((item) => [
        row('items', item, { block, parent: null }),
        ...item.slots.map((slot) => row('items', slot, { block, parent: item.id })),
      ]),
    ),
  ];
}

export function rowIn(rows: readonly Row[], { root, id }: Row): Row | undefined {
  return rows.find((each) => each.id === id && each.root === root);
}

/** The fields of `row` that `was` does not have so. */
export function changedFields(row: Row, was: Row | undefined): Fields {
  return Object.fromEntries(
    Object.entries(row.fields).filter(([name, value]) => !was || !sameValue(value, was.fields[name])),
  );
}

export function firstDate(rows: readonly Row[]): CalendarDate | undefined {
  return rows.find(({ root }) => root === 'days')?.fields.date as CalendarDate | undefined;
}

/** The change as it would be in a meeting that begins on `first`. */
export function onDate(change: PlanChange, first: CalendarDate | undefined): PlanChange {
  const shifted = (rows: readonly Row[]): readonly Row[] => {
    const days = rows.filter(({ root }) => root === 'days');
    const given = days.map(({ fields }) => fields.date as CalendarDate);
    const dates = first ? shiftDays(given, first) : given;
    return rows.map((row) => (row.root === 'days' ? patched(row, { date: dates[days.indexOf(row)] }) : row));
  };
  return { before: shifted(change.before), after: shifted(change.after) };
}

export function mergeRows(rows: readonly Row[], change: PlanChange, isPinned?: IsPinned): readonly Row[] {
  const [target, before, after] = [
    withDayStarts(rows),
    withDayStarts(change.before),
    withDayStarts(change.after),
  ];
  const kept = target.flatMap((row) => {
    const [was, now] = [rowIn(before, row), rowIn(after, row)];
    if (!now) return was ? [] : row;
    // A meeting that has the new row already keeps its own, unless it only mentioned that person.
    return was || row.fields.kind === 'named' ? patched(row, changedFields(now, was)) : row;
  });
  const merged = inOrderOf(kept, { before, after }, isPinned);
  const named = after.flatMap((row) => Object.values(changedFields(row, rowIn(before, row))).flat());
  const strangers = target.filter((row) => row.root === 'people' && !rowIn(after, row)).map(nameOf);
  for (const [at, row] of after.entries()) {
    const isNamed = row.root === 'people' && named.includes(row.id);
    const isNew = !rowIn(before, row) && !(row.root === 'people' && strangers.includes(nameOf(row)));
    if (rowIn(merged, row) || !(isNew || isNamed)) continue;
    const previous = after.slice(0, at).findLast((each) => rowIn(merged, each));
    const index = merged.findIndex((each) => each.root === previous?.root && each.id === previous.id);
    merged.splice(index + 1, 0, isNew ? row : patched(row, { kind: 'named' }));
  }
  return withItemStarts(merged);
}

/** What a user would say has changed. */
export function changedParts(change: PlanChange): readonly Part[] {
  const moved = onDate(change, firstDate(change.after));
  const [before, after] = [withDayStarts(moved.before), withDayStarts(moved.after)];
  const partOf = ({ root }: Row, field = ''): Part => {
    if (root === 'meta') return field === 'title' ? 'title' : field === 'timeZone' ? 'time' : 'details';
    if (root === 'people' || root === 'logistics') return root === 'people' ? root : 'details';
    return field === 'start' ? 'time' : 'agenda';
  };
  const ordered = inOrderOf(before, { before, after });
  const parts = [
    ...after.flatMap((row) => {
      const was = rowIn(before, row);
      return was ? Object.keys(changedFields(row, was)).flatMap((name) => partOf(row, name)) : partOf(row);
    }),
    ...before.flatMap((row, at) => (rowIn(after, row) && ordered[at] === row ? [] : partOf(row))),
  ];
  return [...new Set(parts)];
}

/** Marks on the agenda reach later meetings by themselves (late-marks.ts). Only a new title takes its mark along. */
export function withoutMarks({ before, after }: PlanChange): PlanChange {
  const unchanged = (row: Row): Row => {
    const now = rowIn(after, row)?.fields;
    if (!now || !('confidential' in now) || row.root === 'people') return row;
    return patched(row, { confidential: now.confidential && now.title === row.fields.title });
  };
  return { before: before.map(unchanged), after };
}

/** Whether a person has placed the row in the meeting that takes a change. */
type IsPinned = (row: Row) => boolean;

/** Moves the rows that the change has moved, unless they are pinned. The others keep the order that they have here. */
function inOrderOf(rows: readonly Row[], { before, after }: PlanChange, isPinned?: IsPinned): Row[] {
  const lists = Map.groupBy(rows, ({ root }) => root);
  for (const [root, list] of lists) {
    const idsIn = (from: readonly Row[], other: readonly Row[]): string[] =>
      from.flatMap((row) => (row.root === root && rowIn(other, row) ? row.id : []));
    repeatMoves(list, idsIn(before, after), idsIn(after, before), isPinned);
  }
  return rows.map((row) => lists.get(row.root)?.shift() ?? row);
}

/** A day's start is stored in its first item, and that may be another one in each meeting. */
function withDayStarts(rows: readonly Row[]): readonly Row[] {
  const firsts = firstItems(rows);
  return rows.map((row) => {
    if (row.root === 'days') return patched(row, { start: firsts.get(row)?.fields.start ?? null });
    return [...firsts.values()].includes(row) ? patched(row, { start: null }) : row;
  });
}

function withItemStarts(rows: readonly Row[]): readonly Row[] {
  const starts = new Map([...firstItems(rows)].map(([day, item]) => [item, day.fields.start]));
  return rows.map((row) => {
    const { start, ...fields } = row.fields;
    if (row.root === 'days') return { ...row, fields };
    return starts.has(row) ? patched(row, { start: starts.get(row) ?? start }) : row;
  });
}

function firstItems(rows: readonly Row[]): ReadonlyMap<Row, Row | undefined> {
  const within = (field: string, { id }: Row): Row[] => rows.filter(({ fields }) => fields[field] === id);
  const firstOf = (day: Row): Row | undefined =>
    within('day', day)
      .flatMap((block) => within('block', block))
      .find(({ fields }) => fields.parent === null && fields.cancelled === null);
  return new Map(rows.flatMap((row) => (row.root === 'days' ? [[row, firstOf(row)]] : [])));
}

function patched(row: Row, fields: Fields): Row {
  return { ...row, fields: { ...row.fields, ...fields } };
}

function nameOf({ fields }: Row): string {
  return foldName(String(fields.name));
}
