// The next meeting that the last imported minutes announce. It changes that one meeting of a new series, and not its rhythm.

import { editDay } from '../../../../shared/doc/commands/days.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { command } from '../../../../shared/doc/entity.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { setSkipped } from '../../../../shared/doc/series/plan.ts';
import { knownZones, zoneMeant } from '../../../../shared/domain/calendar/zone-search.ts';
import { daysBetween } from '../../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { shiftDays } from '../../../../shared/domain/plan/shift-dates.ts';
import { plannedDayOf, statedDate } from '../../../../shared/domain/run/held-dates.ts';
import { MOST_DAYS_EARLY } from '../../../../shared/domain/series/guess-rhythm.ts';
import { advance, type Recurrence } from '../../../../shared/domain/series/recurrence.ts';
import {
  type CalendarDate,
  type TimeOfDay,
  type TimeZone,
  timeOfDay,
} from '../../../../shared/domain/time.ts';
import type { WrittenTime } from '../../../../shared/grammar/times.ts';
import { announcedDate } from '../../../../shared/import/recognise/dates/announced-date.ts';
import { zoneMentionedIn } from '../../../../shared/import/recognise/dates/read-dates.ts';
import { listMeetings } from '../../../session/library/read-library.ts';
import { addMeeting } from '../../../session/series/occurrences.ts';
import { editDocument, type SeriesServices, todayIn } from '../../../session/series/series-services.ts';

export interface AnnouncedMeeting {
  readonly text: string;
  /** `null` if the series cannot follow the text: its date is unclear or has passed, or its time is of another zone. */
  readonly date: CalendarDate | null;
  readonly start: TimeOfDay | null;
}

interface Rhythm {
  readonly rule: Recurrence | null;
  readonly start: TimeOfDay | null;
  readonly announced: AnnouncedMeeting | null;
}

const NOON = 12 * 60;
const EARLIEST = 7 * 60;
/** A date further off is a slip in its year. */
const MOST_DAYS_AHEAD = 400;

export function announcedMeeting(
  services: Pick<SeriesServices, 'now' | 'ownZone'>,
  last: MeetingRecord | undefined,
  timeZone: TimeZone,
  usualStart: number | null,
): AnnouncedMeeting | null {
  const held = statedDate(last?.days.at(-1));
  const announced = last && held && announcedDate(last, held);
  if (!announced) return null;
  const { text, date, time } = announced;
  const letters = time && zoneMentionedIn(text);
  const isForeign =
    letters &&
    letters !== timeZone &&
    zoneMeant(knownZones(services.now(), timeZone), letters, timeZone) !== timeZone;
  const ahead = date ? daysBetween(todayIn(services, timeZone), date) : -1;
  return {
    text,
    date: ahead >= 0 && ahead <= MOST_DAYS_AHEAD && !isForeign ? date : null,
    start: time && timeOfDay(time.start + (isAfternoon(time, usualStart) ? NOON : 0)),
  };
}

/** Without "am" or "pm", "2:00" is in the afternoon, and so is "7:30" for a team that meets at about 19:30. */
function isAfternoon({ start, halfless }: WrittenTime, usual: number | null): boolean {
  if (start >= NOON || !halfless?.includes(start)) return false;
  return (start < EARLIEST && (usual ?? NOON) >= EARLIEST) || (usual !== null && usual - start > 10 * 60);
}

/** Whether the announced meeting is another than the first that the rule gives. */
export function leavesRhythm({ rule, start, announced }: Rhythm): boolean {
  return Boolean(
    announced?.date && (announced.date !== rule?.anchor || (announced.start ?? start) !== start),
  );
}

/** Moves the nearest regular meeting, or adds one, and skips those before it. Returns the meetings that it created. */
export async function followAnnouncement(
  services: SeriesServices,
  series: MeetingId,
  rhythm: Rhythm,
): Promise<readonly MeetingId[]> {
  const { date, start = null } = rhythm.announced ?? {};
  if (!date || !leavesRhythm(rhythm)) return [];
  const known = (await listMeetings(services.library)).filter(
    (each) => each.seriesId === series && !each.kind && !each.isUntouched,
  );
  const { earlier, regular } = regularDatesFor(rhythm.rule, date);
  const isPlanned = (day: CalendarDate): boolean => known.some((each) => plannedDayOf(each) === day);
  // A meeting of the library that joins the series stays as it is.
  const moved = isPlanned(date) ? null : regular && !isPlanned(regular) ? regular : date;
  const skipped = earlier.filter((day) => day !== moved && !isPlanned(day));
  if (skipped.length > 0)
    await editDocument(services, series, (doc) =>
      command(doc, () => skipped.every((day) => setSkipped(doc, day, true))),
    );
  if (!moved || (regular === date && (start ?? rhythm.start) === rhythm.start)) return [];
  const id = await addMeeting(services, series, moved);
  await editDocument(services, id, (doc) =>
    command(doc, () => {
      const { days } = readMeeting(doc);
      const dates = shiftDays(
        days.map((day) => day.date),
        date,
      );
      for (const [at, day] of days.entries()) editDay(doc, day.id, { date: dates[at] ?? date });
      const [first] = agendaItems(days);
      if (first && start !== null) editItem(doc, first.id, { start });
      return true;
    }),
  );
  return [id];
}

/** The regular dates before `date`, and the one that a meeting on it replaces; `null` for an extra meeting. */
function regularDatesFor(
  rule: Recurrence | null,
  date: CalendarDate,
): { readonly earlier: readonly CalendarDate[]; readonly regular: CalendarDate | null } {
  if (!rule) return { earlier: [], regular: null };
  const earlier: CalendarDate[] = [];
  let next = rule.anchor;
  for (; next < date; next = advance(rule, next).anchor) earlier.push(next);
  const previous = earlier.at(-1) ?? null;
  const isEarly =
    daysBetween(date, next) < Math.min(previous ? daysBetween(previous, date) : Infinity, MOST_DAYS_EARLY);
  return { earlier, regular: isEarly ? next : previous };
}
