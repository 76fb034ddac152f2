// Tasks as an iCalendar file (RFC 5545). Each is an all-day event on its due date: Outlook and Google Calendar import no VTODO.

import { addDays } from '../../domain/calendar/zones.ts';
import type { Task } from '../../domain/registers/tasks.ts';
import type { CalendarDate, Instant } from '../../domain/time.ts';
import { redactLines } from '../gate/rows.ts';
import { type Cancellations, cancellations, type SentEvent } from './cancellations.ts';
import { compact } from './time-zone.ts';
import { cancelledLines, fold, revisionLines, text } from './write-ics.ts';

/** A shorter id was written by hand, and other meetings may have it too. */
const RANDOM_ID_LENGTH = 16;
/** 9:00 on the day before, and on the day. Outlook takes one alarm, and only one before the start, so that one is first. */
const ALARMS = ['-PT15H', 'PT9H'];

interface TaskEvent {
  readonly uid: string;
  readonly due: CalendarDate;
  readonly summary: string;
  readonly description: string;
}

export interface TaskCalendar extends Cancellations {
  /** `null` where there is nothing to add or cancel: a calendar without an event is invalid. */
  readonly ics: string | null;
  /** How many tasks were left out, and why. */
  readonly confidential: number;
  readonly undated: number;
}

/** `describe` says where a task is from. Those `before` that are gone are cancelled, under a `summary` that tells nothing of them. */
export function writeTasksIcs(
  tasks: readonly Task[],
  describe: (task: Task) => string,
  now: Instant,
  before: { readonly sent: readonly SentEvent[]; readonly summary: string } = { sent: [], summary: '' },
): TaskCalendar {
  const open = redactLines(
    tasks.map((task) => ({
      uid: task.id.length >= RANDOM_ID_LENGTH ? task.id : `${task.id}-${task.origin.of.meeting}`,
      ...{
        due: task.due,
        text: task.text,
        of: task.of,
        description: describe(task),
        confidential: task.confidential === true,
      },
    })),
    [],
  );
  // A duplicated meeting has the ids of its original, and a UID may occur once.
  const uids = new Map<string, number>();
  const events = open.flatMap(({ due, uid, text: summary, description }): TaskEvent[] => {
    const count = uids.get(uid) ?? 0;
    uids.set(uid, count + 1);
    return due === null
      ? []
      : [{ summary, description, due, uid: count === 0 ? `task-${uid}` : `task-${uid}-${count}` }];
  });
  const { cancelled, sent } = cancellations(
    before.sent,
    events.map(({ uid, due }) => ({ uid, date: due, repeats: false, meeting: '' })),
  );
  const lines = [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Quorum//Quorum//EN',
    ...events.flatMap((event) => eventLines(event, now)),
    ...cancelled.flatMap((event) => cancelledLines(event, before.summary, now)),
    'END:VCALENDAR',
  ];
  return {
    cancelled,
    sent: sent.map((each) => (cancelled.includes(each) ? { ...each, isCancelled: true } : each)),
    ics: events.length + cancelled.length === 0 ? null : lines.map(fold).join(''),
    confidential: tasks.length - open.length,
    undated: open.length - events.length,
  };
}

function eventLines({ uid, due, summary, description }: TaskEvent, now: Instant): readonly string[] {
  return [
    'BEGIN:VEVENT',
    `UID:${text(uid)}@quorum`,
    ...revisionLines(now),
    `DTSTART;VALUE=DATE:${compact(due)}`,
    `DTEND;VALUE=DATE:${compact(addDays(due, 1))}`,
    `SUMMARY:${text(summary)}`,
    `DESCRIPTION:${text(description)}`,
    // A deadline does not make the day busy.
    'TRANSP:TRANSPARENT',
    ...ALARMS.flatMap((trigger) => [
      'BEGIN:VALARM',
      'ACTION:DISPLAY',
      `TRIGGER:${trigger}`,
      `DESCRIPTION:${text(summary)}`,
      'END:VALARM',
    ]),
    'END:VEVENT',
  ];
}
