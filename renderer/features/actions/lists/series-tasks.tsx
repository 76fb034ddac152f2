// The open tasks of a series, for its page.

import { type ReactNode, useMemo, useState } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { isClosed, type Task } from '../../../../shared/domain/registers/tasks.ts';
import { seriesIn } from '../../../../shared/domain/series/series-registers.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { type AllRegisters, useRegisters } from '../../../session/library/use-registers.ts';
import { useEditableDocument } from '../../../session/series/use-series.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { useUnsubmitted } from '../../../ui/editing/use-draft.ts';
import type { LineHref } from '../register-context.ts';
import styles from './task-list.module.css';
import { TaskList, TaskSection } from './task-list.tsx';
import { MAX_TASK, useAddTask } from './use-add-task.ts';
import { useOpenTasks } from './use-open-tasks.ts';

const FIRST = 20;

export interface SeriesTasksProps {
  /** Or the name of meetings that have no series document. */
  readonly seriesId: string;
  readonly lineHref: LineHref;
}

/** A region named "Open tasks", with its heading. */
export function SeriesTasks(props: SeriesTasksProps): ReactNode {
  const all = useRegisters();
  return all && <Tasks key={props.seriesId} {...props} all={all} />;
}

const isListed = (task: Task): boolean => !isClosed(task);

function Tasks({ seriesId, lineHref, all }: SeriesTasksProps & { readonly all: AllRegisters }): ReactNode {
  const series = useMemo(() => seriesIn(all, seriesId as MeetingId), [all, seriesId]);
  const registers = useMemo(
    () => all.registers.filter((of) => (series.all.length > 0 ? of.seriesId : of.series) === seriesId),
    [all, series, seriesId],
  );
  const { keep, ...tasks } = useOpenTasks(registers, isListed);
  const document = useEditableDocument(series);
  return (
    <TaskSection title={t('actions.openTasks')}>
      <TaskList
        {...tasks}
        first={FIRST}
        empty={t('actions.noOpenTasks')}
        readOnly={false}
        lineHref={lineHref}
      />
      {document && <AddTaskField series={series.id} onAdded={(key) => keep([key])} />}
    </TaskSection>
  );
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
