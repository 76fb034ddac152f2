// How many of the people are in the room, and who is not. Opens the list in which attendance is taken.

import type { Person } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useLocked, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { nameList } from '../../../session/meeting/people/people-words.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Kbd } from '../../../ui/keyboard/kbd.tsx';
import { KEYS } from '../../../ui/keyboard/shortcuts.ts';
import clock from '../clock/clock.module.css';
import { useRun } from '../run-context.tsx';
import { usePeople } from '../use-names.ts';
import styles from './attendance.module.css';
import { awayPeople } from './away-people.ts';
import { useRoom } from './room-context.tsx';
import { isHere, presencesIn } from './sitting.ts';
import { useConnected } from './use-connected.ts';
import { useOutside } from './use-outside.ts';
import { useTaking } from './use-taking.ts';

export function InTheRoom() {
  const { times, zone } = useRun();
  const { attendance, sitting } = useRoom();
  const people = usePeople();
  const presencesOf = ({ id }: Person) => presencesIn(attendance, id, sitting);
  const outside = useOutside() ?? [];
  const here = people.filter((person) => isHere(presencesOf(person), sitting));
  const waiting = here.filter(({ id }) => outside.some(({ person, to }) => person === id && to === null));
  const { absent, unrecorded } = awayPeople(useOpenMeeting().meeting.getState(), attendance, sitting, zone);
  const why = (person: Person) => {
    const left = presencesOf(person).at(-1)?.to;
    if (left) return t('people.nameLeft', { name: person.name, time: times.time(left) });
    return person.apology === null ? person.name : t('people.nameExcused', { name: person.name });
  };
  return (
    <section aria-label={t('people.inRoom')} className={clock.section}>
      <div className={clock.sectionHead}>
        <h3>{sitting.state === 'over' ? t('people.present') : t('people.inRoom')}</h3>
        <span>
          {t('common.partOf', {
            part: here.length - waiting.length,
            total: here.length + absent.length + unrecorded.length,
          })}
        </span>
      </div>
      {waiting.length > 0 && (
        <p className={styles.summary}>
          {t('closed.outside', { names: nameList(waiting.map(({ name }) => name)) })}
        </p>
      )}
      {absent.length > 0 && (
        <p className={styles.summary}>{t('people.absentNames', { names: nameList(absent.map(why)) })}</p>
      )}
      {unrecorded.length > 0 && (
        <p className={styles.summary}>{t('run.notTicked', { names: nameList(unrecorded.map(why)) })}</p>
      )}
      <NewlyConnected />
      <TakeButton label={t('people.attendance')} />
    </section>
  );
}

export function TakeButton({ label }: { readonly label: string }) {
  const { take, button } = useRoom();
  if (useLocked()) return null;
  return (
    <div className={styles.acts}>
      <Button ref={button} size="sm" onPress={() => take(null)}>
        {label} <Kbd keys={KEYS.attendance} />
      </Button>
    </div>
  );
}

/** Somebody came in by their computer after the roll was taken: offered, not recorded. */
function NewlyConnected() {
  const { attendance, sitting } = useRoom();
  const people = usePeople();
  const connected = useConnected();
  const taking = useTaking(sitting, null);
  const readOnly = useLocked();
  const waiting = people.filter(
    ({ id }) => connected.people.has(id) && presencesIn(attendance, id, sitting).length === 0,
  );
  const names = [...waiting.map(({ name }) => name), ...connected.strangers];
  if (readOnly || sitting.state === 'over' || names.length === 0) return null;
  return (
    <div className={styles.acts}>
      <span className={styles.summary}>
        {t('people.online', { names: nameList(names), count: names.length })}
      </span>
      <Button size="sm" onPress={() => taking.allHere(waiting, connected.strangers)}>
        {t('people.markPresent')}
      </Button>
    </div>
  );
}
