import type { Person } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Segmented } from '../../../ui/controls/segmented.tsx';
import { usePeople } from '../use-names.ts';
import styles from './attendance.module.css';
import { useConnected } from './use-connected.ts';
import type { Taking } from './use-taking.ts';

export type Since = 'start' | 'now';

/** Many at once: everybody, or whoever is connected, who is offered and never recorded silently. */
export function RollCall(props: {
  readonly taking: Taking;
  /** Not recorded yet, and to be here. */
  readonly expected: readonly Person[];
  /** Nobody is here so far. */
  readonly isFirst: boolean;
  /** "09:00" while the meeting runs: a tick may count from then. */
  readonly start: string | null;
  readonly since: Since;
  readonly onSince: (since: Since) => void;
}) {
  const { taking, expected } = props;
  const connected = useConnected();
  // Somebody who is alone may only be writing the meeting up.
  const isTogether = connected.people.size + connected.strangers.length > 1;
  const isUnexpected = (person: Person): boolean =>
    isTogether && person.guestOf.length === 0 && taking.presencesOf(person).length === 0;
  const waiting = usePeople().filter(
    (person) => connected.people.has(person.id) && (expected.includes(person) || isUnexpected(person)),
  );
  const count = waiting.length + connected.strangers.length;
  const isEveryone = count === expected.length && expected.every((person) => waiting.includes(person));
  return (
    <>
      {props.start !== null && (
        <Segmented
          label={t('people.arrivalTime')}
          size="sm"
          className={styles.since}
          value={props.since}
          onChange={props.onSince}
          options={[
            { id: 'start', label: t('people.hereSince', { time: props.start }) },
            { id: 'now', label: t('people.justArrived') },
          ]}
        />
      )}
      <div className={styles.acts}>
        {count > 0 && !isEveryone && (
          <Button size="sm" onPress={() => taking.allHere(waiting, connected.strangers)}>
            {count === 1
              ? t('people.markNamed', { name: waiting[0]?.name ?? connected.strangers[0] ?? '' })
              : t('people.markOnline', { count })}
          </Button>
        )}
        {expected.length > 1 && (
          <Button
            size="sm"
            onPress={() => {
              taking.allHere(expected, []);
              // The roll is taken: whoever is ticked from here on comes late.
              props.onSince('now');
            }}
          >
            {props.isFirst ? t('people.markEveryone') : t('people.markRest')}
          </Button>
        )}
      </div>
    </>
  );
}
