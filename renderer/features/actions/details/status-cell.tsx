import { toStatus } from '../../../../shared/domain/follow-up/route-change.ts';
import { statedIn } from '../../../../shared/domain/run/held-dates.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { ActionStatus } from '../../../../shared/text/rich-text.ts';
import { STATUSES } from '../../../../shared/text/rich-text-attrs.ts';
import { InPlaceSelect } from '../../../ui/editing/in-place.tsx';
import { type ActionEntry, isTaskList, meetingTitle } from '../model/action-entry.ts';
import { useRegister } from '../register-context.ts';
import styles from '../table/register-table.module.css';
import { dueWords } from './due-cell.tsx';

export function statusChoices(): readonly { readonly id: ActionStatus; readonly label: string }[] {
  return STATUSES.map((id) => ({ id, label: t(`common.status.${id}`) }));
}

/** `onChosen` is told what was chosen: some states ask for more. */
export function StatusCell(props: {
  readonly entry: ActionEntry;
  /** Replaces the name of the status. */
  readonly shown?: string | undefined;
  readonly onChosen?: (status: ActionStatus) => void;
}) {
  const { entry } = props;
  const { edit, readOnly, lineHref, today } = useRegister();
  if (entry.later) {
    const { of, line } = entry.later;
    if (isTaskList(of))
      return (
        <>
          {t(`common.status.${entry.status}`)}
          <span className={styles.aside}>{t('actions.carriedTo', { date: meetingTitle(of) })}</span>
        </>
      );
    return (
      <a href={lineHref(of.meeting, line.item, line.id)} title={meetingTitle(of)} className={styles.from}>
        {t(`common.status.${entry.status}`)}
        <span className={styles.aside}>
          {t('actions.carriedTo', {
            date: statedIn(of, line.day) ? dueWords(line.day, today) : meetingTitle(of),
          })}
        </span>
      </a>
    );
  }
  return (
    <>
      {readOnly ? (
        <span>{props.shown ?? t(`common.status.${entry.status}`)}</span>
      ) : (
        <InPlaceSelect
          label={t('actions.labelled', { label: t('actions.status'), text: entry.text })}
          items={statusChoices()}
          value={entry.status}
          shown={props.shown}
          onChange={(status) => {
            edit(
              [toStatus(entry, status)],
              t('actions.labelled', { label: t(`common.status.${status}`), text: entry.text }),
            );
            props.onChosen?.(status);
          }}
        />
      )}
      {entry.status === 'deferred' && entry.deferredTo && (
        <div className={styles.aside}>{t('actions.toMeeting', { meeting: entry.deferredTo })}</div>
      )}
    </>
  );
}
