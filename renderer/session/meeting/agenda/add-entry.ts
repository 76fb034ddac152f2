// Adds the line of an entry field to the agenda: on Enter in Plan or Run, and when its writer starts the meeting.

import type * as Y from 'yjs';
import { fail, ok, type Result } from '../../../../shared/base/result.ts';
import { addItem } from '../../../../shared/doc/commands/items.ts';
import { lastBlockOf } from '../../../../shared/doc/commands/quick-start.ts';
import { command } from '../../../../shared/doc/entity.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import type { TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { BlockId, DayId, ItemId, NewId } from '../../../../shared/domain/ids.ts';
import type { Day, Meeting, Person } from '../../../../shared/domain/meeting.ts';
import type { User } from '../../../../shared/domain/people/known-people.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { freePlace } from '../../../../shared/domain/plan/free-time.ts';
import { type Instant, type TimeOfDay, timeOfDay } from '../../../../shared/domain/time.ts';
import { formatList, t } from '../../../../shared/i18n/translate.ts';
import { addTyped } from '../people/add-typed.ts';
import { addSlots } from './add-slots.ts';
import { beforeClose } from './before-close.ts';
import { dayPlan, plannedDay } from './day-plan.ts';
import { firstStart } from './first-start.ts';
import { followOn } from './follow-on.ts';
import { indexByTime } from './index-by-time.ts';
import { HALF_DAY, newPresenters, parseQuickEntry, type QuickEntry } from './quick-entry.ts';
import { moveDay, type TypedStart, typedStart } from './typed-start.ts';

/** Plan's fields belong to a section or a round. Run's belongs to the day, and leaves out time that has passed. */
export interface EntryField {
  readonly day: DayId;
  readonly block?: BlockId;
  readonly round?: ItemId | null;
  /** The item or slot that the field was opened below. */
  readonly after?: string | undefined;
  readonly now?: Instant;
}

export interface Writer {
  readonly newId: NewId;
  readonly me: User;
  readonly times: TimeFormat;
}

interface Placed {
  readonly block: BlockId | undefined;
  readonly index: number | undefined;
  /** `null` if none was typed. */
  readonly start: Result<TypedStart, string> | null;
  /** When the free time that it goes into begins. */
  readonly free?: number;
}

/** The index below `field.after`; `undefined` if that is not in the field's list. */
export function indexBelow({ days }: Meeting, { block, round, after }: EntryField): number | undefined {
  const list = round
    ? findItem(days, round)?.item.slots
    : days.flatMap(({ blocks }) => blocks).find(({ id }) => id === block)?.items;
  return (list?.findIndex(({ id, kind }) => id === after && kind !== 'close') ?? -1) + 1 || undefined;
}

export function placeEntry(
  meeting: Meeting,
  times: TimeFormat,
  day: Day,
  field: EntryField,
  entry: QuickEntry,
): Placed {
  const { duration, kind } = entry;
  const isHalfless =
    entry.start !== null && entry.start < 10 * 60 && entry.time?.halfless?.includes(entry.start);
  const start = entry.start !== null && isHalfless ? nearerHalf(day, times, entry.start) : entry.start;
  const below = indexBelow(meeting, field);
  const free =
    start === null &&
    below === undefined &&
    freePlace(
      meeting,
      day,
      { duration, kind },
      { ...field, isAllowed: ({ id }) => id === (field.block ?? id) },
    );
  if (free) return { block: free.block, index: free.index, start: null, free: free.from };
  const last = day.blocks.at(-1);
  const block = field.block ?? last?.id;
  const index =
    below ?? (field.block ? indexByTime(day, times, field.block, start) : beforeClose(last?.items ?? []));
  return {
    block,
    index,
    start: start === null ? null : typedStart(meeting, times, day, { block, index, duration }, start),
  };
}

/** "1:00" after "12:00 Lunch" is in the afternoon: of its two readings, that is the nearer to the day's other times. */
function nearerHalf(day: Day, times: TimeFormat, morning: TimeOfDay): TimeOfDay {
  const planned = [...dayPlan(day, times.meetingZone).slots.values()].flatMap(({ from, to }) =>
    [from, to].filter((time) => time !== null),
  );
  if (planned.length === 0) return morning;
  const [first, last] = [Math.min(...planned), Math.max(...planned)];
  const distance = (time: TimeOfDay): number => {
    const [at = Number.POSITIVE_INFINITY] = plannedDay(times, day).typed(time, last);
    return Math.max(0, first - at, at - last);
  };
  const afternoon = timeOfDay(morning + HALF_DAY);
  return distance(afternoon) < distance(morning) ? afternoon : morning;
}

/** Returns the new item, `null` if a peer removed its place, or why the line was refused. It is one step to undo. */
export function addEntry(
  doc: Y.Doc,
  { newId, me, times }: Writer,
  field: EntryField,
  line: string,
): Result<ItemId | null, string> {
  const meeting = readMeeting(doc);
  const entry = parseQuickEntry(line, meeting.people, newPresenters(meeting));
  const {
    newPeople,
    unclear: [doubt],
    time: _,
    ...fields
  } = entry;
  if (doubt)
    return fail(t('plan.entry.ambiguous', { typed: doubt.typed, names: eitherName(doubt.candidates) }));
  if (field.round) {
    const index = indexBelow(meeting, field);
    addSlots(doc, newId, field.round, [line], meeting.people, index);
    return ok(findItem(readMeeting(doc).days, field.round)?.item.slots.at(index ?? -1)?.id ?? null);
  }
  const day = meeting.days.find(({ id }) => id === field.day);
  if (!day) return ok(null);
  const { block, index, start: typed } = placeEntry(meeting, times, day, field, entry);
  if (typed && !typed.ok) return typed;
  const start = typed?.value.start ?? firstStart(meeting.days, day, meeting.meta.timeZone);
  // In Run, a new name says nothing about who attends.
  const kind = field.block && field.now === undefined ? 'attendee' : 'named';
  return command(doc, () => {
    if (typed) moveDay(doc, day, typed.value.date);
    const into = block ?? lastBlockOf(doc, newId, day);
    const presenters = [
      ...fields.presenters,
      ...newPeople.map((name) => addTyped(doc, newId, { name, kind }, me)),
    ];
    const item = into && addItem(doc, newId, into, { ...fields, start, presenters }, index);
    if (item && typed) followOn(doc, item);
    return ok(item);
  });
}

export function eitherName(people: readonly Person[]): string {
  const names = people.map(({ name }) => name);
  return formatList(names, 'disjunction');
}
