import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../../shared/i18n/translate.ts';
import {
  useIsOffline,
  useOpenMeeting,
  usePeopleHere,
  useSyncStatus,
} from '../../../session/meeting/meeting-context.tsx';
import { type WhereAbouts, wasWords } from '../../../session/meeting/people/people-words.ts';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import type { PersonHere } from '../../../session/sync-types.ts';
import { Avatar } from '../../../ui/display/avatar.tsx';
import styles from '../clock/clock.module.css';
import { useRun } from '../run-context.tsx';
import { type Expected, partOf } from './expected-people.ts';
import { PersonLine } from './person-line.tsx';
import { useTitles } from './use-titles.ts';

/** While this computer is cut off: what was heard last, and no more than that. */
export function LastSeen(props: {
  readonly people: readonly PersonHere[];
  readonly places: ReadonlyMap<string, WhereAbouts>;
  readonly expected: readonly Expected[];
}) {
  const { people, places, expected } = props;
  const { shown, state } = useRun();
  const times = useTimeFormat();
  const { since } = useSyncStatus();
  const hasEnded = useStore(useOpenMeeting().sync.room, ({ room }) => room?.ended !== undefined);
  const titleOf = useTitles();
  return (
    <section aria-label={t('people.lastSeen')} className={styles.section}>
      <div className={styles.sectionHead}>
        <h3>{t('people.lastSeen')}</h3>
        {since !== null && <span>{times.time(since)}</span>}
      </div>
      <ul>
        {people.map(({ user, name, lastSeen }) => {
          const place = places.get(user);
          const was = place
            ? wasWords(place, shown?.item.id ?? null, titleOf)
            : t('people.lastSeenAt', { time: times.time(lastSeen) });
          return (
            <PersonLine
              key={user}
              name={name}
              note={[partOf(name, expected), was].filter(Boolean).join(', ')}
              avatar={<Avatar name={name} faded />}
            />
          );
        })}
      </ul>
      {state.item !== null && !hasEnded && <p className={styles.rest}>{t('people.offlineHint')}</p>}
    </section>
  );
}

/** Where everybody who was here since the last connection was when they were last heard. */
export function useLastPlaces(): ReadonlyMap<string, WhereAbouts> {
  const people = usePeopleHere();
  const isOffline = useIsOffline();
  const [places] = useState(() => new Map<string, WhereAbouts>());
  useEffect(() => {
    for (const person of people) {
      if (person.liveness === 'live') places.set(person.user, person);
      else if (person.liveness === 'away' && !isOffline) places.delete(person.user);
    }
  }, [people, places, isOffline]);
  return places;
}
