// Which calendar events this device has exported.

import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { scheduleOf } from '../../../../shared/domain/series/series-schedule.ts';
import {
  comingEvents,
  meetingCancellations,
  type SentEvent,
} from '../../../../shared/publish/calendar/cancellations.ts';
import { isRecurring } from '../../../../shared/publish/calendar/recurrence.ts';
import type { PublishOptions } from '../../../../shared/publish/publish-options.ts';
import type { Services } from '../../services.tsx';

type SentServices = Pick<Services, 'library' | 'now' | 'ownZone'>;

export interface SentEvents {
  readonly before: readonly SentEvent[];
  remember(sent: readonly SentEvent[]): void;
}

/** `scope` is a series, a meeting without one, or "tasks". An export does not fail with the storage. */
export async function openSentEvents(
  { library, now, ownZone }: SentServices,
  scope: string,
): Promise<SentEvents> {
  const key = `calendar.sent.${scope}` as const;
  const stored = await library.settings.get(key).catch(console.warn);
  return {
    before: comingEvents(stored ?? [], wallTime(now(), ownZone).date),
    remember: (sent) => void library.settings.put(key, sent).catch(console.warn),
  };
}

/** What a calendar file of this meeting cancels. Call `onSaved` once it is saved. */
export async function prepareCalendar(
  services: SentServices,
  { meeting, series }: { readonly meeting: MeetingId; readonly series: MeetingId | undefined },
  record: MeetingRecord,
  options: PublishOptions,
): Promise<{ readonly cancelled: readonly SentEvent[]; readonly onSaved: () => void }> {
  const schedule = scheduleOf(record);
  const { before, remember } = await openSentEvents(services, (record.schedule && series) || meeting);
  const recurring = isRecurring(schedule, options);
  const { cancelled, sent } = meetingCancellations(before, schedule, { meeting, recurring });
  return { cancelled, onSaved: () => remember(sent) };
}
