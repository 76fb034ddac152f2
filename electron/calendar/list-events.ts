// What a feed has on the coming days, or says of one event. It takes a while, so it runs in reader-process.ts.

import type ICAL from 'ical.js';
import { addDays, daysBetween, instantOf } from '../../shared/domain/calendar/zones.ts';
import type { CalendarDate, Instant, TimeZone } from '../../shared/domain/time.ts';
import { clockOf, type EventClock } from '../../shared/import/formats/calendar-clock.ts';
import { calendarText, textIn } from '../../shared/import/formats/calendar-events.ts';
import {
  type DateRange,
  type Occurrence,
  occurrencesOf,
} from '../../shared/import/formats/calendar-occurrences.ts';
import {
  type Continuations,
  type EventQuery,
  type FeedListing,
  LISTED_DAYS,
} from '../../shared/ipc/calendar.ts';
import { continuationsIn, datesReplacedBy, lineOf, periodOf } from './continued-events.ts';
import {
  byEvent,
  type EventBlock,
  eventBlocks,
  mayTouch,
  parseEvent,
  propertyIn,
  zonesOf,
} from './feed-blocks.ts';
import { feedEvent } from './feed-event.ts';

export interface FeedJob extends Pick<EventQuery, 'only'> {
  readonly zone: TimeZone;
  readonly today: CalendarDate;
  /** From the listing of an earlier copy. */
  readonly continued?: Continuations | undefined;
}

export type FeedReading = FeedListing | 'noCalendar' | 'incomplete';

const MOST_EVENTS = 300;
/** For one repeating event. */
const MOST_STEPS = 10_000;

export function listEvents(bytes: Uint8Array, { zone, today, only, continued = {} }: FeedJob): FeedReading {
  const feed = textOf(bytes);
  if (!/^BEGIN:VCALENDAR/i.test(feed)) return 'noCalendar';
  const lastPart = feed
    .slice(-1_000)
    .split(/BEGIN:V/i)
    .at(-1);
  if (!/^END:VCALENDAR/im.test(lastPart ?? '')) return 'incomplete';
  const [blocks, zones] = [eventBlocks(feed), zonesOf(feed)];
  // Google names a person's calendar by their address.
  const owner = `mailto:${propertyIn(feed, 'X-WR-CALNAME')}`.toLowerCase();
  const day = (only?.date as CalendarDate | undefined) ?? today;
  const lastIn = (block: EventBlock, range: DateRange): string | undefined =>
    expand([parseEvent(block, zones) ?? []].flat(), range, zone).at(-1)?.[0].regular;
  const continues = continuationsIn(blocks, lastIn, continued);
  const seriesUid = (uid: string): string => lineOf(uid, continues).at(-1) ?? uid;
  const split = new Set(blocks.flatMap(({ uid }) => (seriesUid(uid) === uid ? [] : seriesUid(uid))));
  const around = (days: number) => ({ from: addDays(day, -days), to: addDays(day, days + LISTED_DAYS - 1) });
  // The event's clock may be two dates from the user's. After a split, the dates around count too.
  const [near, wide] = [around(2), around(31)];
  const wanted = only && seriesUid(only.uid.split('\n')[0] ?? '');
  const found = new Map<string, ReturnType<typeof feedEvent> & { period: number }>();
  const dates = new Map<string, CalendarDate[]>();
  const rules = new Map<string, EventBlock[]>();
  let unreadable = 0;
  for (const [name, all] of byEvent(blocks)) {
    const uid = seriesUid(name);
    const range = split.has(uid) ? wide : near;
    const isWanted = (block: EventBlock): boolean =>
      only ? wanted === seriesUid(block.uid) : mayTouch(block, range);
    if (!all.some(isWanted)) continue;
    const group = all.filter((block) => !block.repeats || isWanted(block));
    const events = group.flatMap((block) => parseEvent(block, zones) ?? []);
    unreadable += group.length - events.length;
    if (split.has(uid) && events.length === group.length)
      rules.set(uid, [...(rules.get(uid) ?? []), ...group.filter(({ text }) => /^RRULE/m.test(text))]);
    const known = { uid, uids: lineOf(name, continues), repeats: group.some(({ repeats }) => repeats) };
    const period = uid === name ? 0 : Math.max(...group.map(periodOf));
    try {
      for (const [occurrence, clock] of expand(events, range, zone)) {
        const isCancelled = occurrence.isCancelled || (!only && isDeclined(occurrence.event, owner));
        const event = { ...feedEvent({ ...occurrence, isCancelled }, clock, known, zone), period };
        const key = `${uid} ${event.date}`;
        dates.set(uid, [...(dates.get(uid) ?? []), event.date]);
        if (!event.isCancelled || !found.has(key)) found.set(key, event);
      }
    } catch {
      // ical.js refuses rules that contradict themselves.
      unreadable += 1;
    }
  }
  const [from, until] = [instantOf(today, 0, zone), instantOf(addDays(today, LISTED_DAYS), 0, zone)];
  const events = [...found.values()]
    .filter(({ uid, start, end, isCancelled }) =>
      only ? uid === seriesUid(only.uid) : !isCancelled && start < until && (start >= from || end > from),
    )
    .map(({ period, ...event }, _, listed) => ({
      ...event,
      isLater: listed.some(({ uid, date }) => uid === event.uid && date < event.date),
      replaces: datesReplacedBy(event.date, dates.get(event.uid) ?? [], period, rules.get(event.uid) ?? []),
    }))
    .filter(({ repeats, date, replaces }) => !only || !repeats || [date, ...replaces].includes(day))
    .sort((a, b) => a.start - b.start || a.title.localeCompare(b.title))
    .slice(0, MOST_EVENTS);
  return { events, unreadable, total: blocks.length, reachesBackTo: oldestEnd(blocks), continues };
}

