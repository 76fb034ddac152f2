import { useMemo } from 'react';
import { joinedUnlisted } from '../../../../shared/doc/people/make-guest.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { claimIn } from '../../../../shared/domain/people/claims.ts';
import { isPast } from '../../../../shared/domain/run/meeting-over.ts';
import { seriesOfMeeting } from '../../../../shared/domain/series/series-registers.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useClaims } from '../../../session/meeting/people/use-claims.ts';
import { todayIn } from '../../../session/series/series-services.ts';
import { useServices } from '../../../session/services.tsx';
import { usePeople } from '../use-names.ts';
import { useRoom } from './room-context.tsx';
import type { Sitting } from './sitting.ts';

/**
 * Whether somebody is likely enough a guest for their row to offer that at once: they joined by link, the written list lacks
 * them, and they were at no earlier day or meeting. Where nobody wrote a list, all joined that way and nobody stands out.
 */
export function useMayBeGuest(sitting: Sitting): (person: Person) => boolean {
  const [services, open, all] = [useServices(), useOpenMeeting(), useRegisters()];
  const seriesId = useMeeting(({ meta }) => meta.seriesId);
  const [people, claims] = [usePeople(), useClaims()];
  const { presences } = useRoom().attendance;
  const newcomers = useMemo(() => {
    const joined = [...joinedUnlisted(people, claims)];
    const isWritten = people.some(
      ({ id, kind }) => kind === 'attendee' && !joined.some(([, own]) => own === id),
    );
    if (!isWritten || !all) return [];
    const today = todayIn(services, null);
    const earlier = (seriesOfMeeting(all, open.id, seriesId)?.all ?? []).filter(
      (each) => !each.kind && each.meeting !== open.id && isPast(each, today),
    );
    return joined.flatMap(([user, id]) =>
      user === services.me.user || earlier.some((each) => claimIn(each, user)) ? [] : id,
    );
  }, [services, open, all, seriesId, people, claims]);
  return ({ id, guestOf }) =>
    newcomers.includes(id) &&
    guestOf.length === 0 &&
    (presences.get(id) ?? []).every(({ to }) => to === null || to > sitting.from);
}
