// Who took part in a closed session. Its minutes are a record, so a later change of readers does not change that.

import type * as Y from 'yjs';
import { listedUser } from '../../../shared/doc/people/implied-presence.ts';
import { addDays, instantOf } from '../../../shared/domain/calendar/zones.ts';
import {
  belongs,
  type Seat,
  type Session,
  seatsAt,
  seatsDuring,
} from '../../../shared/domain/closed/entries.ts';
import type { Outside } from '../../../shared/domain/closed/outside.ts';
import type { ItemId, PersonId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { findPerson } from '../../../shared/domain/people/aliases.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import type { Instant, TimeZone } from '../../../shared/domain/time.ts';
import type { ClosedSession } from './closed-types.ts';

/** A session that was not timed counts as held at the end of its day. */
export function participantsOf(
  doc: Y.Doc,
  { meta, days, people, run }: Meeting,
  session: Session,
  covered: readonly ItemId[],
  ownZone: TimeZone,
): Pick<ClosedSession<unknown>, 'participants' | 'outside'> {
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
    outside: meta.voting ? stretchesOf([from, ...changes.sort((a, b) => a - b)], outsideAt) : [],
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
