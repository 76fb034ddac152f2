import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { useSeriesMembers } from '../../../session/access/use-series-members.ts';
import { useSync } from '../../../session/meeting/meeting-context.tsx';
import { useClaims } from '../../../session/meeting/people/use-claims.ts';
import { formerMembers } from './expected-people.ts';

/** Which of `people` have lost their access. It is nobody while the members are not known. */
export function useRemoved(people: readonly Person[]): readonly Person[] {
  const room = useStore(useSync().room, (state) => state.room);
  const team = useSeriesMembers(room?.invite.series);
  const claims = useClaims();
  return useMemo(() => {
    if (!room?.members?.length) return [];
    const users = [...room.members, ...team].map(({ user }) => user);
    return formerMembers(people, claims, users);
  }, [room, team, people, claims]);
}
