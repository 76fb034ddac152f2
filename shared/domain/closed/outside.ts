// People who leave the room for a closed session. They attend the meeting around it, but do not count in the session.

import {
  type Attendance,
  joined,
  meets,
  type Presence,
  readAttendance,
  type Stretch,
} from '../attendance/attendance.ts';
import type { AttendanceId, ItemId, PersonId } from '../ids.ts';
import type { Meeting, Person } from '../meeting.ts';
import { findItem } from '../plan/find-item.ts';
import { deriveRun } from '../run/run-state.ts';
import type { LeftRoom } from '../series/from-series.ts';
import type { Instant } from '../time.ts';
import { type Floor, floorAt, mayVote, type VotingMeta } from '../voting/quorum.ts';

export interface Outside extends Stretch {
  readonly person: PersonId;
}

/** An open meeting, with those who are outside one of its closed sessions. */
export type Around = Meeting & { readonly outside?: readonly Outside[] };

/** Who of those `outside` left the room for the item `id` and its slots, and when. Somebody who was not there has not left. */
export function leftRoomFor(meeting: Meeting, id: ItemId, outside: readonly Outside[]): readonly LeftRoom[] {
  const { item } = findItem(meeting.days, id) ?? {};
  const { stays } = deriveRun(meeting.run);
  if (!item || item.cancelled !== null) return [];
  const own = stays.filter((stay) => [item, ...item.slots].some((each) => each.id === stay.item));
  const held = joined(
    own.map(({ start, end }) => ({ from: start, to: end })),
    0,
  );
  const { presences } = readAttendance(meeting, stays);
  const hasTicks = meeting.attendance.some(({ seenAt }) => seenAt === undefined);
  return meeting.people.flatMap(({ id: person, kind, apology }): readonly LeftRoom[] => {
    const out = outside.filter((each) => each.person === person);
    const there = presences.get(person) ?? [];
    const came = hasTicks ? there.length > 0 : kind === 'attendee' && apology === null;
    if (!came) return [];
    if (stays.length === 0)
      return out.some(({ to }) => to === null) ? [{ person, item: id, from: null, to: null }] : [];
    const away = held.flatMap((stretch) => without(stretch, without(stretch, out)));
    return away
      .filter((stretch) => !hasTicks || there.some((presence) => meets(presence, stretch)))
      .map((stretch) => ({ person, item: id, ...stretch }));
  });
}

/** `meta` with an entered number of members reduced by those among `gone` whom it counted. */
export function headcountWithout<M extends VotingMeta>(meta: M, gone: readonly Person[]): M {
  if (typeof meta.membersPresent !== 'number') return meta;
  const count = gone.filter((person) => mayVote(person, meta.voting ?? null)).length;
  return { ...meta, membersPresent: Math.max(0, meta.membersPresent - count) };
}

/** The voters and the number present at a moment, without the members who are `outside` then. */
export function floorInside(
  meta: VotingMeta,
  people: readonly Person[],
  attendance: Attendance,
  at: Instant | null,
  outside: readonly Outside[] = [],
): Floor {
  const holds = ({ from, to }: Stretch): boolean =>
    at === null ? to === null : from <= at && (to === null || at < to);
  const isOut = (id: PersonId): boolean => outside.some((each) => each.person === id && holds(each));
  const gone = people.filter(({ id }) => isOut(id) && attendance.presences.get(id)?.some(holds));
  const floor = floorAt(headcountWithout(meta, gone), people, attendanceInside(attendance, outside), at);
  return meta.voting?.proxies ? floor : { ...floor, voters: floor.voters.filter(({ id }) => !isOut(id)) };
}

/** `attendance` without the time that people spent `outside`. */
export function attendanceInside(attendance: Attendance, outside: readonly Outside[]): Attendance {
  const inside = ([person, all]: readonly [PersonId, readonly Presence[]]) => {
    const cuts = outside.filter((each) => each.person === person);
    const parts = all.flatMap((presence) =>
      without(presence, cuts).map((part, index) => ({
        ...{ ...presence, ...part, left: presence.left || part.to !== presence.to },
        spans: presence.spans.map((id) => (index > 0 ? (`${id}-${index}` as AttendanceId) : id)),
      })),
    );
    return [person, parts] as const;
  };
  return { ...attendance, presences: new Map([...attendance.presences].map(inside)) };
}

/** The parts of `stretch` that none of `cuts` covers. */
function without(stretch: Stretch, cuts: readonly Stretch[]): readonly Stretch[] {
  return cuts.reduce<readonly Stretch[]>(
    (parts, cut) =>
      parts
        .flatMap(({ from, to }) => [
          { from, to: Math.min(cut.from, to ?? cut.from) as Instant },
          ...(cut.to === null ? [] : [{ from: Math.max(from, cut.to) as Instant, to }]),
        ])
        .filter(({ from, to }) => to === null || from < to),
    [stretch],
  );
}
