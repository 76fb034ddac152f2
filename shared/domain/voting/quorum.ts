// Who may vote, how many of them are in the room, and whether that is enough.

import type { Attendance, Stretch } from '../attendance/attendance.ts';
import { attendedIn } from '../attendance/attended.ts';
import type { MeetingMeta, Person } from '../meeting.ts';
import { idsOf } from '../people/aliases.ts';
import { type Instant, MINUTE } from '../time.ts';
import type { Say } from './motion-words.ts';
import { type Conditions, NO_CONDITIONS } from './result.ts';
import { type Headcount, MOST_VOTES, PLAIN_COUNTING, type VotingRules } from './rules.ts';
import { type Quorum, quorumOf } from './tally.ts';

export interface Floor {
  readonly conditions: Conditions;
  /** Those who can answer a roll call. */
  readonly voters: readonly Person[];
  /** The numbers that attendance does not give, and those that were entered. */
  readonly asks?: readonly (keyof Headcount)[];
}

export const UNKNOWN_FLOOR: Floor = { conditions: NO_CONDITIONS, voters: [] };

export type VotingMeta = Pick<MeetingMeta, 'voting' | keyof Headcount>;

export const isMember = ({ kind }: Person): boolean => kind === 'attendee' || kind === 'absent';

export function mayVote(person: Person, rules: VotingRules | null): boolean {
  return isMember(person) && !rules?.nonVoting.some((id) => idsOf(person).includes(id));
}

/** By the list of attendance alone. `at` is `null` for now. Without rules, the list of people is not taken for a list of members. */
export function tickedAt(
  { voting: rules = null }: VotingMeta,
  people: readonly Person[],
  { presences }: Attendance,
  at: Instant | null,
): Floor {
  const holds = ({ from, to }: Stretch): boolean =>
    at === null ? to === null : from <= at && (to === null || at < to);
  const here = people.filter(({ id }) => presences.get(id)?.some(holds));
  const isTaken = here.length > 0;
  const listed = people.filter((person) => mayVote(person, rules));
  const voters = isTaken ? listed.filter((person) => here.includes(person)) : listed;
  const { nonVoting: _, members, ...counting } = rules ?? { ...PLAIN_COUNTING, nonVoting: [], members: null };
  return {
    voters,
    conditions: {
      rules: counting,
      members: rules && (members ?? (listed.length || null)),
      present: isTaken ? voters.length : null,
    },
  };
}

/** The number present is known only if no member can be there, or be represented, without being counted. */
export function floorAt(
  meta: VotingMeta,
  people: readonly Person[],
  attendance: Attendance,
  at: Instant | null,
): Floor {
  const floor = tickedAt(meta, people, attendance, at);
  if (!meta.voting) return floor;
  const { rules, members, present: ticked } = floor.conditions;
  const listed = people.filter((person) => mayVote(person, meta.voting ?? null));
  const entered = meta.membersPresent ?? null;
  const inPerson = entered ?? (members !== null && members <= listed.length ? ticked : null);
  const known = inPerson ?? ticked ?? 0;
  const away = Math.max(0, (members ?? MOST_VOTES) - known);
  const proxies = !rules.proxies || away === 0 ? 0 : (meta.proxies ?? null);
  const represented = Math.min(proxies ?? 0, away);
  const isKnown = inPerson !== null && proxies !== null;
  const atLeast = known && known + represented;
  const matters = rules.quorum !== 'none' || rules.base === 'present' || rules.proxies;
  return {
    voters: rules.proxies ? listed : floor.voters,
    conditions: {
      rules,
      members,
      present: isKnown ? known + represented : null,
      ...(!isKnown && matters && { atLeast }),
      ...(rules.proxies && proxies !== null && { proxies: represented }),
    },
    asks: [
      ...(entered !== null || (matters && inPerson === null) ? (['membersPresent'] as const) : []),
      ...(rules.proxies ? (['proxies'] as const) : []),
    ],
  };
}

/** The last moment of the last of `stretches`; `null` while that goes on, and if there is none. */
export function lastMomentOf(stretches: readonly Stretch[]): Instant | null {
  const end = stretches.at(-1)?.to ?? null;
  return end === null ? null : ((end - 1) as Instant);
}

