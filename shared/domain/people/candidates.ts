// "Which of these are you?": whom a user could be, and the claim that each answer makes.

import type { PersonId } from '../ids.ts';
import type { Claim } from './claim.ts';
import { latestClaim, ownPersonId, type Roster } from './claims.ts';
import type { User } from './known-people.ts';
import { openAssignees } from './open-assignees.ts';
import { foldName } from './person-search.ts';
import { type Entry, findIndividuals } from './same-people.ts';

export interface Candidate {
  readonly id: PersonId;
  readonly also: readonly PersonId[];
  readonly name: string;
  readonly email: string;
  /** Only mentioned so far: on no list of attendees. */
  readonly isMentioned: boolean;
  /** By another user, who may be the same person on another device. */
  readonly isClaimed: boolean;
  /** `similar`: "Sam" or "S. Lee" for Sam Lee. */
  readonly match: 'exact' | 'similar' | 'none';
}

export interface Question {
  readonly candidates: readonly Candidate[];
  /** `null` preselects "I'm not listed". */
  readonly likely: Candidate | null;
  /** The user has said who they are, and is asked whether they are `likely` too (short-names.ts). */
  readonly isFollowUp?: true;
}

function wordsOf(name: string): readonly string[] {
  return foldName(name)
    .split(/[\s.,_-]+/)
    .filter(Boolean);
}

/** Each word of `short` begins a word of `full`. */
export function abbreviates(short: string, full: string): boolean {
  const [words, parts] = [wordsOf(short), [...wordsOf(full)]];
  const take = (word: string): boolean => {
    const at = parts.findIndex((part) => part.startsWith(word));
    return at >= 0 && parts.splice(at, 1).length > 0;
  };
  return words.length > 0 && words.every(take);
}

/** How well the best of somebody's names fits `name`. Case, accents, spaces and hyphens make no difference. */
export function matchOf(names: readonly string[], name: string): Candidate['match'] {
  if (names.some((each) => wordsOf(each).join('') === wordsOf(name).join(''))) return 'exact';
  return names.some((each) => abbreviates(each, name) || abbreviates(name, each)) ? 'similar' : 'none';
}

const RANK = { exact: 0, similar: 1, none: 2 } as const;

/**
 * Everybody but the user's own entry, best match first. `rosters` are the open document, then the rest of its series.
 * Of other meetings, only people with an open task count.
 */
export function findCandidates(rosters: readonly Roster[], { user, name }: User): readonly Candidate[] {
  const own = ownPersonId(user);
  // An entry that one list has merged into the user's own is the user in the other lists too.
  const merged = new Set(rosters.flatMap(({ people }) => people.find(({ id }) => id === own)?.aliases ?? []));
  const isListed = ({ of }: Entry): boolean => of === rosters[0] || of.kind === 'series';
  const assigned = openAssignees(rosters);
  const hasTask = ({ person }: Entry): boolean => assigned.has(person.id);
  const ofOthers = rosters.map((roster) => ({
    ...roster,
    claims: Object.fromEntries(Object.entries(roster.claims ?? {}).filter(([each]) => each !== user)),
    people: roster.people.filter(({ id }) => id !== own && !merged.has(id)),
  }));
  const origins = new Map<Roster, Roster | undefined>(ofOthers.map((roster, at) => [roster, rosters[at]]));
  return findIndividuals(ofOthers)
    .flatMap((individual): Candidate[] => {
      const entries = individual.entries.map(({ of, person }) => ({ of: origins.get(of) ?? of, person }));
      const { person } = entries.find(isListed) ?? entries.find(hasTask) ?? {};
      if (!person || person.name.trim() === '') return [];
      const isClaimed = individual.users.length > 0;
      const ids = new Set(isClaimed ? [] : entries.map((entry) => entry.person.id));
      const given = individual.users.flatMap((each) => latestClaim(rosters, each)?.name ?? []);
      return [
        {
          ...{ id: person.id, name: person.name, email: person.email, isClaimed },
          also: [...ids].filter((id) => id !== person.id),
          isMentioned: entries.every((entry) => !isListed(entry) || entry.person.isMentioned),
          match: matchOf([person.name, ...given], name),
        },
      ];
    })
    .sort((a, b) => RANK[a.match] - RANK[b.match] || Number(a.isClaimed) - Number(b.isClaimed));
}

/** Unclaimed people, and claimed ones of a name like the user's. */
function toChooseFrom(candidates: readonly Candidate[]): readonly Candidate[] {
  return candidates.filter(({ isClaimed, match }) => !isClaimed || match !== 'none');
}

/** `null` once it is answered. Who had nothing to choose from is asked only if an unclaimed name like theirs turns up. */
export function questionFor(claim: Claim, all: readonly Candidate[]): Question | null {
  const candidates = toChooseFrom(all);
  const free = candidates.find(({ isClaimed, match }) => !isClaimed && match !== 'none');
  const likely = candidates.find(({ match }) => match === 'exact') ?? free ?? null;
  const isAsked = claim.answer === 'due' ? candidates.length > 0 : claim.answer === 'needless' && free;
  return isAsked ? { candidates, likely } : null;
}

/** That the user is `chosen`, or with `null` nobody who is listed. */
export function claimOf({ user, name }: User, chosen: Candidate | null, before: Claim | null): Claim {
  const given = { name, answer: 'given', revision: (before?.revision ?? 0) + 1 } as const;
  const person = chosen?.id ?? ownPersonId(user);
  if (before?.person === person) return { ...before, ...given };
  if (!chosen) return { ...given, person, also: [], listedAs: name, was: null };
  const isFuller = chosen.match === 'similar' && abbreviates(chosen.name, name);
  return {
    ...{ ...given, person, also: chosen.also, listedAs: isFuller ? name : chosen.name },
    was: { name: chosen.name, isMentioned: chosen.isMentioned },
  };
}

/**
 * Until a newcomer answers, they are the one unclaimed person of their name, or else a new one. They are not asked if nobody else
 * has that name. A host wrote the list, and may have claimed their entry under another user id, before a restore.
 */
export function firstClaim(who: User, candidates: readonly Candidate[], isGuest: boolean): Claim {
  const namesakes = candidates.filter(({ match }) => match === 'exact');
  const free = namesakes.filter(({ isClaimed }) => !isClaimed);
  const [exact, second] = isGuest || free.length > 0 ? free : namesakes;
  const chosen = exact && !second ? exact : null;
  const claim = claimOf(who, chosen, null);
  if (chosen && (!isGuest || namesakes.length === 1)) return claim;
  return { ...claim, answer: isGuest && toChooseFrom(candidates).length > 0 ? 'due' : 'needless' };
}
