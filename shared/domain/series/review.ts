// The review of a meeting: the open tasks of its series, as a query. Nothing of them is copied into the meeting.

import type { ActionStatus } from '../../text/rich-text.ts';
import { computerZone, wallTime } from '../calendar/zones.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import { isClosed, type Task, tasksOf } from '../registers/tasks.ts';
import { timeOfId } from '../run/line-time.ts';
import type { Instant } from '../time.ts';
import { inOrder, type Series } from './series-registers.ts';

export interface ReviewedTask extends Task {
  /** As this meeting left it, once its review is final; until then, as it is. */
  readonly statusThen: ActionStatus;
}

export interface Review {
  /** The oldest first. */
  readonly tasks: readonly ReviewedTask[];
  /** Reviewed tasks that were deleted afterwards, or whose meetings are not in the series on this device. */
  readonly missing: number;
}

export function reviewOf(own: MeetingRegister, series: Series): Review {
  const { review = {}, isFinal, isReviewWritten } = own;
  const others = series.all.filter(({ meeting, kind }) => meeting !== own.meeting && kind !== 'series');
  const all = tasksOf([...others, own]);
  const seen = new Set<string>(own.actions.map(({ id }) => id));
  const tasks = all.flatMap((task): ReviewedTask[] => {
    const entry = Object.hasOwn(review, task.id) ? review[task.id] : undefined;
    const isDue = !isFinal && !isReviewWritten && !isClosed(task) && aroseBefore(task, own);
    if (!(entry || isDue) || seen.has(task.id)) return [];
    seen.add(task.id);
    return [{ ...task, statusThen: isFinal && entry ? entry.status : task.status }];
  });
  const here = new Set<string>(others.map(({ meeting }) => meeting));
  const missing = Object.entries(review).filter(
    ([id, { meeting }]) => !seen.has(id) && (isFinal || !here.has(meeting)),
  );
  return { tasks: tasks.sort((a, b) => inOrder(a.origin.of, b.origin.of)), missing: missing.length };
}

/** An action item of the series itself has the time in its id, unless a release up to 0.4 added it. */
function aroseBefore({ id, origin: { of } }: Task, own: MeetingRegister): boolean {
  if (of.kind !== 'tasks') return inOrder(of, own) < 0;
  const added = timeOfId(id) as Instant;
  if (!added || !own.lastDay) return true;
  const { end, timeZone } = own.hours?.at(-1) ?? {};
  const { date, minutes } = wallTime(added, timeZone ?? computerZone());
  if (date !== own.lastDay) return date < own.lastDay;
  return own.isTimed || minutes <= (end ?? -1);
}
