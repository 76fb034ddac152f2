// Ids that everyone derives alike, so that people who plan the same meeting while apart create one meeting.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MeetingId, NewId } from '../ids.ts';
import type { CalendarDate } from '../time.ts';

function derive(name: string): string {
  return bytesToHex(sha256(utf8ToBytes(`quorum/${name}`))).slice(0, 32);
}

/** Made of a meeting's id, or of the room of a series link. */
export function seriesIdFrom(source: string): MeetingId {
  return derive(`series/${source}`) as MeetingId;
}

/** By its regular date. */
export function occurrenceId(series: MeetingId, date: CalendarDate): MeetingId {
  return derive(`occurrence/${series}/${date}`) as MeetingId;
}

/** The id of an extra meeting that is planned from another. It is shorter than a regular occurrence's, so the two never match. */
export function extraMeetingId(from: MeetingId, date: CalendarDate): MeetingId {
  return derive(`extra/${from}/${date}`).slice(0, 24) as MeetingId;
}

/** Of the meeting of a calendar event, or the series of a repeating one. Colleagues with the same event each get their own. */
export function calendarEventId(user: string, uid: string, kind: 'meeting' | 'series'): MeetingId {
  return derive(`event/${kind}/${user}/${uid}`) as MeetingId;
}

/** Of the tasks that are added outside a meeting: to a series, or with `null`, to this device's own list. */
export function taskListId(series: MeetingId | null): MeetingId {
  return derive(`tasks/${series ?? ''}`) as MeetingId;
}

/** The id that releases before 0.3 gave to the meeting after this one. */
export function nextMeetingId(predecessor: MeetingId): MeetingId {
  return derive(`next/${predecessor}`) as MeetingId;
}

/** `id`, or the first of its substitutes that is not `used`. A substitute is never the id of a later meeting. */
export function unusedMeetingId(id: MeetingId, used: ReadonlySet<string>): MeetingId {
  return used.has(id) ? unusedMeetingId(derive(`again/${id}`) as MeetingId, used) : id;
}

export function isDerivedId(id: string): boolean {
  return /^[0-9a-f]{32}$/.test(id);
}

/** The same sequence of ids for the same scope. */
export function derivedIds(scope: string): NewId {
  let count = 0;
  return () => derive(`${scope}/${count++}`);
}
