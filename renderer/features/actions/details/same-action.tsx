// The other lines of a task that an older release copied, or that was moved to a task list.

import { useId } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { type ActionEntry, isTaskList, meetingTitle } from '../model/action-entry.ts';
import { useRegister } from '../register-context.ts';
import styles from './action-details.module.css';

export function SameAction({ entry }: { readonly entry: ActionEntry }) {
  const { lineHref } = useRegister();
  const title = useId();
  const listed = useListedDays();
  const others = (useRegisters()?.registers ?? []).flatMap((of) =>
    of.meeting === entry.of.meeting
      ? []
      : of.actions.filter(({ id }) => id === entry.id).map((line) => ({ of, line })),
  );
  // A duplicated meeting has the same ids, for tasks of its own.
  const isCopied = [entry, ...others.map(({ line }) => line)].some(({ carriedFrom }) => carriedFrom !== null);
  if (others.length === 0 || !isCopied) return null;
  return (
    <section aria-labelledby={title} className={styles.part}>
      <h3 id={title}>{t('actions.inOtherMeetings')}</h3>
      <ul className={styles.notes}>
        {others
          .toSorted((a, b) => a.line.day.localeCompare(b.line.day))
          .map(({ of, line }) => (
            <li key={of.meeting}>
              {isTaskList(of) ? (
                meetingTitle(of)
              ) : (
                <>
                  <a href={lineHref(of.meeting, line.item, line.id)}>{meetingTitle(of)}</a>{' '}
                  <span className={styles.when}>{listed(of.meeting, line.day).date('long')}</span>
                </>
              )}
            </li>
          ))}
      </ul>
    </section>
  );
}
