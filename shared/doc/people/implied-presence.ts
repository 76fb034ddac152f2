// Whoever works the timer or writes minutes is present. Their own device records that, once a sitting (attendance.ts, A4).

import type * as Y from 'yjs';
import { isDuring, meets, readAttendance } from '../../domain/attendance/attendance.ts';
import { ROLL_CALL } from '../../domain/attendance/attendance-ticks.ts';
import type { NewId } from '../../domain/ids.ts';
import type { Person } from '../../domain/meeting.ts';
import type { User } from '../../domain/people/known-people.ts';
import { findByName } from '../../domain/people/person-search.ts';
import { deriveRun } from '../../domain/run/run-state.ts';
import { LONG_GAP } from '../../domain/run/sittings.ts';
import type { Instant } from '../../domain/time.ts';
import { addEntity } from '../entity.ts';
import { isFull } from '../limits.ts';
import { findEntity } from '../locate.ts';
import { WRITER } from '../origins.ts';
import { countVotes } from '../read-floor.ts';
import { readMeeting } from '../read-meeting.ts';
import { keepSeeded } from '../removal.ts';
import { entityOf, rootOf } from '../schema.ts';
import { personOfUser } from './read-claims.ts';

/** Nobody has a claim in a meeting that was never shared, so there the name counts. */
export function listedUser(doc: Y.Doc, people: readonly Person[], { user, name }: User): Person | undefined {
  return (user && personOfUser(doc, people, user)) || (name && findByName(people, name)) || undefined;
}

/** Not undoable. Writes nothing outside a sitting, for somebody who is not listed, or where they were ticked or unticked in it. */
export function implyPresence(doc: Y.Doc, newId: NewId, user: User, at: Instant): void {
  const meeting = readMeeting(doc);
  const person = listedUser(doc, meeting.people, user);
  const { stays } = deriveRun(meeting.run);
  const { sittings, presences } = readAttendance(meeting, stays);
  const sitting = sittings.find(({ from, to }) => from <= at && at <= (to ?? at));
  // A timer that was left running for hours is no meeting.
  const isRecent = stays.some(({ start }) => start <= at && at - start <= LONG_GAP);
  if (!person || person.kind === 'named' || !sitting || !isRecent) return;
  const spans = rootOf(doc, 'attendance');
  // Removed spans are among these, so an untick lasts.
  const wasRecorded = [...spans.keys()].some((id) => {
    const span = entityOf(doc, 'attendance', id);
    return (
      span?.get('person') === person.id &&
      isDuring((span.get('seenAt') ?? span.get('from')) as Instant, sitting)
    );
  });
  if (wasRecorded || presences.get(person.id)?.some((one) => meets(one, sitting)) || isFull(spans)) return;
  // As with a tick: once the roll is taken, whoever it lacks has come late. A guest came for their item.
  const isTaken = [...presences.values()].flat().some((one) => meets(one, sitting));
  const isLate =
    person.guestOf.length > 0 || (isTaken && (at - sitting.from >= ROLL_CALL || countVotes(doc) > 0));
  const from = isLate ? at : sitting.from;
  doc.transact(() => {
    keepSeeded(findEntity(doc, 'people', person.id));
    addEntity(doc, 'attendance', newId(), { person: person.id, from, to: null, note: '', seenAt: at });
  }, WRITER);
}
