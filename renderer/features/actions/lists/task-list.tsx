// The compact list of tasks from several meetings: in a review, on a series' page and on Home.

import { type KeyboardEvent, type ReactNode, useId, useMemo, useState } from 'react';
import { knowPeople } from '../../../../shared/domain/people/known-people.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { publicName } from '../../../../shared/publish/gate/public.ts';
import { redactLines } from '../../../../shared/publish/gate/rows.ts';
import { isReadOnly } from '../../../session/library/rooms/room-memory.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { useToday } from '../../../session/series/use-today.ts';
import { usePrinted } from '../../../stores/printing.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { cx } from '../../../ui/cx.ts';
import type { ActionEntry } from '../model/action-entry.ts';
import { RegisterContext, type RegisterScreen } from '../register-context.ts';
import styles from './task-list.module.css';
import { TaskRow } from './task-row.tsx';

/** Rows that one press adds; thousands at once would freeze the window. */
const STEP = 200;

/** What rows do not use. */
const UNUSED = { isReport: true, addressOf: () => null, people: knowPeople([]), me: null, sayWho: () => {} };

export function TaskSection(props: {
  readonly title: string;
  /** Beside the heading. */
  readonly tools?: ReactNode;
  readonly children?: ReactNode;
}): ReactNode {
  const id = useId();
  const [title, printed] = usePrinted(props.title, publicName);
  return (
    <section aria-labelledby={id} className={styles.section}>
      <div className={styles.head}>
        <h2 id={id} {...(props.children ? printed : {})}>
          {title}
        </h2>
        {props.tools}
      </div>
      {props.children}
    </section>
  );
}

export interface TaskListProps extends Pick<RegisterScreen, 'reviewing' | 'readOnly' | 'edit' | 'lineHref'> {
  readonly entries: readonly ActionEntry[];
  /** How many are shown at first. */
  readonly first: number;
  /** Keys of rows that are shown besides. */
  readonly kept?: ReadonlySet<string>;
  readonly empty: string;
  /** Rows name their meeting and not their assignees. */
  readonly isMine?: boolean;
  readonly startsExpanded?: boolean;
  readonly renderNote?: (entry: ActionEntry) => ReactNode;
}

/** Up and Down go from one action item's check box to the next. */
function moveAmongTicks(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step || event.altKey || event.ctrlKey || event.metaKey) return;
  const ticks = [...event.currentTarget.querySelectorAll<HTMLElement>('input[type="checkbox"]:enabled')];
  const index = ticks.indexOf(event.target as HTMLElement);
  if (index < 0) return;
  event.preventDefault();
  ticks[index + step]?.focus();
}

export function TaskList(props: TaskListProps): ReactNode {
  const { entries, kept, isMine = false, reviewing, readOnly, edit, lineHref } = props;
  const today = useToday();
  const sharingOf = useSharingStates();
  const loading = useRegisters()?.missing ?? 0;
  const [limit, setLimit] = useState(props.first);
  const [screen, locked] = useMemo((): readonly [RegisterScreen, RegisterScreen] => {
    const all = { ...UNUSED, reviewing, today, edit, lineHref };
    return [
      { ...all, readOnly },
      { ...all, readOnly: true },
    ];
  }, [reviewing, today, readOnly, edit, lineHref]);
  let room = limit;
  const shown = entries.filter(
    (entry) => (kept?.has(entry.key) && entry.status === 'done') || room-- > 0 || kept?.has(entry.key),
  );
  const left = entries.length - shown.length;
  return (
    <>
      {shown.length > 0 && (
        <ul className={styles.list} onKeyDownCapture={moveAmongTicks}>
          {shown.map((entry) => {
            const isViewOnly = !readOnly && isReadOnly(sharingOf(entry.of.meeting).room);
            return (
              <RegisterContext key={entry.key} value={isViewOnly ? locked : screen}>
                <TaskRow
                  entry={entry}
                  isViewOnly={isViewOnly}
                  isMine={isMine}
                  startsExpanded={props.startsExpanded}
                  renderNote={props.renderNote}
                />
              </RegisterContext>
            );
          })}
        </ul>
      )}
      <RegisterContext value={locked}>
        <PrintedTasks entries={shown} isMine={isMine} />
      </RegisterContext>
      {loading > 0 ? (
        <p role="status" className={styles.hint}>
          {t('actions.loading', { count: loading })}
        </p>
      ) : (
        entries.length === 0 && props.empty && <p className={styles.hint}>{props.empty}</p>
      )}
      {left > 0 && (
        <Button variant="quiet" size="sm" className={styles.more} onPress={() => setLimit(limit + STEP)}>
          {left > STEP
            ? t('actions.showMore', { count: STEP })
            : t('library.showAll', { count: entries.length })}
        </Button>
      )}
    </>
  );
}

/** A list of its own for paper, so that printing closes no note that is being written. */
function PrintedTasks(props: Required<Pick<TaskListProps, 'entries' | 'isMine'>>): ReactNode {
  const meetings = useRegisters()?.registers ?? [];
  const [entries, printed] = usePrinted(props.entries, (all) => redactLines(all, meetings));
  return (
    printed['data-printed'] &&
    entries.length > 0 && (
      <ul className={cx(styles.list, 'paper-only')} {...printed}>
        {entries.map((entry) => (
          <TaskRow key={entry.key} entry={entry} isViewOnly={false} isMine={props.isMine} />
        ))}
      </ul>
    )
  );
}
