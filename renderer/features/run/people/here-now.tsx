// Who is connected now, where they are and what they do there, with a way to follow them.

import { useStore } from 'zustand';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useFollow } from '../../../session/meeting/people/follow.ts';
import { doingWords, doubtWords, itemOf } from '../../../session/meeting/people/people-words.ts';
import { seatPeople } from '../../../session/meeting/people/seat-people.ts';
import { markOf, useSeconds } from '../../../session/meeting/people/use-people.ts';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import type { PersonHere } from '../../../session/sync-types.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Avatar } from '../../../ui/display/avatar.tsx';
import styles from '../clock/clock.module.css';
import { useRun } from '../run-context.tsx';
import { type Expected, partOf } from './expected-people.ts';
import { PersonLine } from './person-line.tsx';
import { useTitles } from './use-titles.ts';

/** More are counted here, and listed in the top bar. */
const LISTED = 9;

export function HereNow(props: {
  readonly people: readonly PersonHere[];
  readonly expected: readonly Expected[];
}) {
  const { people, expected } = props;
  const { shown } = useRun();
  const times = useTimeFormat();
  const titleOf = useTitles();
  const follow = useFollow();
  const { user, keeps } = useStore(follow.state);
  const now = useSeconds(people.some(({ liveness }) => liveness === 'doubtful'));
  const here = shown?.item.id ?? null;
  const { shown: listed, rest } = seatPeople(people, LISTED);
  return (
    <section aria-label={t('people.hereNow')} className={styles.section}>
      <div className={styles.sectionHead}>
        <h3>{t('people.hereNow')}</h3>
        <span>{people.length}</span>
      </div>
      <ul>
        {listed.map((person) => {
          const followed = keeps && user === person.user;
          const elsewhere = person.view !== 'run' || itemOf(person) !== here;
          const doing = doubtWords(person, now, times) ?? doingWords(person, here, titleOf);
          return (
            <PersonLine
              key={person.user}
              name={person.name}
              note={[doing, partOf(person.name, expected)].filter(Boolean).join(', ')}
              avatar={
                <Avatar
                  name={person.name}
                  mark={markOf(people, person.user)}
                  faded={person.liveness !== 'live'}
                  writes={person.typing}
                />
              }
              action={
                (followed || (elsewhere && person.liveness === 'live' && person.view !== '')) && (
                  <Button
                    size="sm"
                    variant="quiet"
                    aria-label={t(followed ? 'people.unfollowNamed' : 'people.followNamed', {
                      name: shownName(person.name),
                    })}
                    preventFocusOnPress
                    onPress={() => (followed ? follow.stop() : follow.follow(person.user))}
                  >
                    {followed ? t('people.unfollow') : t('people.follow')}
                  </Button>
                )
              }
            />
          );
        })}
      </ul>
      {rest.length > 0 && <p className={styles.rest}>{t('people.andOthers', { count: rest.length })}</p>}
    </section>
  );
}
