// Who can be ticked for a closed session, and who is by default.

import type * as Y from 'yjs';
import { personOfUser } from '../../../shared/doc/people/read-claims.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import { foldName } from '../../../shared/domain/people/person-search.ts';
import { guestOfSeries, personIdsIn } from '../../../shared/domain/people/series-guest.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import type { Member } from '../sync-types.ts';
import type { Candidate } from './closed-types.ts';

/** Who has a meeting, as far as this device has heard. */
export interface Circle {
  /** The user first, then those of the meeting's room and of its series. */
  readonly members: readonly Member[];
  /** The user's public keys. */
  readonly own: readonly string[];
  /** The keys of those who have the meeting without its series. */
  readonly guests: readonly string[];
}

export function candidatesIn(
  doc: Y.Doc,
  people: readonly Person[],
  { members, own, guests }: Circle,
  series: Series | null,
): readonly Candidate[] {
  const isSame = (a: string, b: string): boolean => foldName(a) === foldName(b);
  // Somebody who has not opened this meeting yet has no claim in it.
  const personOf = ({ user, name }: Member): Person | undefined =>
    personOfUser(doc, people, user) ?? people.find((each) => name !== '' && isSame(each.name, name));
  const listed = new Map(members.map((member) => [member, personOf(member)]));
  const joined = members.map((member): Candidate => {
    const { key, user, name, role } = member;
    const [person, isMe] = [listed.get(member), own.includes(key)];
    // Names, users and claims are self-chosen, so neither of two alike is known to be the real one.
    const isTwin = (other: Member): boolean =>
      other !== member &&
      (other.user === user ||
        isSame(other.name, name) ||
        (person !== undefined && listed.get(other) === person));
    const doubt = (): Candidate['doubt'] => {
      if (role === 'view') return 'viewer';
      if (members.some(isTwin)) return 'doubled';
      if (person?.kind === 'guest' || guests.includes(key)) return 'guest';
      if (person?.kind === 'attendee') return null;
      return series && guestOfSeries(series, personIdsIn(series, user)) ? 'guest' : 'unlisted';
    };
    return { id: key, name, role, isMe, person: person?.id ?? null, doubt: isMe ? null : doubt() };
  });
  const absent = people.filter(
    ({ id, kind }) => kind !== 'named' && !joined.some(({ person }) => person === id),
  );
  return [
    ...joined,
    ...absent.map(({ id, name, kind }): Candidate => {
      const doubt = kind === 'attendee' ? null : kind === 'guest' ? kind : 'unlisted';
      return { id, name, role: null, isMe: false, person: id, doubt };
    }),
  ];
}
