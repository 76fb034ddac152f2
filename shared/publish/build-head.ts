// The title block: when and where, the people, and the ways to join.

import { clockElsewhere, momentOf } from '../domain/calendar/day-clock.ts';
import { formatDate, formatDateRange, zoneCity, zoneLabel } from '../domain/calendar/zones.ts';
import type { Day, JoinWay, MeetingRecord, RecordItem } from '../domain/meeting.ts';
import { planDay } from '../domain/plan/plan-times.ts';
import { DAY_MINUTES, type TimeZone } from '../domain/time.ts';
import { safeHref } from '../text/safe-href.ts';
import type { BuildContext } from './build-context.ts';
import { formatSpan } from './build-days.ts';
import { buildPeople } from './build-people.ts';
import type { Fact, FactValue } from './printable.ts';

export function meetingDates(record: MeetingRecord): string {
  const dates = record.days.map((day) => day.date).sort();
  const [first] = dates;
  const last = dates.at(-1);
  if (first === undefined || last === undefined) return '';
  return first === last ? formatDate(first, 'long') : formatDateRange(first, last);
}

/** Dates · times with their zone · the reader's own times where they differ · place. */
export function buildSubtitle(record: MeetingRecord, context: BuildContext): readonly string[] {
  return [meetingDates(record), timesLine(record, context), placeLine(record)].filter((part) => part !== '');
}

function timesLine(record: MeetingRecord, context: BuildContext): string {
  const { days } = record;
  const [first] = days;
  const zone = record.meta.timeZone;
  const times = onAllDays(days.map((day) => daySpan(day, zone)));
  if (zone === null || first === undefined) {
    return times === '' ? '' : `${times} (time zone not stated)`;
  }
  const at = momentOf(first.date, planDay(first, zone).from ?? DAY_MINUTES / 2, zone);
  const label = zoneLabel(zone, at);
  const main = times === '' ? `times in ${label}` : `${times} ${label}`;
  const own = context.options.ownZone;
  if (own === undefined || times === '' || zoneLabel(own, at) === label) return main;
  // Where summer time begins between two days, no one line is true of both.
  const there = onAllDays(days.map((day) => ownSpan(day, zone, own)));
  return there === '' ? main : `${main}, ${there} in ${zoneCity(own)}`;
}

function onAllDays(texts: readonly string[]): string {
  const [first = ''] = texts;
  return texts.every((text) => text === first) ? first : '';
}

function daySpan(day: Day<RecordItem>, zone: TimeZone | null): string {
  const { start, end } = planDay(day, zone);
  return formatSpan(start, end);
}

/** "17:00–22:30", "01:00–03:30 the day after": the same hours by the clocks of the reader. */
function ownSpan(day: Day<RecordItem>, zone: TimeZone, own: TimeZone): string {
  const { from, to } = planDay(day, zone);
  if (from === null || to === null) return '';
  const shown = clockElsewhere(day.date, zone, own);
  const shift = Math.floor(shown(from) / DAY_MINUTES);
  const [start = 0, end = 0] = [from, to].map((each) => shown(each) - shift * DAY_MINUTES);
  const when = shift === 0 ? '' : shift > 0 ? ' the day after' : ' the day before';
  return `${formatSpan(start, end)}${when}`;
}

/** A place is named in the subtitle; what reads like a sentence stands among the ways to join only. */
const LONGEST_PLACE = 40;

function placeLine({ logistics }: MeetingRecord): string {
  const places = logistics
    .filter((way) => way.kind === 'place')
    .map((way) => way.value || way.label)
    .filter((place) => place.length <= LONGEST_PLACE);
  const online = logistics.some((way) => way.kind === 'link' || way.kind === 'phone' || way.kind === 'room');
  return [...(online ? ['online'] : []), ...places].join(', and ');
}

export function buildFacts(record: MeetingRecord, context: BuildContext): readonly Fact[] {
  const facts: readonly Fact[] = [
    ...buildPeople(record, context),
    { label: 'To join', values: record.logistics.filter(isWayIn).map(wayIn), layout: 'lines' },
    {
      label: 'Slides',
      values: record.logistics.filter((way) => way.kind === 'slides').map(wayIn),
      layout: 'lines',
    },
  ];
  return facts.filter((fact) => fact.values.length > 0);
}

function isWayIn(way: JoinWay): boolean {
  return way.kind !== 'slides';
}

function wayIn(way: JoinWay): FactValue {
  // "Slides: Slides: ..." says it twice.
  const label = way.label.toLowerCase() === way.kind ? '' : way.label;
  const text = [label, way.value].filter((part) => part !== '').join(': ');
  return { text, remark: way.details, href: safeHref(way.value) };
}
