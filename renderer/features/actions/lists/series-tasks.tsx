// The open tasks of a series, for its page.

import { type ReactNode, useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { isUnanswered } from '../../../../shared/domain/people/known-people.ts';
import { isFinished, rosterOf, type Task } from '../../../../shared/domain/registers/tasks.ts';
import { seriesIn } from '../../../../shared/domain/series/series-registers.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { type AllRegisters, useRegisters } from '../../../session/library/use-registers.ts';
import { useEditableDocument } from '../../../session/series/use-series.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { useUnsubmitted } from '../../../ui/editing/use-draft.ts';
import type { ActionEntry } from '../model/action-entry.ts';
import { isMine } from '../model/mine.ts';
import { PickSelf } from '../pick-self.tsx';
import type { LineHref } from '../register-context.ts';
import type { Edit } from '../use-editing.ts';
import { useSelf } from '../use-self.ts';
import { RemindButton } from './remind-button.tsx';
import styles from './task-list.module.css';
import { TaskList, TaskSection } from './task-list.tsx';
import { MAX_TASK, useAddTask } from './use-add-task.ts';
import { type OpenTasks, useOpenTasks } from './use-open-tasks.ts';

const FIRST = 20;

export interface SeriesTasksProps {
  /** Or the name of meetings that have no series document. */
  readonly seriesId: string;
  readonly lineHref: LineHref;
  /** Some of its meetings are not on this device. */
  readonly isPartial: boolean;
}

/** The user's open tasks, if they have any, and then the others. Each is a region with its heading. */
export function SeriesTasks(props: SeriesTasksProps): ReactNode {
  const all = useRegisters();
  return all && <Tasks key={props.seriesId} {...props} all={all} />;
}

const isListed = (task: Task): boolean => !isFinished(task);

function Tasks({
  seriesId,
  lineHref,
  isPartial,
  all,
}: SeriesTasksProps & { readonly all: AllRegisters }): ReactNode {
  const series = useMemo(() => seriesIn(all, seriesId as MeetingId), [all, seriesId]);
  const registers = useMemo(
    () => all.registers.filter((of) => (series.all.length > 0 ? of.seriesId : of.series) === seriesId),
    [all, series, seriesId],
  );
  const { keep, ...tasks } = useOpenTasks(registers, isListed);
  const document = useEditableDocument(series);
  const { mine, others, edit, self } = useSplit(tasks, all);
  const { me } = useServices();
  // Editors are asked above the page, and their answer is shared. A viewer's stays on this device.
  const asks =
    series.document !== null &&
    !document &&
    tasks.entries.some(({ assignees }) => assignees.length > 0) &&
    (self.people.keyOfUser(me) === null || isUnanswered(series.all, me.user));
  const picker = asks && <PickSelf {...self} />;
  const list = { kept: tasks.kept, edit, readOnly: false, lineHref };
  return (
    <>
      {(mine.length > 0 || asks) && (
        <TaskSection title={t(mine.length > 0 ? 'actions.mine.title' : 'actions.mine.whose')} tools={picker}>
          {mine.length > 0 && <TaskList {...list} entries={mine} first={FIRST} empty="" />}
        </TaskSection>
      )}
      <TaskSection
        title={t(mine.length > 0 ? 'actions.otherTasks' : 'actions.openTasks')}
        tools={<RemindButton entries={tasks.entries} />}
      >
        <TaskList
          {...list}
          entries={others}
          first={FIRST}
          empty={isPartial ? '' : t('actions.noOpenTasks')}
        />
        {isPartial && <p className={styles.hint}>{t('actions.review.partial')}</p>}
        {document && <AddTaskField series={series.id} onAdded={(key) => keep([key])} />}
      </TaskSection>
    </>
  );
}

/** Separates the user's tasks from the others. A row that is edited here stays in its list, so that it keeps the focus. */
function useSplit(
  { entries, edit }: Pick<OpenTasks, 'entries' | 'edit'>,
  { series }: AllRegisters,
): {
  readonly mine: readonly ActionEntry[];
  readonly others: readonly ActionEntry[];
  readonly edit: Edit;
  readonly self: ReturnType<typeof useSelf>;
} {
  // Matching the people of all meetings of a long series is slow. Its document holds the claims and merges.
  const registers = useMemo(
    () => [...new Set(entries.flatMap((task) => task.assignees.map((id) => rosterOf(task, id))))],
    [entries],
  );
  const self = useSelf({ registers, series });
  const [wasMine, setWasMine] = useState<ReadonlyMap<string, boolean>>(new Map());
  const isOwn = (entry: ActionEntry): boolean =>
    wasMine.get(entry.key) ?? isMine(entry, entry.assignees, self);
  const latestIsOwn = useRef(isOwn);
  useLayoutEffect(() => {
    latestIsOwn.current = isOwn;
  });
  const editInPlace = useCallback<Edit>(
    (changes, words) => {
      const sides = changes.map(({ entry }) => [entry.key, latestIsOwn.current(entry)] as const);
      setWasMine((old) => new Map([...old, ...sides]));
      edit(changes, words);
    },
    [edit],
  );
  return {
    mine: entries.filter(isOwn),
    others: entries.filter((each) => !isOwn(each)),
    edit: editInPlace,
    self,
  };
}

function AddTaskField(props: {
  readonly series: MeetingId;
  readonly onAdded: (key: string) => void;
}): ReactNode {
  const [text, setText] = useState('');
  const { add, problem } = useAddTask(props.series);
  const line = text.trim();
  useUnsubmitted(line !== '');
  const submit = async (): Promise<void> => {
    // The next one can be typed at once.
    setText('');
    const key = await add({ line });
    if (key) props.onAdded(key);
    else setText((since) => `${line} ${since}`.trim());
  };
  return (
    <Form className={styles.add} onSubmit={line !== '' && submit} noValidate>
      <TextField
        label={t('actions.add')}
        hideLabel
        placeholder={t('actions.addHint')}
        value={text}
        onChange={setText}
        maxLength={MAX_TASK}
        error={problem}
      />
      <Button type="submit" aria-label={t('actions.add')} isDisabled={line === ''}>
        {t('common.add')}
      </Button>
    </Form>
  );
}