function textOf(bytes: Uint8Array): string {
  try {
    return calendarText(bytes).text;
  } catch {
    return '';
  }
}

/** The occurrences of the events with one UID. Somebody who is invited to single dates gets them without their rule. */
function expand(
  events: readonly ICAL.Component[],
  range: DateRange,
  zone: TimeZone,
): [Occurrence, EventClock][] {
  const changes = events.filter((event) => event.hasProperty('recurrence-id'));
  const latest = events
    .filter((event) => !changes.includes(event))
    .sort((a, b) => Number(textIn(a, 'sequence')) - Number(textIn(b, 'sequence')))
    .at(-1);
  return (latest ? [latest] : changes).flatMap((ruled) => {
    const clock = clockOf(ruled, zone);
    if (!clock) return [];
    const all = occurrencesOf(ruled, clock, latest ? changes : [ruled]);
    const [first, last] = [clock.read(clock.start), clock.readAll(ruled, 'dtend')[0]];
    // An occurrence that began earlier may still go on.
    const days = last ? Math.max(0, daysBetween(dateOf(first), dateOf(last))) : 0;
    const from = addDays(range.from, -Math.min(days + all.shiftDays, 366));
    const to = addDays(range.to, Math.min(all.shiftDays, 366));
    const regular = ['rrule', 'rdate'].some((name) => ruled.hasProperty(name))
      ? all.within({ from, to }, { steps: MOST_STEPS })
      : latest
        ? [all.at(first)]
        : [];
    return [...regular, ...all.changed].map((each): [Occurrence, EventClock] => [each, clock]);
  });
}

const dateOf = (time: string): CalendarDate => time.slice(0, 10) as CalendarDate;

function isDeclined(event: ICAL.Component, owner: string): boolean {
  return event
    .getAllProperties('attendee')
    .some(
      (each) =>
        String(each.getFirstValue()).toLowerCase() === owner && each.getParameter('partstat') === 'DECLINED',
    );
}

function oldestEnd(blocks: readonly EventBlock[]): Instant | null {
  const [date] = blocks.flatMap(({ repeats, dates }) => (repeats ? [] : dates.slice(-1))).sort();
  // The end of that date in the last zone to reach it.
  const end = Date.parse(`${date?.replace(/(....)(..)/, '$1-$2-')}T23:59:59-12:00`);
  return Number.isNaN(end) ? null : (end as Instant);
}
