// The meeting, or its whole series, as an iCalendar file (RFC 5545). It lists no attendees, so importing it sends no invitations.

import { strToU8 } from 'fflate';
import { Temporal } from 'temporal-polyfill';
import { addDays, instantOf } from '../../domain/calendar/zones.ts';
import type { JoinWay } from '../../domain/meeting.ts';
import { planDay } from '../../domain/plan/plan-times.ts';
import type { DayHours } from '../../domain/series/from-series.ts';
import { isSameVenue, venueOf } from '../../domain/series/series-schedule.ts';
import { type CalendarDate, DAY_MINUTES } from '../../domain/time.ts';
import { message } from '../../i18n/message.ts';
import { safeHref } from '../../text/safe-href.ts';
import { ExportError } from '../exported.ts';
import { cleanText } from '../html-text.ts';
import { textOfSpans, words } from '../layout/blocks.ts';
import { type Context, createContext } from '../layout/context.ts';
import { agendaList } from '../layout/days.ts';
import { joinFacts } from '../layout/head.ts';
import { overviewLines } from '../layout/overview.ts';
import type { Copy } from '../redact.ts';
import { withoutAccess } from '../without-access.ts';
import type { SentEvent } from './cancellations.ts';
import { type CalendarEvent, calendarEvents, isRecurring } from './recurrence.ts';
import { compact, timeZoneLines } from './time-zone.ts';

/** How far ahead clock changes are looked up. In twelve years a date falls on every weekday. */
const DAYS_AHEAD = 12 * 366;
/** SEQUENCE is the seconds since then: it rises whichever meeting or device exports, and fits 31 bits until 2093. */
const SEQUENCE_EPOCH = Date.UTC(2025, 0);

export function writeIcs(copy: Copy): string {
  const context = createContext(copy);
  const { record, options, schedule } = copy;
  if (record.days.length === 0) throw new ExportError(message('publish.error.noDate'));
  const chosen = new Set(record.days.map(({ id }) => (copy.days.get(id)?.number ?? 0) - 1));
  const events = calendarEvents(schedule, isRecurring(schedule, options)).filter(
    ({ index }) => options.days === null || chosen.has(index ?? 0),
  );
  const dates = events.map(({ date }) => date).sort();
  const [first, last] = [dates[0], dates.at(-1)];
  if (first === undefined || last === undefined) throw new ExportError(message('publish.error.noDate'));
  const zones = new Set(events.flatMap(({ timeZone }) => timeZone ?? []));
  const lines = [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Quorum//Quorum//EN',
    ...[...zones].flatMap((zone) => timeZoneLines(zone, first, addDays(last, DAYS_AHEAD))),
    ...events.flatMap((event) => eventLines(event, context)),
    ...(options.cancelled ?? []).flatMap((event) =>
      // Outlook ignores the status of an imported event.
      cancelledLines(event, copy.t('cancelledEvent', schedule.title.trim() || context.title), options.now),
    ),
    'END:VCALENDAR',
  ];
  return lines.map(fold).join('');
}

export function cancelledLines({ uid, date }: SentEvent, summary: string, now: number): readonly string[] {
  return [
    'BEGIN:VEVENT',
    `UID:${text(uid)}@quorum`,
    ...revisionLines(now),
    `DTSTART;VALUE=DATE:${compact(date)}`,
    `SUMMARY:${text(summary)}`,
    'STATUS:CANCELLED',
    'TRANSP:TRANSPARENT',
    'END:VEVENT',
  ];
}

/** A property's parameters and value. Without `minutes` it is the whole day. */
function when({ date, timeZone }: DayHours, minutes: number | null): string {
  if (minutes === null) return `;VALUE=DATE:${compact(date)}`;
  const time = Temporal.PlainDateTime.from(date).add({ minutes: Math.round(minutes) });
  return `${timeZone ? `;TZID=${timeZone}` : ''}:${compact(time.toString())}`;
}

/** Of the same kind as the start, but in UTC where that has a zone. */
function untilText({ start, timeZone }: DayHours, until: CalendarDate): string {
  if (start === null) return compact(until);
  if (!timeZone) return `${compact(until)}T235900`;
  return `${compact(new Date(instantOf(until, DAY_MINUTES - 1, timeZone)).toISOString())}Z`;
}

