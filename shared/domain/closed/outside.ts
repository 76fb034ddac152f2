// Voting members who leave the room for a closed session. They attend the meeting around it, but do not count in the session.

import type { Attendance, Stretch } from '../attendance/attendance.ts';
import type { PersonId } from '../ids.ts';
import type { Meeting, Person } from '../meeting.ts';
import type { Instant } from '../time.ts';
import { type Floor, floorAt, mayVote, type VotingMeta } from '../voting/quorum.ts';

export interface Outside extends Stretch {
  readonly person: PersonId;
}

/** An open meeting, with those who are outside one of its closed sessions. */
export type Around = Meeting & { readonly outside?: readonly Outside[] };

/** `meta` with an entered number of members reduced by those among `gone` whom it counted. */
export function headcountWithout<M extends VotingMeta>(meta: M, gone: readonly Person[]): M {
  if (typeof meta.membersPresent !== 'number') return meta;
  const count = gone.filter((person) => mayVote(person, meta.voting ?? null)).length;
  return { ...meta, membersPresent: Math.max(0, meta.membersPresent - count) };
}

/** As `floorAt`, without those who are `outside` at that moment. */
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
  const presences = new Map([...attendance.presences].filter(([id]) => !isOut(id)));
  const floor = floorAt(headcountWithout(meta, gone), people, { ...attendance, presences }, at);
  return meta.voting?.proxies ? floor : { ...floor, voters: floor.voters.filter(({ id }) => !isOut(id)) };
}

/** The parts of `stretch` that none of `cuts` covers. */
export function without(stretch: Stretch, cuts: readonly Stretch[]): readonly Stretch[] {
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
