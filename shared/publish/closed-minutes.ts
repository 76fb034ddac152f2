// A closed session stores its words alone. Its minutes take the times, the attendance and the rules from the meeting around it.

import { meets, readAttendance } from '../domain/attendance/attendance.ts';
import {
  type Around,
  attendanceInside,
  headcountWithout,
  leftRoomFor,
  type Outside,
} from '../domain/closed/outside.ts';
import type { AttendanceId, EventId, ItemId, PersonId } from '../domain/ids.ts';
import type {
  AgendaItem,
  AttendanceSpan,
  Meeting,
  MeetingRecord,
  Person,
  RecordItem,
} from '../domain/meeting.ts';
import { findPerson } from '../domain/people/aliases.ts';
import { agendaItems, findItem } from '../domain/plan/find-item.ts';
import type { StoredPlan } from '../domain/plan/plan-schema.ts';
import { planDay } from '../domain/plan/plan-times.ts';
import { withoutAddedItems, withPlannedTimes } from '../domain/plan/stated-plan.ts';
import { storedDay, storePlan } from '../domain/plan/stored-plan.ts';
import { itemNumbers } from '../domain/registers/registers.ts';
import { countingPlan } from '../domain/run/counting-plan.ts';
import type { RunEvent } from '../domain/run/run-event.ts';
import { deriveRun } from '../domain/run/run-state.ts';
import { type Instant, timeOfDay } from '../domain/time.ts';
import { mayVote } from '../domain/voting/quorum.ts';
import type { PublishOptions } from './publish-options.ts';

/** The items of the session `closed` keep the numbers that they have in the open meeting. */
export function placeIn(open: Meeting, closed: Meeting): NonNullable<PublishOptions['partOf']> {
  return {
    itemNumbers: Object.fromEntries([...itemNumbers(open)].filter(([id]) => findItem(closed.days, id))),
  };
}

/**
 * It lists the `participants`, except for a guest who came just for another item. Under voting rules it also lists all
 * voters, since the quorum and the votes count them, and one who left the room does not count for that time. Nothing of another item is taken.
 */
export function closedMinutes(
  closed: MeetingRecord,
  open: Around,
  participants: readonly PersonId[],
): MeetingRecord {
  const around = findItem(open.days, agendaItems(closed.days)[0]?.id ?? null);
  if (!around) return closed;
  const zone = open.meta.timeZone;
  const stored = countingPlan(around.day, deriveRun(open.run), zone);
  const asPlanned = stored && storedDay(stored, around.day, zone);
  const planned = asPlanned && withPlannedTimes(around.day, asPlanned, zone);
  const { slots } = planDay(around.day, zone);
  const timed = (item: RecordItem): RecordItem => {
    const there = findItem(planned ? [planned] : open.days, item.id)?.item ?? item;
    const { duration, cancelled } = there;
    const start = planned ? there.start : (slots.get(item.id)?.start ?? null);
    return {
      ...item,
      duration,
      cancelled,
      start: start === null ? null : timeOfDay(start),
      slots: item.slots.map(timed),
    };
  };
  const own = agendaItems(closed.days).map(({ id }) => id);
  const attendance = attendanceAt(own, open, open.outside ?? []);
  const gone = attendanceAt(own, open, []).filter(({ person }) => !isAmong(attendance, person));
  const wasThere = ({ id, guestOf }: Person): boolean =>
    isAmong(open.attendance, id)
      ? isAmong(attendance, id)
      : guestOf.length === 0 || guestOf.some((item) => own.includes(item));
  const { voting } = open.meta;
  const ticked = participants.map((id) => findPerson(open.people, id));
  const listed = open.people.filter((each) =>
    ticked.includes(each) ? each.kind !== 'guest' || wasThere(each) : voting && mayVote(each, voting),
  );
  const isListed = (person: PersonId): boolean => listed.some(({ id }) => id === person);
  const known = new Map(
    [...closed.people, ...open.people].map(({ id, ...person }) => [
      id,
      { ...(findPerson(open.people, id) ?? person), id },
    ]),
  );
  const named = [...known.values()].filter(({ id }) => !isListed(id));
  const { seriesId: _, occurrence: __, repeat: ___, ...meta } = open.meta;
  const days = closed.days.map((day) => ({
    ...day,
    id: around.day.id,
    date: around.day.date,
    ...(around.day.undated && { undated: true as const }),
    blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(timed) })),
  }));
  const isAdded = ({ id }: AgendaItem): boolean => !asPlanned || !findItem([asPlanned], id);
  const plan = stored && days[0] ? storePlan(withoutAddedItems(days[0], isAdded), zone) : null;
  return {
    ...closed,
    meta: {
      ...headcountWithout(
        meta,
        open.people.filter(({ id }) => isAmong(gone, id)),
      ),
      kind: 'closed',
      ...(closed.meta.numbersAfter !== undefined && { numbersAfter: closed.meta.numbersAfter }),
      // The open meeting calls the item "Closed session", in its language.
      title: [meta.title, around.item.title].filter(Boolean).join(' – '),
    },
    people: [...listed, ...named.map((person) => ({ ...person, kind: 'named' as const }))],
    attendance: attendance.filter(({ person }) => isListed(person)),
    run: runOf(agendaItems(closed.days), open.run, plan),
    days,
    leftRoom: leftRoomFor(open, around.item.id, open.outside ?? []).filter(({ person }) => isListed(person)),
    // The wording that was approved with the open minutes has the id of their version, and takes its approval.
    publications: closed.publications.map((each) => {
      const approval = each.approval ?? open.publications.find(({ id }) => id === each.id)?.approval;
      return approval ? { ...each, approval } : each;
    }),
  };
}

