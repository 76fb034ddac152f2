// For "this and following", calendars end a repeating event and begin another. This finds the events that are one series.

import { addDays, daysBetween } from '../../shared/domain/calendar/zones.ts';
import { WEEKDAYS, weekdayOf } from '../../shared/domain/series/recurrence.ts';
import type { CalendarDate } from '../../shared/domain/time.ts';
import type { DateRange } from '../../shared/import/formats/calendar-occurrences.ts';
import type { Continuations } from '../../shared/ipc/calendar.ts';
import { type EventBlock, propertyIn } from './feed-blocks.ts';

/** The last date that an event's rule gives in a range. */
type LastDate = (block: EventBlock, range: DateRange) => string | undefined;

const DAYS_OF: Readonly<Record<string, number>> = { WEEKLY: 7, MONTHLY: 31, YEARLY: 366 };
const MOST_COMPARED = 20;

/** Google's new event has the old UID with a suffix. */
const plainUid = (uid: string): string => uid.replace(/(?:_R\d{8}(?:T\d{6}Z?)?)+(?=@|$)/, '').slice(0, 900);
const weekOf = (day: CalendarDate): number => Math.floor(daysBetween('1900-01-01' as CalendarDate, day) / 7);

export function periodOf({ text }: EventBlock): number {
  const days = DAYS_OF[/^RRULE.*FREQ=(\w+)/m.exec(text)?.[1] ?? ''] ?? 1;
  return days * Number(/^RRULE.*INTERVAL=(\d{1,3})/m.exec(text)?.[1] ?? 1);
}

/** The UID, then those of the events that it continues. The last stands for the series. */
export function lineOf(uid: string, continues: Continuations): string[] {
  const line = new Set([plainUid(uid)]);
  for (const each of line) if (Object.hasOwn(continues, each)) line.add(continues[each] ?? each);
  return [...line];
}

/** `known` is the answer for the feed's last copy: it holds for the events that have dropped out since. */
export function continuationsIn(all: EventBlock[], lastIn: LastDate, known: Continuations): Continuations {
  const ruled = all.filter(({ repeats, text }) => repeats && propertyIn(text, 'RRULE') !== '');
  const keyed = ruled
    .sort((a, b) => Number(a.dates[0]) - Number(b.dates[0]))
    .flatMap((block) => keysOf(block).map((key) => ({ block, key, uid: plainUid(block.uid) })));
  const pairs = [...Map.groupBy(keyed, ({ key }) => key)].flatMap(([key, alike]) =>
    alike.flatMap((next, at) =>
      alike.slice(Math.max(0, at - MOST_COMPARED), at).flatMap((old) => {
        const doubt = doubtOf(old.block, next.block, key.startsWith('uid'), lastIn);
        return doubt === null ? [] : { old, next, doubt };
      }),
    ),
  );
  // Meetings were made on the strength of what is known, so that stands.
  const found = new Map(Object.entries(known));
  const onwards = Map.groupBy(pairs, ({ old }) => old.block);
  const after = (block: EventBlock): EventBlock[] => onwards.get(block)?.map(({ next }) => next.block) ?? [];
  // An event is continued once: two that run side by side stay apart.
  const ended = new Set<EventBlock>();
  for (const { old, next } of pairs.sort((a, b) => a.doubt - b.doubt)) {
    const skipsOne = after(old.block).some((between) => after(between).includes(next.block));
    const isTaken = old.uid !== next.uid && (found.get(next.uid) ?? old.uid) !== old.uid;
    if (ended.has(old.block) || skipsOne || isTaken) continue;
    ended.add(old.block);
    if (old.uid !== next.uid) found.set(next.uid, old.uid);
  }
  return Object.fromEntries(found);
}

/** Apple gives both events one RELATED-TO; others name the old UID there. */
function keysOf({ uid, text }: EventBlock): string[] {
  const [title, related] = [propertyIn(text, 'SUMMARY'), propertyIn(text, 'RELATED-TO')];
  const uids = [uid, related].filter(Boolean).map((each) => `uid ${plainUid(each)}`);
  return title ? [...uids, `by ${/^ORGANIZER.*:(.*)/im.exec(text)?.[1]?.toLowerCase()} ${title}`] : uids;
}

/** Most attendees are the same; where none are listed, the description is. One "1:1" must not get the action items of another. */
function isSameGroup(old: EventBlock, next: EventBlock): boolean {
  const [before, now] = [attendeesOf(old), attendeesOf(next)];
  if (before.size + now.size === 0)
    return propertyIn(old.text, 'DESCRIPTION') === propertyIn(next.text, 'DESCRIPTION');
  return 2 * [...before].filter((address) => now.has(address)).length > Math.max(before.size, now.size);
}

function attendeesOf({ text }: EventBlock): ReadonlySet<string> {
  const addresses = (name: RegExp): string[] =>
    text
      .toLowerCase()
      .match(name)
      ?.map((line) => line.slice(line.lastIndexOf(':') + 1)) ?? [];
  const [organiser] = addresses(/^organizer.*/gm);
  return new Set(addresses(/^attendee(?!.*cutype=r).*/gm).filter((address) => address !== organiser));
}

/** `null` unless `next` begins after `old` has ended, and soon. The least is the likeliest. */
function doubtOf(old: EventBlock, next: EventBlock, isNamed: boolean, lastIn: LastDate): number | null {
  if (!/^RRULE.*(?:UNTIL|COUNT)=/m.test(old.text)) return null;
  if (!isNamed && !isSameGroup(old, next)) return null;
  const first = next.dates[0]?.replace(/(....)(..)/, '$1-$2-') as CalendarDate;
  const most = Math.max(isNamed ? 366 : 7, 2 * periodOf(old));
  try {
    const last = lastIn(old, { from: addDays(first, -most), to: addDays(first, most) });
    const gap = last ? daysBetween(last.slice(0, 10) as CalendarDate, first) : 0;
    return gap <= 0 ? null : isNamed ? -1 / gap : Math.abs(gap - periodOf(old));
  } catch {
    return null;
  }
}

/** Whether a date is on a weekday that a series with several of them has kept. It then stands in for no other date. */
function isKeptWeekday(date: CalendarDate, rules: readonly EventBlock[]): boolean {
  const days = rules.map(({ text, dates: [first = ''] }) => {
    const listed = /^RRULE.*BYDAY=([A-Z,]+)/m.exec(text)?.[1]?.split(',');
    return listed ?? (/^RRULE.*DAILY/m.test(text) ? WEEKDAYS : [nameOfDay(first as CalendarDate)]);
  });
  return days.some(({ length }) => length > 1) && days.every((each) => each.includes(nameOfDay(date)));
}

const nameOfDay = (date: CalendarDate): string => WEEKDAYS[weekdayOf(date)] ?? '';

/** The dates for which `date` is the nearest of the series' `dates`: in their week, or else within half a period. */
export function datesReplacedBy(
  date: CalendarDate,
  dates: CalendarDate[],
  period: number,
  rules: readonly EventBlock[],
): CalendarDate[] {
  const all = dates.filter((each) => !isKeptWeekday(each, rules));
  return Array.from({ length: period < 7 ? 0 : 31 }, (_, at) => addDays(date, at - 15)).filter((day) => {
    const away = (other: CalendarDate): number => Math.abs(daysBetween(day, other));
    const inWeek = all.filter((other) => weekOf(other) === weekOf(day));
    const near = inWeek.length > 0 ? inWeek : all.filter((other) => period > 7 && away(other) <= period / 2);
    return !dates.includes(day) && near.sort((a, b) => away(a) - away(b) || b.localeCompare(a))[0] === date;
  });
}
