import { writeRecord } from '../../../shared/doc/record.ts';
import {
  addDays,
  daysBetween,
  formatDate,
  formatDateRange,
  wallTime,
} from '../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { shiftDays, workingDayFrom } from '../../../shared/domain/plan/shift-dates.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { readMeetingJson } from '../../../shared/import/meeting-json.ts';
import type { Services } from '../../session/services.tsx';

// i18n-ignore: the sample meeting is in English
const NEW = { title: 'Library managers, spring review', series: 'Library managers' } as const;

/** Makes a meeting with everything in it, to look at; it begins today, or on Monday. Like any other: edit it, delete it. */
export async function createSample({ library, now, ownZone }: Services): Promise<MeetingId> {
  const { default: text } = await import('./sample-meeting.json?raw');
  // By its own clocks: it can be started at once.
  const today = wallTime(now(), read(text).meta.timeZone ?? ownZone).date;
  const record = readSample(text, workingDayFrom(today));
  // The page it was imported from carries its dates in its title and lies in the past.
  const meta = { ...record.meta, ...NEW, createdAt: now() };
  return library.create((doc) => writeRecord(doc, { ...record, meta }));
}

/**
 * The sample as if it began on `first`. Its dates move wherever they stand, also in its texts, and people who come "on
 * Thursday only" come on the weekday that its third day has now.
 */
export function readSample(text: string, first: CalendarDate): MeetingRecord {
  const days = read(text).days.map(({ date }) => date);
  const [from = first] = days;
  const moved = (date: CalendarDate) => shiftDays([from, date], first)[1] ?? date;
  // Later meetings keep their weekdays, and so stay in one week.
  const weeks = 7 * Math.round(daysBetween(from, first) / 7);
  const weekdays = new Map(days.map((date) => [weekday(date), weekday(moved(date))]));
  return read(
    text
      .replace(/(\d{4}-\d\d-)(\d\d)(?:\/(\d\d))?/g, (_, month: string, day: string, last?: string) => {
        const date = `${month}${day}` as CalendarDate;
        if (last === undefined) return moved(date);
        return formatDateRange(addDays(date, weeks), addDays(`${month}${last}` as CalendarDate, weeks));
      })
      .replace(/\b[A-Z][a-z]+day\b/g, (name) => weekdays.get(name) ?? name),
  );
}

function weekday(date: CalendarDate): string {
  return formatDate(date, 'weekday').split(' ')[0] ?? '';
}

function read(text: string): MeetingRecord {
  const result = readMeetingJson(text);
  if (result.ok) return result.value;
  throw new Error(`The sample meeting does not match this version: ${JSON.stringify(result.error)}`);
}
