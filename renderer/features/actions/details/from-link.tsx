import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { type ActionEntry, isTaskList, itemWords, meetingTitle } from '../model/action-entry.ts';
import { useRegister } from '../register-context.ts';
import styles from '../table/register-table.module.css';

/**
 * Where a line was written, and the way there: its item, in the task report with its meeting and the day, since the meetings
 * of a series often have one title.
 */
export function FromLink(props: {
  readonly entry: Pick<ActionEntry, 'of' | 'item' | 'itemNumber' | 'itemTitle' | 'day'> & {
    readonly id: string;
  };
}) {
  const { of, item, id, day } = props.entry;
  const { isReport, lineHref } = useRegister();
  const listed = useListedDays();
  if (isTaskList(of)) return <span className={styles.from}>{meetingTitle(of)}</span>;
  const words = itemWords(props.entry);
  return (
    <a href={lineHref(of.meeting, item, id)} className={styles.from}>
      {isReport ? meetingTitle(of) : words}
      {isReport && (
        <span className={styles.aside}>
          {listed(of.meeting, day).date('medium')}, {words}
        </span>
      )}
    </a>
  );
}
