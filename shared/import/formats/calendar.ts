// iCalendar files, through ical.js. Each event is a meeting; its description is read like a plain text document.

import ICAL from 'ical.js';
import { Temporal } from 'temporal-polyfill';
import { joinLinkIn } from '../../domain/plan/call-links.ts';
import type { TimeZone } from '../../domain/time.ts';
import { givenNameFirst } from '../../grammar/mailbox.ts';
import { message } from '../../i18n/message.ts';
import { ENGLISH_TITLES } from '../default-titles.ts';
import { Refusal } from '../import-problem.ts';
import { tableOf } from '../paste/paste-rows.ts';
import { isPlanned } from '../recognise/agenda/item-line.ts';
import type { ImportOptions } from '../recognise/read-record.ts';
import { splitCall } from '../recognise/split-call.ts';
import { zoneOf } from '../recognise/vocabulary.ts';
import { createFinding, isUnseen } from '../report/fidelity-report.ts';
import { oneLine, textOf } from '../tree/html-text.ts';
import { MAX_NODES, type TreeBudget } from '../tree/html-tree.ts';
import type { Page, PagePart } from '../tree/page.ts';
import { bodyLines, headingPart, textPart } from '../tree/sections.ts';
import { clockOf } from './calendar-clock.ts';
import { calendarText, INVALID_LINE, readEvents, textIn as text } from './calendar-events.ts';
import { datesOf, type EventDates, toMinute } from './calendar-rule.ts';
import { ianaZone } from './calendar-zone.ts';
import { readHtmlPage } from './html-page.ts';
import { readMarkdownPage } from './markdown-page.ts';

type Component = InstanceType<typeof ICAL.Component>;
type Time = InstanceType<typeof ICAL.Time>;

/** How many dates of repeating events are looked at to find the coming ones. */
const MOST_STEPS = 20_000;
/** A list entry that ends in a length, as one types it in Plan: "1. Budget 10m". */
const TYPED =
  /((?:^(?:\d+[.)]|[-*•]) |<li>|<br>\d+\. )[^<\n]{1,200}(?:\p{L}|\d{4})) (\d+ ?(?:m|min)|\dh\d*)(?= *(?:$|<))/gmu;
const LINKS = ['url', 'conference', 'x-google-conference', 'x-microsoft-skypeteamsmeetingurl'];

export async function readPages(bytes: Uint8Array, options: ImportOptions): Promise<Page[]> {
  const { text: written, encoding } = calendarText(bytes, options.encoding);
  const events = readEvents(written);
  if (events.length === 0) throw new Refusal('no-meeting', message('import.error.noEvents'));
  const budget = { nodes: MAX_NODES, steps: MOST_STEPS };
  const changes = Map.groupBy(
    events.filter((event) => event.hasProperty('recurrence-id')),
    (event) => text(event, 'uid'),
  );
  const repeating = new Map(
    events.filter((event) => event.hasProperty('rrule')).map((event) => [text(event, 'uid'), event]),
  );
  // A cancelled event without notes only takes back one of an earlier file.
  const live = events.filter(
    (event) => text(event, 'status') !== 'CANCELLED' || text(event, 'description') !== '',
  );
  const kept = (live.length > 0 ? live : events)
    // A changed occurrence without notes of its own is only a date of its series.
    .filter((event) => {
      const ruled = event.hasProperty('recurrence-id') && repeating.get(text(event, 'uid'));
      return (
        !ruled || ruled === event || !['', text(ruled, 'description')].includes(text(event, 'description'))
      );
    });
  // A changed first occurrence takes the place of its series' event, unless that has other notes. In Quorum's files,
  // so does the one occurrence with notes: it is the meeting that was exported.
  const seriesOf = new Map<Component, Component>();
  for (const event of kept) {
    const ruled = event.hasProperty('recurrence-id') && repeating.get(text(event, 'uid'));
    if (!ruled || ruled === event || !kept.includes(ruled)) continue;
    const clock = clockOf(ruled, options.timeZone ?? ('UTC' as TimeZone));
    const isFirst =
      clock?.readAll(event, 'recurrence-id')[0] === clock?.read(clock.start) ||
      text(event, 'uid').endsWith('@quorum');
    if (isFirst && text(event, 'description').includes(text(ruled, 'description')))
      seriesOf.set(event, ruled);
  }
  const replaced = new Set(seriesOf.values());
  const meetings = kept.filter((event) => !replaced.has(event));
  const [first, ...others] = meetings
    .sort((a, b) => text(b, 'dtstart').localeCompare(text(a, 'dtstart')))
    .map((event) =>
      eventPage(
        datesOf(event, seriesOf.get(event) ?? event, changes.get(text(event, 'uid')) ?? [], budget, options),
        budget,
        options,
        meetings.length === 1,
      ),
    );
  const skipped = (live.length > 0 ? events : [])
    .filter((event) => !live.includes(event) && !event.hasProperty('recurrence-id'))
    .map((event) =>
      createFinding('date', null, text(event, 'summary'), message('import.finding.eventSkipped')),
    );
  return first ? [{ ...first, encoding, findings: [...(first.findings ?? []), ...skipped] }, ...others] : [];
}

