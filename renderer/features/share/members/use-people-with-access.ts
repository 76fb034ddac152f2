import { useMemo } from 'react';
import { knowPeople } from '../../../../shared/domain/people/known-people.ts';
import { useSeriesMembers } from '../../../session/access/use-series-members.ts';
import { sameInvite } from '../../../session/library/rooms/room-memory.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import type { Room } from '../../../session/sync-types.ts';
import { ownerKey } from './access-words.ts';
import { type PersonWithAccess, peopleWithAccess } from './people-with-access.ts';

export function usePeopleWithAccess(room: Room | null): readonly PersonWithAccess[] {
  const series = room?.invite.series;
  const members = useSeriesMembers(series);
  const memoryOf = useSharingStates();
  const all = useRegisters();
  const covered = [...(all?.registers ?? []), ...(all?.series ?? [])].flatMap((register) => {
    const other = series && memoryOf(register.meeting).room;
    const isCovered = series && other?.invite.series && sameInvite(other.invite.series, series);
    return isCovered || register.meeting === room?.invite.meeting ? { register, other } : [];
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: `covered` is a new list in each render
  const people = useMemo(() => knowPeople(covered.map(({ register }) => register)), [all, covered.length]);
  if (!room) return [];
  return peopleWithAccess({
    meeting: room.members ?? [],
    series: series ? members : null,
    otherMeetings: covered.flatMap(({ other }) => (other?.ended ? [] : (other?.members ?? []))),
    self: room.self,
    owner: ownerKey(room),
    personOf: (user) => people.keyOfUser({ user, name: '' }),
  });
}
