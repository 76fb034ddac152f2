import type { ActionStatus } from '../../../shared/text/rich-text.ts';
import { STATUS_WORDS } from '../../editor/nodes/action-words.ts';
import { InPlaceSelect } from '../../ui/in-place.tsx';
import { type ActionEntry, meetingTitle } from './action-entry.ts';
import { toStatus } from './change-action.ts';
import { dueWords } from './due-cell.tsx';
import { useRegister } from './register-context.ts';
import styles from './register-table.module.css';

export const STATUSES = (Object.keys(STATUS_WORDS) as ActionStatus[]).map((id) => ({
  id,
  label: STATUS_WORDS[id],
}));

/** `onChosen` is told what was chosen: some states ask for more. */
export function StatusCell(props: {
  readonly entry: ActionEntry;
  readonly onChosen?: (status: ActionStatus) => void;
}) {
  const { entry } = props;
  const { edit, readOnly, lineHref, today } = useRegister();
  if (entry.later) {
    const { of, line } = entry.later;
    return (
      <a href={lineHref(of.meeting, line.item, line.id)} title={meetingTitle(of)} className={styles.from}>
        {STATUS_WORDS[line.status]}
        <span className={styles.aside}>carried to {dueWords(line.day, today)}</span>
      </a>
    );
  }
  return (
    <>
      {readOnly ? (
        STATUS_WORDS[entry.status]
      ) : (
        <InPlaceSelect
          label={`State of: ${entry.text}`}
          items={STATUSES}
          value={entry.status}
          onChange={(status) => {
            edit([toStatus(entry, status)], `${STATUS_WORDS[status]}: ${entry.text}`);
            props.onChosen?.(status);
          }}
        />
      )}
      {entry.status === 'deferred' && entry.deferredTo && (
        <div className={styles.aside}>to {entry.deferredTo}</div>
      )}
    </>
  );
}