/** Only a meeting that `isAlone` in its file gets the event's rule. */
function eventPage(
  { component, ruled, regular, next, repeat: rule }: EventDates,
  budget: TreeBudget,
  options: ImportOptions,
  isAlone: boolean,
): Page {
  const event = new ICAL.Event(component, { exceptions: [] });
  const series = new ICAL.Event(ruled, { exceptions: [] });
  const title = oneLine(text(component, 'summary')) || (options.titles ?? ENGLISH_TITLES).meeting;
  const tzid = String(component.getFirstProperty('dtstart')?.getParameter('tzid') ?? '');
  const own = ianaZone(tzid);
  const hasOffset = (time: Time | null): boolean =>
    time !== null && time.zone !== ICAL.Timezone.localTimezone && !time.isDate;
  const zone =
    options.timeZone ??
    own ??
    ianaZone(text(component.parent, 'x-wr-timezone')) ??
    (hasOffset(event.startDate) ? ianaZone('UTC') : null);
  /** "2025-05-13 14:00" in the zone of the meeting. */
  const show = (time: Time): string => {
    const written = toMinute(time);
    if (time.isDate || zone === null) return written;
    const isOwn = own !== null && time.zone !== ICAL.Timezone.utcTimezone;
    if (isOwn ? own === zone : !hasOffset(time)) return written;
    const at = isOwn
      ? Temporal.PlainDateTime.from(written).toZonedDateTime(own).epochMilliseconds
      : time.toUnixTime() * 1000;
    return toMinute(Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone));
  };
  const start = event.startDate ? show(event.startDate) : '';
  // A meeting that was moved, or is read in another zone, would give the later ones its own time.
  const repeat = isAlone && start === toMinute(regular) ? rule : '';
  const hasEnd = start.includes(' ') && (component.hasProperty('dtend') || component.hasProperty('duration'));
  // A whole day ends on the next.
  const isLong = event.startDate?.isDate && event.duration.toSeconds() > 24 * 60 * 60;
  const end = hasEnd ? show(event.endDate) : isLong ? show(event.endDate.clone().adjust(-1, 0, 0, 0)) : '';
  const [location, description] = [text(component, 'location'), text(component, 'description')];
  // Google Calendar puts HTML there.
  const isHtml = /<(?:br|p|ul|ol|b|a href)\b[^<>]*>/i.test(description);
  // The block in an HTML description is found later, as in any document.
  const call = isHtml ? { text: description, link: '', dialIn: [] } : splitCall(description);
  const link = call.link || (joinLinkIn(location) ? '' : joinLinkIn(description.replaceAll('&amp;', '&')));
  const files = component.getAllProperties('attach');
  const embedded = files
    .filter(({ type }) => type !== 'uri')
    .map((file) =>
      String(
        file.getParameter('x-filename') ??
          file.getParameter('filename') ??
          file.getParameter('x-apple-filename') ??
          '',
      ),
    );
  const facts = [
    ['Date', start],
    ['Time zone', zone ?? tzid],
    ...[location, ...rooms(component).filter((room) => !location.includes(room))].map((one) => [
      'Location',
      one,
    ]),
    ...[...new Set([...LINKS.map((name) => text(component, name)), link])].map((one) => ['Link', one]),
    ...files.map((file) => ['Attached file', file.type === 'uri' ? String(file.getFirstValue()) : '']),
    ['Ends', options.omitsEnd ? '' : end],
    ...(repeat
      ? []
      : [['Repeats', text(ruled, 'rrule')], ...next.map((time) => ['Next meeting', show(time)])]),
  ];
  const written = call.text.replace(TYPED, '$1 ($2)');
  const body = isHtml
    ? readHtmlPage(written.replaceAll('\n', '<br>'), budget)
    : readMarkdownPage(written, budget, true);
  const lines = bodyLines(body.parts.filter((part) => part.kind === 'text'));
  const isBare =
    lines.some(({ nodes }) => isPlanned(textOf(nodes))) &&
    !lines.some(({ nodes }) => zoneOf(textOf(nodes)) === 'agenda');
  const notices = [
    (isLong || (hasEnd && event.duration.toSeconds() >= 24 * 60 * 60)) &&
      message('import.finding.eventDays', { lastDate: end.slice(0, 10) }),
    series.isRecurring() && !repeat && message('import.finding.eventRepeats'),
    text(component, 'status') === 'CANCELLED' && message('import.finding.eventCancelled'),
  ];
  const invalid = component.getAllProperties(INVALID_LINE).map((line) => String(line.getFirstValue()));
  return {
    title,
    isInvitation: true,
    ...(hasEnd && { minutes: Temporal.PlainDateTime.from(start).until(end).total('minutes') }),
    isConfidential: text(component, 'class') === 'CONFIDENTIAL' && text(component, 'uid').endsWith('@quorum'),
    ...((event.isRecurring() || event.isRecurrenceException()) && { series: title }),
    ...(repeat && { repeat }),
    findings: [
      ...notices.flatMap((reason) => (reason ? createFinding('date', null, title, reason) : [])),
      ...(body.findings ?? []).filter(isUnseen),
      ...embedded.map((name) => createFinding('image', null, name, message('import.finding.eventFile'))),
      ...invalid.map((line) => createFinding('leftover', null, line, message('import.finding.calendarLine'))),
    ],
    parts: [
      headingPart(title, 1, 1),
      ...facts
        .filter(([, value]) => value !== '')
        .map(([label, value]): PagePart => ({ ...textPart(`${label}: ${value}`, 1), isMetadata: true })),
      tableOf([['Name', 'Email', 'Remark'], ...people(component)].map((cells) => ({ line: 1, cells }))),
      ...(isBare ? [headingPart('Agenda', 2, 1)] : []),
      ...body.parts,
      ...(call.dialIn.length > 0
        ? [headingPart('Logistics', 2, 1), tableOf([{ line: 1, cells: ['Dial-in', ...call.dialIn] }])]
        : []),
    ],
  };
}

