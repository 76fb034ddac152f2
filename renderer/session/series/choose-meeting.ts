// Which meeting of a series is on. A series' link opens it, and people in another meeting of the series are told of it.
//
// The choice is the running meeting, or else today's. On other days the link opens the series page. It depends on the time and
// on the series' documents, never on the reader's time zone or the order of the list, so colleagues with the same documents meet.
// Of several meetings today, the nearest one that is not over wins.

import { compare } from '../../../shared/base/sorted.ts';
import { addDays, daysBetween, wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { isPast } from '../../../shared/domain/run/meeting-over.ts';
import { latestPress } from '../../../shared/domain/run/run-clock.ts';
import { nextMeeting, type Occurrence, occurrences } from '../../../shared/domain/series/schedule.ts';
import { EMPTY_PLAN } from '../../../shared/domain/series/series-plan.ts';
import { DAY_MINUTES, type Instant, MINUTE, type TimeZone } from '../../../shared/domain/time.ts';
import { type MeetingSummary, summaryOf } from './series-list.ts';

export interface Visitor {
  readonly now: Instant;
  /** Only used for a meeting that has no time zone. */
  readonly ownZone: TimeZone;
  /** Only an editor's device creates a meeting that nobody has opened yet. */
  readonly role: 'editor' | 'viewer' | 'removed';
}

export interface Choice {
  /** The meeting that is on. If there is none that the visitor can open, the latest that was held, or the link's own. */
  readonly meeting: MeetingSummary;
  /** `between`: no meeting is on, so the link opens the series page instead of `meeting`. */
  readonly reason: 'running' | 'today' | 'between' | 'latest';
  /** Why the visitor gets no meeting of today. It is `null` if they get one, or do not have the series. */
  readonly obstacle: 'viewer' | 'removed' | 'moved' | 'skipped' | 'not-today' | null;
  /** The meeting that was moved away from today, or else the next one if the visitor can open it. */
  readonly next: MeetingSummary | null;
}

/** Minutes. A meeting counts as today's this long before its start and after its end, also across midnight. */
const MARGIN = 60;
/** A timer that nobody has touched for this long after its item's time was up has been forgotten. */
const FORGOTTEN_AFTER = 180 * MINUTE;

/** `own` is the meeting in which the link was copied. `all` has every document of this device, deleted ones included. */
export function chooseMeeting(
  own: MeetingSummary,
  series: MeetingId,
  all: readonly MeetingSummary[],
  visitor: Visitor,
): Choice {
  const document = all.find(({ id, plan, deletedAt }) => id === series && plan && deletedAt === null);
  const plan = document?.plan ?? EMPTY_PLAN;
  const today = wallTime(visitor.now, (document ?? own).timeZone ?? visitor.ownZone).date;
  const stored = all.filter(
    (each) =>
      each.seriesId === series && !(each.kind || each.isUntouched || each.isSkipped || each.deletedAt),
  );
  const canOpen = ({ id, isUntouched }: MeetingSummary): boolean =>
    !isUntouched ||
    visitor.role === 'editor' ||
    (visitor.role === 'viewer' && all.some((each) => each.id === id));

  // Regular meetings that nobody has changed are in no list. One that began some days ago may still be on.
  const regular: MeetingSummary[] = [];
  let due: Occurrence<MeetingSummary> | undefined;
  if (document)
    for (const each of occurrences(series, plan, all, addDays(today, -Math.max(1, lengthOf(document))))) {
      if (each.date > addDays(today, 1)) break;
      if (each.date === today) due = each;
      if (!each.meeting && !each.isSkipped) regular.push(summaryOf(document, each));
    }
  const [current] = [...stored, ...regular]
    .flatMap((meeting) => standingOf(meeting, visitor) ?? [])
    .sort(byUrgency);
  const coming = nextMeeting(series, plan, all, today);
  const upcoming = coming && (coming.meeting ?? (document && summaryOf(document, coming)));
  const next = upcoming && canOpen(upcoming) ? upcoming : null;
  if (current && canOpen(current.meeting))
    return {
      meeting: current.meeting,
      reason: current.isRunning ? 'running' : 'today',
      obstacle: null,
      next,
    };

  const latest = stored
    .filter((each) => each.isHeld && byStart(each, own) > 0)
    .sort((a, b) => byStart(a, b) || compare(a.id, b.id))
    .at(-1);
  // A viewer who waits for today's meeting is led on to it once an editor has opened it.
  const reason = document && !current ? 'between' : 'latest';
  const choice = { meeting: latest ?? own, reason, next } as const;
  if (visitor.role === 'removed') return { ...choice, obstacle: 'removed' };
  if (current) return { ...choice, obstacle: 'viewer' };
  if (due?.isSkipped) return { ...choice, obstacle: 'skipped' };
  if (due?.meeting?.deletedAt === null) return { ...choice, obstacle: 'moved', next: due.meeting };
  return { ...choice, obstacle: document ? 'not-today' : null };
}

/** A meeting that was ended or skipped is past, whatever its date. */
export function tenseOf(meeting: MeetingSummary, visitor: Visitor): 'past' | 'present' | 'future' {
  if (meeting.isOver || meeting.isSkipped) return 'past';
  if (standingOf(meeting, visitor)) return 'present';
  const today = wallTime(visitor.now, meeting.timeZone ?? visitor.ownZone).date;
  return isPast(meeting, today) ? 'past' : 'future';
}

/** How a meeting that is running or is today's compares with others that are. */
interface Standing {
  readonly meeting: MeetingSummary;
  readonly isRunning: boolean;
  /** It was ended, or its planned end is long past. */
  readonly isDone: boolean;
  /** Minutes between now and its planned time, and 0 during it. */
  readonly distance: number;
}

function standingOf(meeting: MeetingSummary, { now, ownZone }: Visitor): Standing | null {
  const { live, isOver, lastDay, plannedDay, startMinutes, endMinutes, dayCount } = meeting;
  if (!meeting.firstDay || !lastDay) return null;
  // Trying the timer some days early does not make the days between the meeting's.
  const firstDay = !isOver && plannedDay && plannedDay > meeting.firstDay ? plannedDay : meeting.firstDay;
  const { date: today, minutes } = wallTime(now, meeting.timeZone ?? ownZone);
  const untilStart = daysBetween(today, firstDay) * DAY_MINUTES + (startMinutes ?? 0) - minutes;
  const sinceEnd = daysBetween(lastDay, today) * DAY_MINUTES + minutes - (endMinutes ?? DAY_MINUTES);
  const distance = Math.max(0, untilStart, sinceEnd);
  const isRunning =
    live !== null && now - (latestPress(live.run) ?? 0) < (live.planned ?? 0) + FORGOTTEN_AFTER;
  // The list has only a meeting's first and last day. If they are far apart, the days between may be free.
  const isToday =
    [firstDay, lastDay, isOver && plannedDay].includes(today) ||
    (firstDay < today && today < lastDay && daysBetween(firstDay, lastDay) < dayCount);
  const isNear = startMinutes !== null && distance > 0 && distance <= MARGIN;
  const isOvernight = distance === 0 && today > lastDay;
  return isRunning || isToday || isNear || isOvernight
    ? { meeting, isRunning, isDone: isOver || sinceEnd > MARGIN, distance }
    : null;
}

/** A merged series keeps the meetings that it had prepared, but the team meets in those of the series that remains. */
function byUrgency(a: Standing, b: Standing): number {
  return (
    Number(b.isRunning) - Number(a.isRunning) ||
    Number(a.isDone) - Number(b.isDone) ||
    a.distance - b.distance ||
    Number(Boolean(a.meeting.mergedFrom)) - Number(Boolean(b.meeting.mergedFrom)) ||
    byStart(b.meeting, a.meeting) ||
    compare(a.meeting.id, b.meeting.id)
  );
}

function byStart(a: MeetingSummary, b: MeetingSummary): number {
  return compare(a.firstDay ?? '', b.firstDay ?? '') || (a.startMinutes ?? 0) - (b.startMinutes ?? 0);
}

/** The number of dates from a meeting's first day to its last. */
function lengthOf({ firstDay, lastDay }: MeetingSummary): number {
  return firstDay && lastDay ? daysBetween(firstDay, lastDay) + 1 : 1;
}
