import { useMemo } from 'react';
import type { PersonId } from '../../../shared/domain/ids.ts';
import { ownPersonId } from '../../../shared/domain/people/claims.ts';
import { knowPeople } from '../../../shared/domain/people/known-people.ts';
import type { Registers } from '../../../shared/domain/series/series-registers.ts';
import { useServices } from '../../session/services.tsx';
import type { Self } from './model/mine.ts';
import { useMe } from './use-me.ts';

/** The person who sits here, among the people of all meetings and series. */
export function useSelf({
  registers,
  series,
}: Registers): Self & { readonly ownId: PersonId; readonly sayWho: (name: string) => void } {
  const { user, name: ownName } = useServices().me;
  const people = useMemo(() => knowPeople([...registers, ...series]), [registers, series]);
  const { me, sayWho } = useMe(people);
  return useMemo(
    () => ({ people, me, sayWho, ownId: ownPersonId(user), ownName }),
    [people, me, sayWho, user, ownName],
  );
}
