// Which earlier minutes a meeting approves. An approval is stored once, with the version that it is about.

import type { MeetingRecord } from '../meeting.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import { reviewedIn, thaw } from '../versions/frozen.ts';
import type { ApprovedMinutes } from './from-series.ts';
import { inOrder, type Series } from './series-registers.ts';

/** How far back minutes that were published and never approved are offered. */
const MOST_DEFERRED = 3;

export function approvedIn({ meeting }: MeetingRegister, { all }: Series): readonly ApprovedMinutes[] {
  return all.flatMap(({ firstDay: day, approvals }) => {
    const approval = approvals?.findLast((each) => each.meeting === meeting);
    return approval && day ? { day, version: approval.version } : [];
  });
}

/** The last meeting that was held, published ones before it whose approval was put off, and those approved here. */
export function minutesToApprove(own: MeetingRegister, { all }: Series): readonly MeetingRegister[] {
  const earlier = all.filter(
    (each) =>
      !each.kind &&
      (each.isHeld || each.isPublished) &&
      each.meeting !== own.meeting &&
      inOrder(each, own) < 0,
  );
  const isHere = ({ approvals = [] }: MeetingRegister): boolean =>
    approvals.some(({ meeting }) => meeting === own.meeting);
  const settled = earlier.findLastIndex((each) => each.approvals?.length && !isHere(each));
  const from = Math.max(settled + 1, earlier.length - MOST_DEFERRED);
  return earlier.filter(
    (each, i) => isHere(each) || i === earlier.length - 1 || (i >= from && each.isPublished),
  );
}

/** The tasks that a version of `record` reviews and that are confidential today, or whose item is, deleted or not. */
export function withheldTasks({ publications }: MeetingRecord, { all }: Series): readonly string[] {
  const reviewed = publications.flatMap((each) => thaw(each) ?? []).flatMap(reviewedIn);
  const secret = reviewed.filter(({ id, meeting, item }) => {
    const origin = all.find((each) => each.meeting === meeting);
    return (
      origin?.actions.some((task) => task.id === id && task.confidential) ||
      origin?.topics?.some(({ entity, confidential }) => entity === item && confidential)
    );
  });
  return [...new Set(secret.map(({ id }) => id))];
}
