import { useEffect, useMemo, useState } from 'react';
import { type InboxTopic, inboxOf } from '../../../shared/domain/series/inbox.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import type { CalendarDate, TimeZone } from '../../../shared/domain/time.ts';
import type { MeetingSummary } from '../../storage/meeting-summary.ts';
import { useServices } from '../services.tsx';
import { todayIn } from './series-services.ts';

/** The date in `zone`, also on a page that stays open overnight. */
export function useToday(zone: TimeZone | null): CalendarDate {
  const services = useServices();
  const [, setSeen] = useState(() => todayIn(services, zone));
  useEffect(() => {
    const timer = setInterval(() => setSeen(todayIn(services, zone)), 60_000);
    return () => clearInterval(timer);
  }, [services, zone]);
  return todayIn(services, zone);
}

/** What people added, then what meetings left, each the latest first. `all`: the documents of this device, deleted ones included. */
export function useInbox(
  series: Series,
  today: CalendarDate,
  all: readonly MeetingSummary[],
): readonly InboxTopic[] {
  const deleted = all
    .flatMap(({ id, deletedAt }) => (deletedAt === null ? [] : id))
    .sort()
    .join();
  return useMemo(() => {
    const topics = inboxOf(series, today, new Set(deleted.split(',').filter(Boolean))).toReversed();
    return topics.sort((a, b) => Number(b.of.kind === 'series') - Number(a.of.kind === 'series'));
  }, [series, today, deleted]);
}
