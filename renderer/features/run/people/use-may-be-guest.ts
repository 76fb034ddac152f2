import { useStore } from 'zustand';
import { joinedUnlisted } from '../../../../shared/doc/people/make-guest.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { useSeriesMembers } from '../../../session/access/use-series-members.ts';
import { useSync } from '../../../session/meeting/meeting-context.tsx';
import { useClaims } from '../../../session/meeting/people/use-claims.ts';
import { useServices } from '../../../session/services.tsx';
import { usePeople } from '../use-names.ts';
import { useRoom } from './room-context.tsx';
import type { Sitting } from './sitting.ts';

/**
 * Whether somebody is likely enough a guest for their row to offer that at once: they joined by this meeting's link, the written
 * list lacks them, and they attended no earlier day. Where nobody wrote a list, all joined that way and nobody stands out.
 */
export function useMayBeGuest(sitting: Sitting): (person: Person) => boolean {
  const { me } = useServices();
  const people = usePeople();
  const { presences } = useRoom().attendance;
  const series = useSeriesMembers(useStore(useSync().room, ({ room }) => room?.invite.series));
  const joined = [...joinedUnlisted(people, useClaims())];
  const isWritten = people.some(
    ({ id, kind }) => kind === 'attendee' && !joined.some(([, own]) => own === id),
  );
  const team = [me, ...series].map(({ user }) => user);
  return ({ id, guestOf }) => {
    const users = joined.flatMap(([user, own]) => (own === id ? user : []));
    const isNew = (presences.get(id) ?? []).every(({ to }) => to === null || to > sitting.from);
    const isOutsider = users.length > 0 && !users.some((user) => team.includes(user));
    return isWritten && isOutsider && isNew && guestOf.length === 0;
  };
}
