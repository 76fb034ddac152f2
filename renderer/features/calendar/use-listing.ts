import { useEffect, useState } from 'react';
import type { CalendarStatus, EventQuery, FeedListing } from '../../../shared/ipc/calendar.ts';
import { useToday } from '../../session/series/use-today.ts';
import { useServices } from '../../session/services.tsx';

interface Answer {
  readonly key: string;
  readonly listing: FeedListing | 'failed';
}

/** So that Home does not shift when it is shown again. */
let comingDays: Answer | null = null;

/** `null` until the first answer. An answer stays while a newer copy is read. Each one updates its events' meetings. */
export function useListing(status: CalendarStatus, only: EventQuery['only']): Answer['listing'] | null {
  const services = useServices();
  const { host, ownZone: zone } = services;
  const today = useToday();
  const { uid, date } = only ?? {};
  const key = [status.id, zone, uid, date].join();
  const [answer, setAnswer] = useState(comingDays);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new copy or a new day changes the answer
  useEffect(() => {
    let isCurrent = true;
    const take = (listing: Answer['listing']): void => {
      if (!isCurrent) return;
      if (!uid) comingDays = { key, listing };
      setAnswer({ key, listing });
      if (listing !== 'failed')
        import('../../session/series/event-meeting.ts')
          .then(({ followEvents }) => followEvents(services, listing.events))
          .catch(console.warn);
    };
    host.calendar
      ?.events({ zone, only: uid && date ? { uid, date } : null })
      .then(take, () => take('failed'));
    return () => {
      isCurrent = false;
    };
  }, [host, key, zone, uid, date, status.fetchedAt, today]);
  return answer?.key === key ? answer.listing : null;
}
