// A calendar keeps an event that a later file merely lacks. So the device remembers what it has exported, and cancels what is gone.

import type { Schedule } from '../../domain/series/from-series.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { calendarEvents } from './recurrence.ts';

export interface SentEvent {
  /** Without the domain. */
  readonly uid: string;
  readonly date: CalendarDate;
  readonly repeats: boolean;
  /** The one meeting whose exports have it; '' where all have. */
  readonly meeting: string;
  /** Only of a task: a file has cancelled it. */
  readonly isCancelled?: true;
}

export interface Cancellations {
  readonly cancelled: readonly SentEvent[];
  /** To remember once the file is saved. It keeps the cancelled events, because a recipient may miss a file. */
  readonly sent: readonly SentEvent[];
}

/** Leaves out single events that are past, which no file cancels. */
export function comingEvents(sent: readonly SentEvent[], today: CalendarDate): readonly SentEvent[] {
  return sent.filter(({ date, repeats }) => repeats || date >= today);
}

/** `mayCancel` says whether an earlier event would be in this file if it still existed. */
export function cancellations(
  before: readonly SentEvent[],
  now: readonly SentEvent[],
  mayCancel: (event: SentEvent) => boolean = () => true,
): Cancellations {
  const uids = new Set(now.map(({ uid }) => uid));
  const others = before.filter(({ uid }) => !uids.has(uid));
  return { cancelled: others.filter(mayCancel), sent: [...others, ...now] };
}

/** For an export of `meeting`, with its series if `recurring`. */
export function meetingCancellations(
  before: readonly SentEvent[],
  schedule: Schedule,
  { meeting, recurring }: { readonly meeting: string; readonly recurring: boolean },
): Cancellations {
  const from = schedule.rules[0]?.from;
  const inSeries = new Set(calendarEvents(schedule, true).map(({ id }) => id));
  const now = calendarEvents(schedule, recurring).flatMap(({ id, date, rule, replaces }) => {
    const isForAll = from !== undefined && date >= from && inSeries.has(id);
    return replaces ? [] : { uid: id, date, repeats: rule !== undefined, meeting: isForAll ? '' : meeting };
  });
  // Extra meetings are in no file while the series has no dates.
  const extra = new Set<string>(
    schedule.meetings.flatMap(({ date, days }) => (date ? [] : days.map(({ id }) => id))),
  );
  return cancellations(
    before,
    now,
    (each) => !extra.has(each.uid) && (each.meeting === meeting || (recurring && each.meeting === '')),
  );
}
