import { useStore } from 'zustand';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { callsOf } from '../../../session/meeting/run/calls.ts';
import styles from '../clock/clock.module.css';
import { useRun } from '../run-context.tsx';
import { usePeople } from '../use-names.ts';
import { speakersOf } from './expected-people.ts';
import { PersonLine } from './person-line.tsx';
import { useRoom } from './room-context.tsx';
import { isHere, presencesIn } from './sitting.ts';
import { useConnected } from './use-connected.ts';

/** Presenters and guests of the next item, and what Quorum told those of them who have it open. */
export function NextToSpeak() {
  const { live, next, folded, times } = useRun();
  const people = usePeople();
  const connected = useConnected();
  const { attendance, sitting } = useRoom();
  const told = useStore(callsOf(useOpenMeeting()), ({ calls }) =>
    next ? calls.get(next.item.id) : undefined,
  );
  if (!live || !next || folded.has(next.item.id)) return null;
  const { item } = next;
  const speakers = speakersOf(item, people);
  if (speakers.length === 0) return null;
  const noteOf = ({ id, kind }: Person): string => {
    const part = kind === 'guest' ? t('people.role.guest') : item.title;
    if (!told) return part;
    if (!connected.people.has(id))
      return isHere(presencesIn(attendance, id, sitting), sitting) ? part : t('people.notJoined');
    return t('people.notified', { delayed: told.isPutOff, time: times.time(told.start) });
  };
  return (
    <section aria-label={t('people.nextToSpeak')} className={styles.section}>
      <div className={styles.sectionHead}>
        <h3>{t('people.nextToSpeak')}</h3>
      </div>
      <ul>
        {speakers.map((person) => (
          <PersonLine key={person.id} name={person.name} note={noteOf(person)} />
        ))}
      </ul>
    </section>
  );
}
