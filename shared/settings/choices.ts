// The schemas of what the user chose in Settings and in Publish, and of what the device knows about calendars.

import * as v from 'valibot';
import { REGION_OPTIONS } from '../domain/calendar/region.ts';
import { isTimeZone } from '../domain/calendar/zones.ts';
import { isLanguage, type Language } from '../domain/language.ts';
import type { CalendarDate, TimeZone } from '../domain/time.ts';
import { isCalendarDate } from '../text/rich-text-attrs.ts';
import { FLAG, fields, maybe, NAME, or } from './schemas.ts';
import { RELAY } from './sharing.ts';

/** A preference that is `null` follows the system. */
export const PREFERENCES = fields({
  name: NAME,
  language: or(v.custom<Language>(isLanguage), null),
  theme: or(v.picklist(['light', 'dark']), 'system'),
  density: or(v.picklist(['compact', 'roomy']), 'normal'),
  zone: or(
    v.custom<TimeZone>((zone) => typeof zone === 'string' && isTimeZone(zone)),
    null,
  ),
  zoneChoice: or(v.literal('meeting'), 'own'),
  /** The relay named in new invites. */
  relay: or(RELAY, ''),
  /** Plays a tone when time runs out. */
  sound: FLAG,
  /** Shows notifications of the operating system. */
  notices: FLAG,
  /** Offers while writing to make a line a decision or an action item. */
  suggestions: or(v.boolean(), true),
  clock: or(v.picklist(REGION_OPTIONS.clock), null),
  dateOrder: or(v.picklist(REGION_OPTIONS.dateOrder), null),
  firstWeekday: or(v.picklist(REGION_OPTIONS.firstWeekday), null),
  paper: or(v.picklist(REGION_OPTIONS.paper), null),
});

const flag = v.exactOptional(v.boolean());
const text = maybe(v.string());
const PARTS = [
  ...['summary', 'preparation', 'actualTimes', 'timesTable', 'dialIn', 'absenceReasons'],
  ...['attachments', 'proposals', 'comments', 'approval', 'embed', 'recurring', 'roomCounts', 'placeholders'],
] as const;
const parts = maybe(v.object(v.entriesFromList(PARTS, flag)));
const paper = maybe(v.picklist(REGION_OPTIONS.paper));

/** The meetings of a series share these choices. Minutes and agendas have switches of their own. */
export const SERIES_CHOICES = v.object({ paper, logo: text, footer: text, minutes: parts, agenda: parts });

/** Publish looks up `format` and `what` in its own tables, which the first screen does not load. */
export const MEETING_CHOICES = v.object({
  format: text,
  what: text,
  /** Whether the meeting had begun when `what` was chosen: an agenda chosen before it gives way to the minutes. */
  begun: flag,
  day: text,
  person: text,
});

/** The calendar event that a meeting was opened from. */
export const EVENT_LINK = v.object({
  /** The id of the calendar that last had the event, and its start there. */
  calendar: v.string(),
  start: v.number(),
  uid: v.string(),
  date: v.string(),
  repeats: v.boolean(),
  /** The times of the event that the meeting has taken, or the user has dismissed. */
  settled: v.nullable(v.object({ start: v.number(), end: v.number() })),
});

/** An event in a calendar file that this device has exported. */
export const SENT_EVENT = v.object({
  uid: v.string(),
  date: v.custom<CalendarDate>(isCalendarDate),
  repeats: FLAG,
  meeting: v.string(),
  isCancelled: v.exactOptional(v.literal(true)),
});
