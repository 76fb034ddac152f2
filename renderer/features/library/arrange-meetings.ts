// Puts the meetings of this computer in the order Home shows them. Pure: day and zone are passed in. It does not know
// what a line of it looks like.

import { compareNames } from '../../../shared/domain/calendar/region.ts';
import { isPast } from '../../../shared/domain/run/meeting-over.ts';
import { type OpeningView, openingView } from '../../../shared/domain/run/opening-view.ts';
import type { CalendarDate, TimeZone } from '../../../shared/domain/time.ts';
import type { MeetingSummary } from './meeting-summary.ts';

export interface ArrangedMeetings {
  /** In none of the other lists. */
  readonly templates: readonly MeetingSummary[];
  readonly live: readonly MeetingSummary[];
  /** From today on, the next first. */
  readonly upcoming: readonly MeetingSummary[];
  /** Without a day yet, the last changed first. */
  readonly undated: readonly MeetingSummary[];
  /** The last first. */
  readonly past: readonly MeetingSummary[];
}

/** `todayIn`: a meeting is not past while it is still its day where it takes place. */
export function arrangeMeetings(
  list: readonly MeetingSummary[],
  today: CalendarDate,
  todayIn: (zone: TimeZone) => CalendarDate = () => today,
): ArrangedMeetings {
  const days = new Map(
    [...new Set(list.map(({ timeZone }) => timeZone))].map((zone) => [zone, zone && todayIn(zone)]),
  );
  const isOver = (meeting: MeetingSummary): boolean => isPast(meeting, days.get(meeting.timeZone) ?? today);
  const meetings = list.filter((meeting) => !isTemplate(meeting));
  const live = meetings.filter((meeting) => meeting.live !== null);
  const rest = meetings.filter((meeting) => meeting.live === null);
  const dated = rest.filter((meeting) => meeting.firstDay !== null);
  return {
    templates: templatesOf(list),
    live,
    upcoming: dated.filter((meeting) => !isOver(meeting)).toSorted(byStart),
    undated: rest
      .filter((meeting) => meeting.firstDay === null)
      .toSorted((a, b) => b.updatedAt - a.updatedAt),
    past: dated.filter(isOver).toSorted((a, b) => byStart(b, a)),
  };
}

export function isTemplate({ template }: MeetingSummary): boolean {
  return template;
}

/** By their names. */
export function templatesOf(list: readonly MeetingSummary[]): readonly MeetingSummary[] {
  return list.filter(isTemplate).toSorted((a, b) => compareNames(a.title, b.title));
}

function byStart(a: MeetingSummary, b: MeetingSummary): number {
  const dates = (a.firstDay ?? '').localeCompare(b.firstDay ?? '');
  return dates || (a.startMinutes ?? 0) - (b.startMinutes ?? 0) || a.title.localeCompare(b.title);
}

/** The view a meeting opens in: Plan before it, Run on its days, its record once it has ended. */
export function viewForDay(meeting: MeetingSummary, today: CalendarDate): OpeningView {
  if (isTemplate(meeting)) return 'plan';
  const { firstDay, lastDay, live, isOver, nextDay, minutes } = meeting;
  const isPublished = minutes !== 'none' && minutes !== 'draft';
  return openingView(
    { firstDay, lastDay, isOver, isPublished, isLive: live !== null, isBetweenDays: nextDay !== undefined },
    today,
  );
}
