import { useMemo } from 'react';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import { foldName } from '../../../../shared/domain/people/person-search.ts';
import { usePeopleHere } from '../../../session/meeting/meeting-context.tsx';
import { isPresent } from '../../../session/meeting/people/use-people.ts';
import { useServices } from '../../../session/services.tsx';
import { usePeople } from '../use-names.ts';

export interface Connected {
  readonly people: ReadonlySet<PersonId>;
  /** Names that are on no list of the meeting. */
  readonly strangers: readonly string[];
}

/** Who is in the room by a computer, known by their names. This one's user is among them, if the meeting knows them. */
export function useConnected(): Connected {
  const people = usePeople();
  const others = usePeopleHere();
  const { me } = useServices();
  return useMemo(() => {
    const names = others.filter(isPresent).map(({ name }) => name);
    const known = new Set(people.map(({ name }) => foldName(name)));
    const here = new Set([me.name, ...names].map(foldName));
    return {
      people: new Set(people.filter(({ name }) => here.has(foldName(name))).map(({ id }) => id)),
      strangers: names.filter((name) => name.trim() !== '' && !known.has(foldName(name))),
    };
  }, [people, others, me]);
}
