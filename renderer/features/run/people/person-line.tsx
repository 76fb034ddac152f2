import { shownName } from '../../../../shared/i18n/display-names.ts';
import { Avatar } from '../../../ui/display/avatar.tsx';
import styles from '../clock/clock.module.css';

/** One person in the column beside the minutes: who, and in one line what about them. */
export function PersonLine(props: {
  readonly name: string;
  readonly note: string;
  readonly avatar?: React.ReactNode;
  readonly action?: React.ReactNode;
}) {
  return (
    <li className={styles.person}>
      {props.avatar ?? <Avatar name={props.name} />}
      <span>
        <span className={styles.name}>{shownName(props.name)}</span>
        {props.note && <span className={styles.note}>{props.note}</span>}
      </span>
      {props.action}
    </li>
  );
}
