import type { PeerMark } from '../../../../shared/domain/people/peer-colour.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import type { PersonHere } from '../../../session/sync-types.ts';
import { cx } from '../../../ui/cx.ts';
import { Avatar } from '../../../ui/display/avatar.tsx';
import styles from './person-row.module.css';
import { personWords } from './sync-words.ts';

export type PersonRowProps = { readonly name: string } & (
  | {
      readonly person: PersonHere;
      readonly now: Instant;
      readonly mark: PeerMark;
      /** This computer hears nobody. */
      readonly isCutOff: boolean;
    }
  | { readonly words: string }
);

/** One person: who, how they are connected, how long a message takes to them and back. */
export function PersonRow(props: PersonRowProps) {
  const times = useTimeFormat();
  const person = 'person' in props ? props.person : null;
  const isHere = person === null || person.liveness === 'live';
  return (
    <li className={cx(styles.row, !isHere && styles.doubtful)}>
      <Avatar name={props.name} {...('mark' in props && { mark: props.mark })} faded={!isHere} />
      <span className={styles.who}>
        <span className={styles.name}>{shownName(props.name)}</span>
        <span className={styles.how}>
          {'person' in props ? personWords(props.person, props.now, times, props.isCutOff) : props.words}
        </span>
      </span>
      {person && isHere && person.rttMs !== null && (
        <span className={styles.rtt} title={t('share.person.latency')}>
          {t('share.person.milliseconds', { count: Math.max(1, Math.round(person.rttMs)) })}
        </span>
      )}
    </li>
  );
}
