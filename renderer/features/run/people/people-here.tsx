// The people in the column beside the minutes: who is connected and what they do, who is in the room, who is expected.
// While attendance is taken, its list stands here instead.

import { type ReactNode, useMemo } from 'react';
import { listedName } from '../../../../shared/doc/people/read-claims.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useIsOffline, useOpenMeeting, usePeopleHere } from '../../../session/meeting/meeting-context.tsx';
import { useIsUnrecorded } from '../../../session/meeting/people/use-is-unrecorded.ts';
import { isPresent } from '../../../session/meeting/people/use-people.ts';
import { useServices } from '../../../session/services.tsx';
import styles from '../clock/clock.module.css';
import { useRun } from '../run-context.tsx';
import { usePeople } from '../use-names.ts';
import type { Expected } from './expected-people.ts';
import { expectedFor, notHere } from './expected-people.ts';
import { HereNow } from './here-now.tsx';
import { InTheRoom, TakeButton } from './in-the-room.tsx';
import { LastSeen, useLastPlaces } from './last-seen.tsx';
import { PersonLine } from './person-line.tsx';
import { QuorumStatus } from './quorum-status.tsx';
import { useRoom } from './room-context.tsx';
import { presencesIn } from './sitting.ts';
import { TakeAttendance } from './take-attendance.tsx';
import { useRemoved } from './use-removed.ts';

export function PeopleHere(): ReactNode {
  return (
    <>
      <QuorumStatus />
      <People />
    </>
  );
}

function People() {
  const { live, shown } = useRun();
  const { attendance, sitting, taking } = useRoom();
  const people = usePeople();
  const others = usePeopleHere();
  const isOffline = useIsOffline();
  const { me } = useServices();
  const { doc } = useOpenMeeting();
  const at = live ?? shown;
  const expected = useMemo(() => (at ? expectedFor(at.item, at.block.moderators, people) : []), [at, people]);
  const removed = useRemoved(people);
  const places = useLastPlaces();
  const isUnrecorded = useIsUnrecorded();
  if (taking) return <TakeAttendance key={`${taking.state} ${taking.to}`} sitting={taking} />;

  // Cut off from all, this computer knows of nobody whether they are still there.
  const listed = isOffline ? others : others.filter(isPresent);
  // With others here it may be held after all, and nobody stands in two lists.
  const showsAttendees = isUnrecorded && listed.length === 0;
  const names = listed.map((person) => listedName(doc, people, person));
  // Who is in a room with others is here as well, though not in a list of the others.
  const missing = notHere(
    expected.filter(({ person }) => !removed.includes(person)),
    names.length > 0 ? [...names, listedName(doc, people, me)] : [],
  );
  const isTaken = people.some(({ id }) => presencesIn(attendance, id, sitting).length > 0);
  return (
    <>
      {listed.length > 0 &&
        (isOffline ? (
          <LastSeen people={listed} places={places} expected={expected} />
        ) : (
          <HereNow people={listed} expected={expected} />
        ))}
      {isTaken ? (
        <InTheRoom />
      ) : (
        <ExpectedPeople
          title={t(showsAttendees ? 'people.attendees' : 'people.expected')}
          expected={showsAttendees ? expected.filter(({ person }) => person.kind !== 'named') : missing}
          shortly={listed.length > 0}
        >
          <TakeButton label={t('people.takeAttendance')} />
        </ExpectedPeople>
      )}
    </>
  );
}

/** More are counted, not listed. */
const LISTED = 5;

function ExpectedPeople(props: {
  readonly expected: readonly Expected[];
  readonly title: string;
  readonly shortly: boolean;
  readonly children: ReactNode;
}) {
  const { expected } = props;
  const most = props.shortly ? 3 : LISTED;
  const rest = expected.length - most;
  return (
    <section aria-label={props.title} className={styles.section}>
      <div className={styles.sectionHead}>
        <h3>
          {expected.length === 0 ? t('common.people') : props.shortly ? t('people.notHereYet') : props.title}
        </h3>
        {expected.length > 0 && <span>{expected.length}</span>}
      </div>
      <ul>
        {expected.slice(0, rest > 1 ? most : expected.length).map(({ person, part }) => (
          <PersonLine key={person.id} name={person.name} note={part} />
        ))}
      </ul>
      {rest > 1 && <p className={styles.rest}>{t('people.andOthers', { count: rest })}</p>}
      {props.children}
    </section>
  );
}
