// Cuts a feed into its events without parsing them: most are years old, and a broken one must not cost the others.

import ICAL from 'ical.js';
import { INVALID_LINE, parseLines } from '../../shared/import/formats/calendar-events.ts';
import type { DateRange } from '../../shared/import/formats/calendar-occurrences.ts';

export interface EventBlock {
  /** Its properties, one on each line. */
  readonly text: string;
  readonly uid: string;
  readonly repeats: boolean;
  /** The dates that it names, in order: "20270316". */
  readonly dates: readonly string[];
}

const DATES = /^(?:DTSTART|DTEND|RECURRENCE-ID)[;:](?:.*:)?\s*(\d{4})-?(\d\d)-?(\d\d)/gim;
const ALARM = /^BEGIN:VALARM[\s\S]*?^END:VALARM/gim;
const NOT_NEEDED = /^(?:BEGIN:|END:|DTSTAMP|X-ALT-DESC|ATTACH;[^:]*BASE64)/i;

export function propertyIn(text: string, name: string): string {
  return new RegExp(`^${name}(?:;[^:\\r\\n]*)?:(.*)`, 'im').exec(text)?.[1]?.trim() ?? '';
}

export function eventBlocks(feed: string): EventBlock[] {
  return feed
    .split(/^BEGIN:VEVENT/im)
    .slice(1)
    .map((rest) => {
      const [text = ''] = rest.replace(ALARM, '').split(/^END:VEVENT/im, 1);
      const dates = [...text.matchAll(DATES)].map((match) => match.slice(1).join('')).sort();
      const uid = propertyIn(text, 'UID') || `${propertyIn(text, 'SUMMARY')} ${dates[0]}`;
      return { text, uid, repeats: /^(?:RRULE|RDATE|RECURRENCE-ID)[;:]/im.test(text), dates };
    });
}

/** By UID. Some generators give one UID to different events, whereas versions of one event differ in their SEQUENCE. */
export function byEvent(blocks: readonly EventBlock[]): ReadonlyMap<string, EventBlock[]> {
  const singles = blocks.filter(({ repeats }) => !repeats);
  const versions = Map.groupBy(singles, ({ uid, text }) => `${uid}\n${propertyIn(text, 'SEQUENCE')}`);
  const nameOf = ({ uid, dates, text }: EventBlock): string =>
    `${uid}\n${dates[0]} ${propertyIn(text, 'SUMMARY')}`;
  const shared = new Set(
    [...versions.values()].flatMap((same) =>
      new Set(same.map(nameOf)).size > 1 ? (same[0]?.uid ?? []) : [],
    ),
  );
  return Map.groupBy(blocks, (block) => (shared.has(block.uid) ? nameOf(block) : block.uid));
}

export function mayTouch({ text, dates }: EventBlock, { from, to }: DateRange): boolean {
  const [first = '', last = '9'] = [dates[0], dates.at(-1)];
  if (/^(?:RRULE|RDATE)[;:]|;RANGE=THISANDFUTURE/im.test(text)) return true;
  const lastsLong = /^DURATION:\+?P\d/im.test(text);
  return first <= to.replaceAll('-', '') && (lastsLong || last >= from.replaceAll('-', ''));
}

/** A calendar with the time zones that the feed describes, and no events. */
export function zonesOf(feed: string): ICAL.Component {
  const calendar = new ICAL.Component('vcalendar');
  for (const [written] of feed.matchAll(/^BEGIN:VTIMEZONE[\s\S]*?^END:VTIMEZONE/gim)) {
    const zone = parse(written.split(/[\r\n]+/));
    if (zone?.hasProperty('tzid')) calendar.addSubcomponent(zone);
  }
  return calendar;
}

/** `null` unless it says when it is. */
export function parseEvent({ text }: EventBlock, zones: ICAL.Component): ICAL.Component | null {
  const lines = text.split(/[\r\n]+/).filter((line) => !NOT_NEEDED.test(line));
  const event = parse(['BEGIN:VEVENT', ...lines, 'END:VEVENT']);
  const invalid = event?.getAllProperties(INVALID_LINE).map((line) => String(line.getFirstValue())) ?? [];
  if (!event || invalid.some((line) => /^(?:DTSTART|RRULE|RECURRENCE-ID)/i.test(line))) return null;
  event.parent = zones;
  return event.hasProperty('dtstart') || event.hasProperty('recurrence-id') ? event : null;
}

function parse(lines: readonly string[]): ICAL.Component | null {
  try {
    return parseLines(lines)[0] ?? null;
  } catch {
    return null;
  }
}