const isRoom = (attendee: InstanceType<typeof ICAL.Property>): boolean =>
  /^(?:room|resource)$/i.test(String(attendee.getParameter('cutype')));

function rooms(event: Component): string[] {
  return event
    .getAllProperties('attendee')
    .filter(isRoom)
    .map((room) => String(room.getParameter('cn') ?? ''));
}

function people(event: Component): string[][] {
  const namesakes = new Map<string, readonly string[]>();
  return [...event.getAllProperties('organizer'), ...event.getAllProperties('attendee')]
    .filter((person) => !isRoom(person))
    .map((person) => {
      const email = /^mailto:(.+)/i.exec(String(person.getFirstValue()))?.[1] ?? '';
      const name = nameOf(String(person.getParameter('cn') ?? ''), email, namesakes);
      const answer =
        /^(?:declined|tentative)$/.exec(String(person.getParameter('partstat')).toLowerCase())?.[0] ?? '';
      return [email === '' ? name : `${name} <${email}>`, email, answer];
    });
}

/** Exports print names and leave out addresses, so "ana.lee@example.org" is called Ana Lee, and a second such one ana.lee-2. */
function nameOf(written: string, email: string, namesakes: Map<string, readonly string[]>): string {
  const given = written.replace(/\S+@\S+\.\S+/g, '').trim();
  if (given) return givenNameFirst(given);
  const address = (email || written).toLowerCase();
  const handle = address.split(/[@+]/)[0]?.slice(0, 30) ?? '';
  const all = [...new Set([...(namesakes.get(handle) ?? []), address])];
  namesakes.set(handle, all);
  if (all[0] !== address) return `${handle}-${all.indexOf(address) + 1}`;
  if (!/^[a-z]+(?:[._][a-z]+){0,2}$/.test(handle)) return handle;
  return handle.replace(/[._]/g, ' ').replace(/\b[a-z]/g, (letter) => letter.toUpperCase());
}
