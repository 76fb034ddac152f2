// The meeting as an iCalendar file (RFC 5545): one event for each day, with its agenda. It lists no attendees, so importing
// it sends no invitations.

import { strToU8 } from 'fflate';
import { Temporal } from 'temporal-polyfill';
import { addDays } from '../../domain/calendar/zones.ts';
import type { Day, RecordItem } from '../../domain/meeting.ts';
import { type CalendarDate, MINUTE } from '../../domain/time.ts';
import { message } from '../../i18n/message.ts';
import { safeHref } from '../../text/safe-href.ts';
import { ExportError } from '../exported.ts';
import { cleanText } from '../html-text.ts';
import { textOfSpans, words } from '../layout/blocks.ts';
import { type Context, createContext } from '../layout/context.ts';
import { agendaList } from '../layout/days.ts';
import { joinFacts } from '../layout/head.ts';
import type { Copy } from '../redact.ts';
import { recurrenceRule } from './recurrence.ts';
import { compact, timeZoneLines } from './time-zone.ts';

/** How far ahead the clock changes of a recurring event are listed. */
const RECURRING_DAYS = 3653;
/** A shorter id was written by hand, and other meetings may have it too. */
const RANDOM_ID_LENGTH = 16;

export function writeIcs(copy: Copy): string {
  const context = createContext(copy);
  const { days, meta } = copy.record;
  const dates = days.map(({ date }) => date).sort();
  const [first, last] = [dates[0], dates.at(-1)];
  if (first === undefined || last === undefined) throw new ExportError(message('publish.error.noDate'));
  const rule = recurrenceRule(copy);
  const lines = [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Quorum//Quorum//EN',
    ...(meta.timeZone ? timeZoneLines(meta.timeZone, first, addDays(last, rule ? RECURRING_DAYS : 3)) : []),
    ...days.flatMap((day) => eventLines(day, rule, context)),
    'END:VCALENDAR',
  ];
  return lines.map(fold).join('');
}

function eventLines(day: Day<RecordItem>, rule: string | null, context: Context): readonly string[] {
  const { record, options, days, t } = context;
  const { timeZone, createdAt } = record.meta;
  const { start = null, end = null } = days.get(day.id)?.plan ?? {};
  const time = (minutes: number): string =>
    `${timeZone ? `;TZID=${timeZone}` : ''}:${compact(
      Temporal.PlainDateTime.from(day.date)
        .add({ minutes: Math.round(minutes) })
        .toString(),
    )}`;
  const date = (value: CalendarDate): string => `;VALUE=DATE:${compact(value)}`;
  const link = safeHref(record.logistics.find(({ kind }) => kind === 'link')?.value ?? '');
  const place = record.logistics.find(({ kind }) => kind === 'place');
  const location = place?.value || place?.label || link;
  const agenda = agendaList(day, context).map(textOfSpans).join('\n');
  const description = words(
    '\n\n',
    agenda && `${t('agenda')}\n${agenda}`,
    ...joinFacts(context).map(([, value]) => textOfSpans(value)),
  );
  const dayName = days.size > 1 ? t('day', days.get(day.id)?.number ?? 0) : '';
  return [
    'BEGIN:VEVENT',
    `UID:${text(day.id.length >= RANDOM_ID_LENGTH ? day.id : `${day.id}-${createdAt}`)}@quorum`,
    `DTSTAMP:${compact(new Date(options.now).toISOString())}Z`,
    // Grows with time, so that a calendar takes a later export as an update.
    `SEQUENCE:${Math.max(0, Math.floor((options.now - createdAt) / MINUTE))}`,
    `DTSTART${start === null ? date(day.date) : time(start)}`,
    start === null
      ? `DTEND${date(addDays(day.date, 1))}`
      : end !== null && end > start && `DTEND${time(end)}`,
    rule && `RRULE:${rule}`,
    `SUMMARY:${text(words(' · ', context.title, dayName, day.title))}`,
    context.isConfidential && 'CLASS:CONFIDENTIAL',
    location && `LOCATION:${text(location)}`,
    link && `URL:${link}`,
    description && `DESCRIPTION:${text(description)}`,
    'END:VEVENT',
  ].filter((line): line is string => Boolean(line));
}

function text(value: string): string {
  return cleanText(value)
    .replace(/[\\;,]/g, '\\$&')
    .replace(/[\n\u2028\u2029]/g, '\\n');
}

/** Lines of at most 75 octets, never cut inside a character. */
function fold(line: string): string {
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
