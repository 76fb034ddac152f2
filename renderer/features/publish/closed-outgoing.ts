// A closed session on its way out of the app, or into a version: its words, with what it takes from the meeting around it
// and from its earlier sessions.

import { useEffect, useMemo, useState } from 'react';
import { participantsOf } from '../../../shared/doc/closed/participants.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { closedReview } from '../../../shared/domain/closed/closed-review.ts';
import { type Session, type Signed, sessionsIn } from '../../../shared/domain/closed/entries.ts';
import { asAnswers } from '../../../shared/domain/doubts/answers.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Meeting, MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import type { Registers } from '../../../shared/domain/series/series-registers.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { closedMinutes } from '../../../shared/publish/closed-minutes.ts';
import { useRegisters } from '../../session/library/use-registers.ts';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { useServices } from '../../session/services.tsx';
import type { Outgoing } from './outgoing.ts';
import { passingAnswersOf, withPassingAnswers } from './passing-answers.ts';

/** What this device has of all meetings and their closed sessions. */
export interface Known {
  readonly all: Registers;
  readonly sessions: readonly Session[];
  readonly ownZone: TimeZone;
}

/** A meeting's entries also have the ancestors of its sessions, as they were then. */
export function sessionsByMeeting(entries: ReadonlyMap<string, readonly Signed[]>): readonly Session[] {
  return [...entries].flatMap(([id, accepted]) => sessionsIn(accepted).filter(({ open }) => open === id));
}

/** `null` until it is read. */
export function useKnown(): Known | null {
  const { library, ownZone } = useServices();
  const all = useRegisters();
  const [sessions, setSessions] = useState<readonly Session[] | null>(null);
  useEffect(
    () => library.settings.watchAll('closed.entries.', (entries) => setSessions(sessionsByMeeting(entries))),
    [library],
  );
  return useMemo(() => (all && sessions ? { all, sessions, ownZone } : null), [all, sessions, ownZone]);
}

export function closedOutgoing(
  { all, sessions, ownZone }: Known,
  around: { readonly doc: OpenMeeting['doc']; readonly meeting: Meeting },
  { id, doc }: { readonly id: MeetingId; readonly doc: OpenMeeting['doc'] },
  words: MeetingRecord,
): Outgoing & { readonly passedOver: number } {
  const session = sessions.find((each) => each.session === id);
  const covered = agendaItems(words.days).map((item) => item.id);
  const { participants = [], outside = [] } = session
    ? participantsOf(around.doc, around.meeting, session, covered, ownZone)
    : {};
  const stored = closedMinutes(words, { ...around.meeting, outside }, participants);
  const own = readRegister(id, doc, words);
  const { record, origins, passedOver } = closedReview(stored, own, all, sessions);
  const answers = [own, ...origins].flatMap((register) => register.answers ?? []);
  const answered = withPassingAnswers({ ...record, ...asAnswers(answers) }, passingAnswersOf(doc).getState());
  return { record: answered, stored, series: null, numbered: [own, ...origins], passedOver };
}
