// The review of a standing closed item. Its sessions form a series of their own, which no list knows, and which the open
// meetings' code reviews. The rule: a session takes something only from the sessions that all its own readers may read.

import { exportedTask } from '../follow-up/exported.ts';
import type { MeetingId } from '../ids.ts';
import type { MeetingRecord } from '../meeting.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import { withApprovals } from '../series/approvals.ts';
import { reviewOf } from '../series/review.ts';
import { EMPTY_PLAN } from '../series/series-plan.ts';
import { inOrder, type Registers } from '../series/series-registers.ts';
import { earlierSessions } from './earlier-sessions.ts';
import { belongs, type Seat, type Session } from './entries.ts';
import { isSeatOf } from './seat-of.ts';

export interface ClosedReview {
  /** The session's record, with the earlier action items and the closed minutes that its meeting approved. */
  readonly record: MeetingRecord;
  /** The sessions in which those action items arose. */
  readonly origins: readonly MeetingRegister[];
  /** How many earlier sessions of the item are passed over, since a reader may not read them. */
  readonly passedOver: number;
}

/** `own` is the register of `record`, and `sessions` are those of every meeting on this device. */
export function closedReview(
  record: MeetingRecord,
  own: MeetingRegister,
  all: Registers,
  sessions: readonly Session[],
): ClosedReview {
  const aroundOf = ({ closedIn }: MeetingRegister) =>
    all.registers.find(({ meeting }) => meeting === closedIn);
  const sessionOf = ({ meeting }: MeetingRegister) => sessions.find(({ session }) => session === meeting);
  const [around, session] = [aroundOf(own), sessionOf(own)];
  if (!around || !session) return { record, origins: [], passedOver: 0 };
  const { item } = session;
  const earlier = earlierSessions(all, around, around.seriesId).filter((of) => {
    const other = sessionOf(of);
    return other?.item === item && !other.isReopened;
  });
  // Somebody who was selected before they joined has a seat under their person's id there.
  const mayRead = (reader: Seat, of: MeetingRegister): boolean =>
    (sessionOf(of)?.seats ?? []).some(
      (seat) => belongs(seat) && (seat.id === reader.id || (!seat.role && isSeatOf(reader, seat.id, own))),
    );
  const readable = earlier.filter((of) => session.seats.filter(belongs).every((seat) => mayRead(seat, of)));
  const id = `${own.meeting}-series` as MeetingId;
  // A session records nothing of its review, so the time of an update decides which one prints it.
  const asMeeting = (of: MeetingRegister): MeetingRegister => {
    const { meeting, actions, updates = [], people, claims = {}, approvals = [] } = of;
    const { review: _, seenUpdates: __, isReviewWritten: ___, ...held } = aroundOf(of) ?? around;
    return {
      ...{ ...held, meeting, actions, updates, people, claims, seriesId: id, reviewItem: item },
      ...{ isHeld: Boolean(held.isHeld || held.isFinal), isFinal: false, isTimed: true },
      approvals: approvals.flatMap((each) =>
        each.meeting === around.meeting ? { ...each, meeting: own.meeting } : [],
      ),
    };
  };
  const self = asMeeting(own);
  const series = { id, document: null, plan: EMPTY_PLAN, all: readable.map(asMeeting).sort(inOrder) };
  const { tasks } = reviewOf(self, series);
  return {
    record: {
      ...withApprovals(record, self, series),
      ...(tasks.length > 0 && {
        review: { item, tasks: tasks.map((task) => exportedTask(task, self)), missing: 0 },
      }),
    },
    origins: readable.filter(({ meeting }) => tasks.some(({ of }) => of.meeting === meeting)),
    passedOver: earlier.length - readable.length,
  };
}
