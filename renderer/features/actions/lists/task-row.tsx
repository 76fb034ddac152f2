import { Lock, MessageSquareText } from 'lucide-react';
import { memo, type ReactNode, useMemo, useState } from 'react';
import { knowPeople } from '../../../../shared/domain/people/known-people.ts';
import { isFinished } from '../../../../shared/domain/registers/tasks.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { cx } from '../../../ui/cx.ts';
import { Chip } from '../../../ui/display/chip.tsx';
import { DueCell } from '../details/due-cell.tsx';
import { PeopleCell } from '../details/people-cell.tsx';
import { Progress } from '../details/progress.tsx';
import { StatusCell } from '../details/status-cell.tsx';
import { TaskTickets } from '../details/task-tickets.tsx';
import { Conflicts, History } from '../follow-up/history.tsx';
import {
  type ActionEntry,
  isOverdue,
  isTaskList,
  meetingTitle,
  taskReference,
} from '../model/action-entry.ts';
import { isPrivateList } from '../model/mine.ts';
import { RegisterContext, useRegister } from '../register-context.ts';
import { useMe } from '../use-me.ts';
import { DeleteTask, TaskTick, TaskWords } from './task-controls.tsx';
import styles from './task-list.module.css';

export const TaskRow = memo(function TaskRow(props: {
  readonly entry: ActionEntry;
  /** Its meeting cannot be edited here, though others in the list can. */
  readonly isViewOnly: boolean;
  readonly isMine: boolean;
  readonly startsExpanded?: boolean | undefined;
  /** Renders today's note, in a review. */
  readonly renderNote?: ((entry: ActionEntry) => ReactNode) | undefined;
}): ReactNode {
  const { entry, isMine } = props;
  const screen = useRegister();
  const { today, readOnly, reviewing } = screen;
  const [isExpanded, setExpanded] = useState(props.startsExpanded ?? false);
  // The field mounts again when anybody changes the status, and must not take the focus then.
  const [openedAt, setOpenedAt] = useState<ActionEntry['status'] | null>(null);
  if (openedAt !== null && openedAt !== entry.status) setOpenedAt(null);
  const { text, status, statusNow = status, progress, history } = entry;
  const isDoneLater = statusNow === 'done' && status !== 'done';
  return (
    <li data-id={reviewing && entry.id} className={styles.row}>
      <TaskTick entry={entry} />
      <div className={cx(styles.words, isFinished({ status: statusNow }) && styles.finished)}>
        <TaskWords entry={entry} />
        {entry.confidential && <Lock size={13} role="img" aria-label={t('run.confidential')} />}
        <TaskTickets entry={entry} />
      </div>
      <Button
        variant="quiet"
        size="sm"
        className={styles.notes}
        aria-label={t('actions.notesOf', { count: progress.length, text })}
        aria-expanded={isExpanded}
        isDisabled={
          (readOnly || (reviewing?.reviewItem !== undefined && !isTaskList(entry.of))) &&
          progress.length === 0 &&
          !history
        }
        icon={<MessageSquareText size={14} />}
        onPress={() => {
          setExpanded(!isExpanded);
          setOpenedAt(isExpanded ? null : status);
        }}
      >
        {progress.length || ''}
      </Button>
      <div className={styles.facts}>
        <Origin entry={entry} withTitle={isMine} />
        <RegisterContext value={entry.isFixed ? { ...screen, readOnly: true } : screen}>
          {!isMine && <PeopleCell entry={entry} />}
          <DueCell entry={entry} />
          {isOverdue(entry, today) && (
            <span className={styles.overdue} aria-hidden>
              {t('actions.overdue')}
            </span>
          )}
          <StatusCell
            entry={entry}
            shown={isDoneLater ? t('actions.review.doneLater') : undefined}
            onChosen={(next) =>
              !reviewing?.reviewItem && (next === 'deferred' || next === 'cancelled') && setExpanded(true)
            }
          />
        </RegisterContext>
        {statusNow !== status && !isDoneLater && (
          <Chip>{t('actions.review.now', { status: t(`common.status.${statusNow}`) })}</Chip>
        )}
        {props.isViewOnly && <Chip>{t('actions.viewOnly')}</Chip>}
      </div>
      {history && <Conflicts entry={entry} />}
      {reviewing && !isExpanded && (history || progress.length > 0) && <History entry={entry} isBrief />}
      {isExpanded && (
        <div className={styles.details}>
          <TaskNotes entry={entry} autoFocus={openedAt !== null} />
          {!readOnly && isTaskList(entry.of) && <DeleteTask entry={entry} />}
        </div>
      )}
      {props.renderNote?.(entry)}
    </li>
  );
});

function Origin({
  entry,
  withTitle,
}: {
  readonly entry: ActionEntry;
  readonly withTitle: boolean;
}): ReactNode {
  const { lineHref, today } = useRegister();
  const { of, line } = entry.origin;
  const words = isPrivateList(of)
    ? t('actions.mine.private')
    : `${withTitle ? `${of.series || meetingTitle(of)}, ` : ''}${taskReference(entry, today)}`;
  if (isTaskList(of)) return <span className={styles.origin}>{words}</span>;
  return (
    <a href={lineHref(of.meeting, line.item, line.id)} className={styles.origin}>
      {words}
    </a>
  );
}

/** The progress notes of a row. Only a note needs to know who sits here, and matching the people of a long series is slow. */
function TaskNotes({
  entry,
  autoFocus,
}: {
  readonly entry: ActionEntry;
  readonly autoFocus: boolean;
}): ReactNode {
  const screen = useRegister();
  const all = useRegisters();
  const { of } = entry;
  const people = useMemo(
    () => knowPeople([of, ...(all?.registers ?? []).filter((each) => each !== of), ...(all?.series ?? [])]),
    [of, all],
  );
  const { me } = useMe(people);
  return (
    <RegisterContext value={{ ...screen, people, me }}>
      <Progress key={entry.status} entry={entry} autoFocus={autoFocus} />
    </RegisterContext>
  );
}
