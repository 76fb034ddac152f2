// Who took part in a closed session. Its minutes are a record, so a later change of readers does not change that.

import type * as Y from 'yjs';
import { compare } from '../../base/sorted.ts';
import { addDays, computerZone, instantOf } from '../../domain/calendar/zones.ts';
import {
  belongs,
  closedIn,
  type Seat,
  type Session,
  seatsAt,
  seatsDuring,
  sessionsIn,
} from '../../domain/closed/entries.ts';
import { leftRoomFor, type Outside } from '../../domain/closed/outside.ts';
import type { ItemId, MeetingId, PersonId } from '../../domain/ids.ts';
import type { Meeting } from '../../domain/meeting.ts';
import { findPerson } from '../../domain/people/aliases.ts';
import { findItem } from '../../domain/plan/find-item.ts';
import { deriveRun } from '../../domain/run/run-state.ts';
import type { FromSeries } from '../../domain/series/from-series.ts';
import type { Instant, TimeZone } from '../../domain/time.ts';
import { listedUser } from '../people/implied-presence.ts';
import { readSigned } from './closed-items.ts';

export interface Participants {
  /** The people who were ticked while it was held, whoever reads it today. */
  readonly participants: readonly PersonId[];
  /** Who was out of the room while it was held. */
  readonly sentOut: readonly Outside[];
  /** The same for votes and the session's own minutes, which count those people only under voting rules. */
  readonly outside: readonly Outside[];
}

export function participantsOf(...of: Parameters<typeof attendanceOf>): Participants {
  const [found, { meta }] = [attendanceOf(...of), of[1]];
  return { ...found, outside: meta.voting ? found.sentOut : [] };
}

/** For the open minutes. The entries' signatures are not checked, since any editor can write the attendance anyway. */
export function readLeftRoom(id: MeetingId, doc: Y.Doc, meeting: Meeting): Pick<FromSeries, 'leftRoom'> {
  const all = closedIn(sessionsIn(readSigned(doc).toSorted()), id);
  if (all.length === 0) return {};
  // Of two sessions of one item, every device takes the same.
  const leftRoom = [...new Map(all.map((session) => [session.item, session]))].flatMap(([item, session]) => {
    const slots = findItem(meeting.days, item)?.item.slots.map((slot) => slot.id) ?? [];
    const { sentOut } = attendanceOf(doc, meeting, session, [item, ...slots], computerZone());
    return sentOut.length > 0 ? leftRoomFor(meeting, item, sentOut) : [];
  });
  return { leftRoom: leftRoom.toSorted((a, b) => (a.from ?? 0) - (b.from ?? 0) || compare(a.item, b.item)) };
}

/** A session that was not timed counts as held at the end of its day. */
function attendanceOf(
  doc: Y.Doc,
  { meta, days, people, run }: Meeting,
  session: Session,
  covered: readonly ItemId[],
  ownZone: TimeZone,
): Omit<Participants, 'outside'> {
  const stays = deriveRun(run).stays.filter(({ item }) => covered.includes(item));
  const date = findItem(days, session.item)?.day.date;
  const dayEnd = date ? instantOf(addDays(date, 1), 0, meta.timeZone ?? ownZone) : Infinity;
  const [first, last] = [stays[0], stays.at(-1)];
  const [from, to] = [first?.start ?? dayEnd, last ? (last.end ?? Infinity) : dayEnd];
  const peopleOf = (seats: readonly Seat[]): readonly PersonId[] =>
    seats.flatMap(
      (seat) =>
        (seat.role ? listedUser(doc, people, seat) : findPerson(people, seat.id as PersonId))?.id ?? [],
    );
  const outsideAt = (time: number): readonly PersonId[] => {
    // Nobody left for an item while it was still open. A standing item was closed before its meeting began.
    if (first && !session.parent && time < session.at) return [];
    const seats = seatsAt(session, time);
    const inside = peopleOf(seats.filter(belongs));
    return peopleOf(seats.filter(({ hasLeft }) => hasLeft)).filter((person) => !inside.includes(person));
  };
  const changes = session.entries.map(({ signedAt }) => signedAt).filter((at) => from < at && at <= to);
  return {
    participants: peopleOf(seatsDuring(session, from, to)),
    sentOut: stretchesOf([from, ...changes.sort((a, b) => a - b)], outsideAt),
  };
}

/** The first of `moments` stands for all time before it, and the last for all time after it. */
function stretchesOf(
  moments: readonly number[],
  outsideAt: (time: number) => readonly PersonId[],
): readonly Outside[] {
  return moments.flatMap((at, index) => {
    const stretch = {
      from: (index === 0 ? 0 : at) as Instant,
      to: (moments[index + 1] ?? null) as Instant | null,
    };
    return [...new Set(outsideAt(at))].map((person) => ({ person, ...stretch }));
  });
}