function isAmong(spans: readonly Pick<AttendanceSpan, 'person'>[], id: PersonId): boolean {
  return spans.some(({ person }) => person === id);
}

/** Who was there during `items`. Only the whole run tells when a span without an end was over, such as a guest's or one of the day before. */
function attendanceAt(
  items: readonly ItemId[],
  open: Meeting,
  outside: readonly Outside[],
): readonly AttendanceSpan[] {
  const { presences, items: times } = attendanceInside(
    readAttendance(open, deriveRun(open.run).stays, 'all'),
    outside,
  );
  const held = items.flatMap((id) => times.get(id) ?? []);
  const end = Math.max(...held.map(({ to }) => to ?? Number.POSITIVE_INFINITY));
  if (held.length === 0) return open.attendance.filter(({ person }) => !isAmong(outside, person));
  return [...presences].flatMap(([person, all]) =>
    all.flatMap((presence) => {
      const { from, to, left, note, spans, isImplied } = presence;
      const met = held.find((each) => meets(each, presence));
      if (!met) return [];
      const seen = isImplied && { seenAt: Math.max(from, met.from) as Instant };
      // Leaving after the session would otherwise count as a change to its minutes.
      const isEarly = left && to !== null && to < end;
      return { id: spans[0] as AttendanceId, person, from, to: isEarly ? to : null, note, ...seen };
    }),
  );
}

/** A run in which only `items` were held, so that the minutes begin, end and count attendance with them. */
function runOf(
  items: readonly RecordItem[],
  events: readonly RunEvent[],
  plan: StoredPlan | null,
): readonly RunEvent[] {
  const stays = deriveRun(events).stays.filter(({ item }) => items.some(({ id }) => id === item));
  const presses = stays.flatMap(({ item, start, end }, index) => {
    const [before, after] = [stays[index - 1], stays[index + 1]];
    return [
      before?.end === start
        ? ({ type: 'next', from: before.item, to: item, at: start } as const)
        : ({ type: 'start', item, at: start, ...(plan && !before && { plan }) } as const),
      ...(end === null || after?.start === end ? [] : [{ type: 'end', from: item, at: end } as const]),
    ];
  });
  const end = stays.at(-1)?.end ?? Number.POSITIVE_INFINITY;
  const undone = new Set(events.flatMap((event) => (event.type === 'undo' ? event.event : [])));
  const handOvers = events.filter(({ type, id, at }) => type === 'hand-over' && at < end && !undone.has(id));
  return [
    ...handOvers,
    ...presses.map((press, index) => ({ ...press, id: `closed-${index}` as EventId, by: '' })),
  ].toSorted((a, b) => a.at - b.at);
}