type QuorumChange = Quorum & { readonly from: Instant | null };

/** For some of the meeting's people, at a moment. */
export type ConditionsAt = (people: readonly Person[], at: Instant | null) => Conditions;

/** Its start, and whenever somebody came or went during it, in order. */
function momentsIn({ from: start, to: end }: Stretch, { presences }: Attendance): readonly Instant[] {
  const moves = [...presences.values()].flat().flatMap(({ from, to }) => (to === null ? [from] : [from, to]));
  const during = moves.filter((at) => at > start && (end === null || at < end));
  return [...new Set([start, ...during])].sort((a, b) => a - b);
}

/** Each number of voting members that the list of attendance has in the room at some time. Empty where attendance was not taken. */
export function numbersPresent(
  conditionsAt: ConditionsAt,
  people: readonly Person[],
  attendance: Attendance,
): ReadonlySet<number> {
  const { sittings } = attendance;
  const listed = attendedIn(attendance, people, sittings)?.filter(({ part }) => part !== 'none');
  const inSittings = sittings.flatMap((sitting) => momentsIn(sitting, attendance));
  const there = listed?.map(({ person }) => person) ?? people;
  return new Set((listed ? inSittings : [null]).flatMap((at) => conditionsAt(there, at).present ?? []));
}

/**
 * At the start of each sitting, and whenever it was won or lost. Comings and goings within a minute count as one, unless
 * a vote was taken in between: `atVotes` has the number present at each. A change in a sitting's last minute is left out too,
 * unless `keepsLastMinute`: a typed end has no seconds, and would fall just before the meeting's.
 */
export function quorumChanges(
  conditionsAt: ConditionsAt,
  people: readonly Person[],
  attendance: Attendance,
  atVotes: readonly (number | null)[],
  keepsLastMinute = false,
): readonly QuorumChange[] {
  const stateFrom = (from: Instant | null): QuorumChange[] => {
    const state = quorumOf(conditionsAt(people, from));
    return state && numberKnown(state) !== null ? [{ ...state, from }] : [];
  };
  if (attendance.sittings.length === 0) return stateFrom(null);
  return attendance.sittings.flatMap((sitting) => {
    // A sitting of a few minutes might otherwise have no state that lasts.
    const isLong = sitting.to !== null && sitting.to - sitting.from > 5 * MINUTE;
    const end = (isLong && !keepsLastMinute && sitting.to) || Number.POSITIVE_INFINITY;
    const states = momentsIn(sitting, attendance).flatMap((at, i, all) =>
      stateFrom(at).map((state) => ({
        state,
        lasts: (all[i + 1] ?? end) - at >= MINUTE,
      })),
    );
    const lasting = states.flatMap(({ state, lasts }) => (lasts ? numberKnown(state) : []));
    const isOnlyAtVote = (number: number | null): boolean =>
      atVotes.includes(number) && !lasting.includes(number);
    return states
      .filter(({ state, lasts }) => lasts || isOnlyAtVote(numberKnown(state)))
      .map(({ state }) => state)
      .filter(({ verdict }, i, all) => verdict !== all[i - 1]?.verdict);
  });
}

/** `null` where nobody was counted. */
export function numberKnown({ conditions }: Pick<Quorum, 'conditions'>): number | null {
  return conditions.present ?? (conditions.atLeast || null);
}

/** "Quorum present: 5 of 7 voting members, 4 needed". */
export function quorumWords({ verdict, needed, conditions, withoutRecused }: Quorum, say: Say): string {
  if (verdict === 'unchecked' || needed === null) return say('unchecked');
  if (withoutRecused !== undefined)
    return say('labelled', say('no-quorum'), say('withoutRecused', withoutRecused, needed));
  const { members, present, atLeast = 0, proxies } = conditions;
  const count = say(
    members === null ? 'presentCount' : 'quorumCount',
    present ?? say('atLeast', atLeast),
    members ?? '',
    needed,
    proxies ? ` (${say('byProxy', proxies)})` : '',
  );
  return say('labelled', say(verdict === 'met' ? 'quorumMet' : 'no-quorum'), count);
}
