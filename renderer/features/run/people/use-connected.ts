import { useMemo } from 'react';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { findPerson } from '../../../../shared/domain/people/aliases.ts';
import { claimIn, ownPersonId } from '../../../../shared/domain/people/claims.ts';
import type { User } from '../../../../shared/domain/people/known-people.ts';
import { findByName } from '../../../../shared/domain/people/person-search.ts';
import { usePeopleHere } from '../../../session/meeting/meeting-context.tsx';
import { useClaims } from '../../../session/meeting/people/use-claims.ts';
import { isPresent } from '../../../session/meeting/people/use-people.ts';
import { useServices } from '../../../session/services.tsx';
import { usePeople } from '../use-names.ts';

export interface Connected {
  readonly people: ReadonlySet<PersonId>;
  /** Names that are on no list of the meeting. */
  readonly strangers: readonly string[];
}

/** Who is in the room by a computer, known by their claims or else their names. This one's user is among them. */
export function useConnected(): Connected {
  const people = usePeople();
  const others = usePeopleHere();
  const claims = useClaims();
  const { me } = useServices();
  return useMemo(() => {
    const personOf = ({ user, name }: User): Person | null =>
      findPerson(people, claimIn({ claims }, user)?.person ?? ownPersonId(user)) ?? findByName(people, name);
    const present = others.filter(isPresent);
    return {
      people: new Set([me, ...present].flatMap((each) => personOf(each)?.id ?? [])),
      strangers: present.filter((each) => each.name.trim() !== '' && !personOf(each)).map(({ name }) => name),
    };
  }, [people, others, claims, me]);
}
