import { useMemo } from 'react';
import { type InboxTopic, inboxOf } from '../../../shared/domain/series/inbox.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import type { MeetingSummary } from '../../storage/lists/meeting-summary.ts';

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
