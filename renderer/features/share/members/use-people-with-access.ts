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
  const registers = useMemo(() => [...(all?.registers ?? []), ...(all?.series ?? [])], [all]);
  const people = useMemo(() => knowPeople(registers), [registers]);
  const otherMeetings = registers.flatMap(({ meeting }) => {
    const other = series && memoryOf(meeting).room;
    const isCovered = series && other?.invite.series && sameInvite(other.invite.series, series);
    return isCovered && !other.ended ? (other.members ?? []) : [];
  });
  if (!room) return [];
  return peopleWithAccess({
    meeting: room.members ?? [],
    series: series ? members : null,
    otherMeetings,
    self: room.self,
    owner: ownerKey(room),
    personOf: (user) => people.keyOfUser({ user, name: '' }),
  });
}
