// Look-ups that the parts of a layout share.

import { readAttendance, sittingsOf } from '../../domain/attendance/attendance.ts';
import {
  attendedByDay,
  type DaysOfPerson,
  daysOf,
  type SatDay,
} from '../../domain/attendance/attendance-days.ts';
import { describeAttendance, roomOfDecision } from '../../domain/attendance/room-words.ts';
import { formatClockAs } from '../../domain/calendar/display.ts';
import { formatDate, wallTime } from '../../domain/calendar/zones.ts';
import type { ItemId, PersonId } from '../../domain/ids.ts';
import type { Attachment, Person, RecordItem } from '../../domain/meeting.ts';
import { namesakeHint } from '../../domain/people/namesakes.ts';
import { foldName } from '../../domain/people/person-search.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { numberBefore } from '../../domain/registers/registers.ts';
import { typedNumbers } from '../../domain/registers/typed-numbers.ts';
import { datesOfItems } from '../../domain/run/held-dates.ts';
import type { CalendarDate, Instant, TimeZone } from '../../domain/time.ts';
import { type SpeakerLength, speakersAmong } from '../../grammar/speaker.ts';
import type { DecisionNode } from '../../text/rich-text.ts';
import { attendancePhrases } from '../labels/labels.ts';
import { hasMinutes } from '../publish-options.ts';
import type { Copy } from '../redact.ts';
import { predates } from '../revisions.ts';
import { isFullRoll, rollCall, withUntimedDays } from '../roll-call.ts';

export interface ItemReference {
  /** The number that its title was typed with, or else its place in the agenda. */
  readonly number: string;
  /** The number as it is printed before the title. */
  readonly label: string;
  /** Without a typed number. */
  readonly title: string;
  readonly anchor: string;
  /** Another item goes by the same number. */
  readonly isAmbiguous?: boolean;
}

export interface Context extends Copy {
  readonly title: string;
  /** The date that the copy speaks from. Minutes speak from their meeting, whenever they are exported. */
  readonly today: CalendarDate;
  /** How months are written in due dates and ranges. Tables need them short. */
  readonly months: 'short' | 'long';
  readonly sittings: readonly SatDay[];
  /** Whether the ticks cover everybody, so that they may be counted. */
  readonly hasRoll: boolean;
  /** The attachments, without the pictures that the texts show. One that has a description is still listed. */
  readonly listedFiles: readonly Attachment[];
  readonly speakerLength: SpeakerLength;
  /** '' where no zone is known. */
  clock(at: Instant | null): string;
  /** The name, with what tells it from a namesake's in this meeting. */
  distinct(person: Pick<Person, 'id' | 'name'>): string;
  /** A picture's address. A picture without one is named in its place. */
  sourceOf(picture: Attachment): string | undefined;
  nameOf(id: PersonId | null): string;
  namesOf(ids: readonly PersonId[]): string;
  /** `null` for an item that this copy does not print, or that has no number. */
  referTo(id: ItemId | null): ItemReference | null;
  /** `null` where attendance was not taken. */
  attendanceOf(person: Person): DaysOfPerson | null;
  /** Whether minutes know of this person only that they were invited. */
  isOnlyInvited(person: Person): boolean;
  /** A guest who was not ticked has not stayed away, unless the item that they were invited for was run. */
  isAwaited(person: Person): boolean;
  /** Who was in the room, where that is asked for and known, and the date, where that is not the item's. */
  roomOf(item: RecordItem, decision: DecisionNode): string;
}

/** An email address is not printed to tell namesakes apart. */
function namesakeHints(people: readonly Person[]): ReadonlyMap<PersonId, string> {
  const groups = new Map<string, Person[]>();
  for (const person of people) {
    const name = foldName(person.name);
    if (name !== '') groups.set(name, [...(groups.get(name) ?? []), { ...person, email: '' }]);
  }
  return new Map(
    [...groups.values()].flatMap((all) => all.map((each) => [each.id, namesakeHint(all, each)])),
  );
}

function todayOf({ options, zone, days }: Copy): CalendarDate {
  const today = wallTime(options.now, zone ?? ('UTC' as TimeZone)).date;
  const last = [...days.values()]
    .map(({ date }) => date)
    .sort()
    .at(-1);
  return options.what === 'minutes' && last && last < today ? last : today;
}

