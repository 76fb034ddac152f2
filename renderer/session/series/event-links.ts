// Which calendar event a meeting was opened from, and what has become of that event. Kept on this device only.

import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { CalendarStatus, FeedEvent, FeedListing } from '../../../shared/ipc/calendar.ts';
import type { SettingValue } from '../../../shared/settings/settings.ts';
import type { Services } from '../services.tsx';

export type EventLink = SettingValue<'calendar.links'>[string];

export function linkTo(event: FeedEvent, calendar: string, settled: EventLink['settled']): EventLink {
  const { uid, date, repeats, start } = event;
  return {
    calendar,
    start,
    uid,
    date,
    repeats,
    settled: settled && { start: settled.start, end: settled.end },
  };
}

export function isLinkTo(link: EventLink, event: FeedEvent): boolean {
  const isItsDate = [event.date, ...event.replaces].some((date) => date === link.date);
  return event.uids.includes(link.uid) && (isItsDate || !(link.repeats || event.repeats));
}

export async function saveLink(
  { settings }: Services['library'],
  id: MeetingId,
  link: EventLink,
): Promise<void> {
  await settings.update('calendar.links', (links) => ({ ...links, [id]: link }));
}

/** `listing` answers the query for the linked event. `unknown` where its absence says nothing. */
export function eventOfLink(
  link: EventLink,
  listing: FeedListing,
  { id, fetchedAt }: CalendarStatus,
): FeedEvent | 'cancelled' | 'removed' | 'unknown' {
  const event = listing.events.find((each) => isLinkTo(link, each));
  if (event) return event.isCancelled ? 'cancelled' : event;
  const isCovered = link.start > Math.min(fetchedAt, listing.reachesBackTo ?? fetchedAt);
  return isCovered && link.calendar === id && listing.unreadable === 0 ? 'removed' : 'unknown';
}