/** The place and link of an event that is not where the exported meeting is; `null` if it is there. */
function waysElsewhere(
  event: CalendarEvent,
  { record, options, schedule }: Context,
): readonly JoinWay[] | null {
  const venue = event.venue ?? schedule.venue;
  const own = schedule.meetings.find(({ isOwn }) => isOwn)?.venue ?? schedule.venue;
  if (event.isOwn || !venue || isSameVenue(venue, own)) return null;
  const logistics = (['place', 'link'] as const).map(
    (kind): JoinWay => ({ id: kind as JoinWay['id'], kind, label: '', value: venue[kind], details: '' }),
  );
  return options.dialIn ? logistics : withoutAccess({ ...record, logistics }).logistics;
}

function eventLines(event: CalendarEvent, context: Context): readonly string[] {
  const { record, options, days, schedule, t } = context;
  const { start, end, rule, until, replaces, except = [], also = [], index, isOwn } = event;
  const shown = record.days.filter(
    ({ id }) => isOwn && (index === null || days.get(id)?.number === index + 1),
  );
  const [day] = shown;
  const elsewhere = waysElsewhere(event, context);
  const logistics = elsewhere ?? record.logistics;
  const link = safeHref(logistics.find(({ kind }) => kind === 'link')?.value ?? '');
  const location = venueOf({ logistics }).place || link;
  const agenda = shown
    .map((each, at) =>
      words('\n', shown.length > 1 ? t('day', at + 1) : '', ...agendaList(each, context).map(textOfSpans)),
    )
    .join('\n\n');
  // iCalendar has no unknown end, and an event without one takes no time. So the event lasts as long as its timed items.
  const last = record.days.findLast(({ id }) => index === null || days.get(id)?.number === index + 1);
  const isAlike = last && (isOwn || planDay(last, event.timeZone).end === end);
  const isOpenEnded = start !== null && (end ?? 0) > start && isAlike && days.get(last.id)?.plan.end === null;
  const description = words(
    '\n\n',
    ...(day ? overviewLines(context) : []).map((part) =>
      part.map(({ kind, spans }) => (kind === 'bullet' ? '- ' : '') + textOfSpans(spans)).join('\n'),
    ),
    isOpenEnded ? t('openEnd') : '',
    agenda && `${t('agenda')}\n${agenda}`,
    ...(elsewhere ? [] : joinFacts(context)).map(([, value]) => textOfSpans(value)),
  );
  const isNamed = index !== null && (index > 0 || (day ? days.size : schedule.days.length) > 1);
  const dayName = isNamed ? t('day', index + 1) : '';
  const length = index === null && end !== null ? Math.ceil(end / DAY_MINUTES) : 1;
  const title = (!day && (event.title ?? schedule.title).trim()) || context.title;
  return [
    'BEGIN:VEVENT',
    `UID:${text(event.id)}@quorum`,
    ...revisionLines(options.now),
    replaces && `RECURRENCE-ID${when(replaces, replaces.start)}`,
    `DTSTART${when(event, start)}`,
    start === null
      ? `DTEND${when({ ...event, date: addDays(event.date, length) }, null)}`
      : end !== null && end > start && `DTEND${when(event, end)}`,
    rule && `RRULE:${rule}${until ? `;UNTIL=${untilText(event, until)}` : ''}`,
    ...also.map((each) => `RDATE${when(each, each.start)}`),
    ...except.map((each) => `EXDATE${when(each, each.start)}`),
    `SUMMARY:${text(words(' · ', title, dayName, day && index !== null ? day.title : ''))}`,
    context.isConfidential && 'CLASS:CONFIDENTIAL',
    location && `LOCATION:${text(location)}`,
    link && `URL:${link}`,
    description && `DESCRIPTION:${text(description)}`,
    'END:VEVENT',
  ].filter((line): line is string => Boolean(line));
}

/** They make a calendar take a later export as an update. */
export function revisionLines(now: number): readonly string[] {
  return [
    `DTSTAMP:${compact(new Date(now).toISOString())}Z`,
    `SEQUENCE:${Math.max(0, Math.floor((now - SEQUENCE_EPOCH) / 1000))}`,
  ];
}

export function text(value: string): string {
  return cleanText(value)
    .replace(/[\\;,]/g, '\\$&')
    .replace(/[\n\u2028\u2029]/g, '\\n');
}

/** Lines of at most 75 octets, never cut inside a character. ical.js writes 76, and would add 77 kB to most views. */
export function fold(line: string): string {
  let folded = '';
  let octets = 0;
  for (const character of line) {
    const size = character < '\x80' ? 1 : strToU8(character).length;
    if (octets + size > 75) {
      folded += '\r\n ';
      octets = 1;
    }
    folded += character;
    octets += size;
  }
  return `${folded}\r\n`;
}