export function createContext(copy: Copy): Context {
  const { record, zone, run, t } = copy;
  const hints = namesakeHints(record.people);
  const distinct: Context['distinct'] = ({ id, name }) =>
    hints.get(id) ? `${name} (${hints.get(id)})` : name;
  const names = new Map<PersonId | null, string>(
    record.people.map((person) => [person.id, distinct(person)]),
  );
  const items = new Map<ItemId | null, RecordItem>(agendaItems(record.days).map((item) => [item.id, item]));
  const typed = typedNumbers(predates('typedNumbers', copy) ? [] : [...items.values()], copy.itemNumbers);
  const printed = [...copy.itemNumbers].map(([id, number]) => typed.get(id)?.number ?? number);
  const attendance = readAttendance(record, run.stays, 'all');
  const held = sittingsOf(run.stays.filter(({ item }) => items.has(item)));
  const dayZone = zone ?? ('UTC' as TimeZone);
  const isOld = predates('statedFacts', copy);
  const timed = attendedByDay(attendance, record.people, held, dayZone, isOld);
  const isAnyTickRoll = predates('rollCall', copy);
  const called = isOld ? timed : rollCall(record, attendance, timed, dayZone, isAnyTickRoll);
  const sittings = isOld || isAnyTickRoll ? called : withUntimedDays(record, attendance, called, dayZone);
  const isTaken = (days: typeof timed): boolean =>
    isOld || days.some((day) => isFullRoll(day, record.people));
  const hasRoll =
    isOld ||
    (record.attendance.some(({ seenAt }) => seenAt === undefined) &&
      isTaken(rollCall(record, attendance, timed, dayZone, true)));
  const dates = datesOfItems(record, predates('dayEnds', copy));
  const phrases = attendancePhrases(copy.language, copy.locale);
  const clock: Context['clock'] = (at) =>
    at === null || zone === null ? '' : formatClockAs(wallTime(at, zone).minutes, copy.hours);
  const isAwaited: Context['isAwaited'] = ({ id, kind, guestOf }) =>
    kind === 'guest' && !attendance.presences.has(id) && !guestOf.some((item) => attendance.items.has(item));
  const sourceOf: Context['sourceOf'] = ({ id }) => {
    const address = copy.options.images?.get(id);
    return address?.startsWith('data:image/') ? address : undefined;
  };
  const isGuestInDoubt =
    (hasRoll && !predates('invited', copy)) ||
    (!isOld && record.people.some(({ id, kind }) => kind === 'guest' && attendance.presences.has(id)));
  return {
    ...copy,
    title: record.meta.title.trim() || t('untitledMeeting'),
    today: todayOf(copy),
    months: 'short',
    sittings,
    hasRoll,
    speakerLength: speakersAmong(record.people),
    clock,
    distinct,
    isAwaited,
    isOnlyInvited: ({ id, kind, invited }) =>
      kind === 'attendee' &&
      hasMinutes(copy.options.what) &&
      !predates('invited', copy) &&
      (invited === true || !copy.listsWhoCame) &&
      sittings.every(({ attended }) => !attended?.has(id)),
    sourceOf,
    listedFiles: record.attachments.filter(
      (file) => file.label || !(sourceOf(file) && copy.pictures.some(({ id }) => id === file.id)),
    ),
    nameOf: (id) => names.get(id) ?? '',
    namesOf: (ids) => ids.flatMap((id) => names.get(id) || []).join(', '),
    referTo: (id) => {
      const item = items.get(id);
      const number = item && copy.itemNumbers.get(item.id);
      if (!number) return null;
      const title = item.title.trim() || t('untitledItem');
      const named = typed.get(item.id) ?? { number, label: numberBefore(item.title, number), title };
      const isAmbiguous = printed.indexOf(named.number) !== printed.lastIndexOf(named.number);
      return { ...named, anchor: `item-${number}`, isAmbiguous };
    },
    attendanceOf: (person) => {
      if (isAwaited(person))
        return isGuestInDoubt ? { came: true, missed: true, words: copy.t('notRecorded') } : null;
      if (sittings.every(({ attended }) => !attended?.has(person.id))) return null;
      const own = daysOf(
        person,
        sittings,
        zone && timed.length > 0 ? clock : null,
        phrases,
        predates('dayEnds', copy),
      );
      // Apologies may be for a day that is yet to come.
      return { ...own, missed: own.missed || sittings.length < record.days.length };
    },
    roomOf: (item, decision) => {
      const room =
        zone &&
        copy.options.roomCounts &&
        isTaken(sittings) &&
        roomOfDecision(record, attendance, item, decision);
      // The heading above has the item's date.
      const [date, ofItem] = [decision.attrs.id, undefined].map((line) => dates.get(item.id)?.(line));
      const when =
        date && date !== ofItem && copy.options.actualTimes ? formatDate(date, 'long', copy.locale) : '';
      return [when, room && describeAttendance(room, clock, phrases)].filter(Boolean).join(' · ');
    },
  };
}
