// The open action items that a standing closed item has from earlier meetings. They are shown, and copied nowhere.

import { type ReactNode, useCallback, useMemo } from 'react';
import { earlierSessions } from '../../../../shared/domain/closed/earlier-sessions.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { isFinished, type Task } from '../../../../shared/domain/registers/tasks.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import type { LineHref } from '../register-context.ts';
import { TaskList, TaskSection } from './task-list.tsx';
import { useOpenTasks } from './use-open-tasks.ts';

const FIRST = 20;

/**
 * Render it in the context of the open meeting, not of the session. Other closed items are left out, since their readers may
 * differ.
 */
export function ClosedTasks(props: { readonly item: ItemId; readonly lineHref: LineHref }): ReactNode {
  const { item, lineHref } = props;
  const [{ id }, all] = [useOpenMeeting(), useRegisters()];
  const seriesId = useMeeting(({ meta }) => meta.seriesId);
  const firstDay = useMeeting(({ days }) => days[0]?.date ?? null);
  const registers = useMemo(
    () => (all ? earlierSessions(all, { meeting: id, firstDay }, seriesId) : []),
    [all, id, firstDay, seriesId],
  );
  const isListed = useCallback((task: Task) => task.item === item && !isFinished(task), [item]);
  const { keep: _, ...tasks } = useOpenTasks(registers, isListed);
  if (tasks.entries.length === 0) return null;
  return (
    <TaskSection title={t('closed.earlierTasks')}>
      <TaskList {...tasks} first={FIRST} empty="" readOnly={false} lineHref={lineHref} />
    </TaskSection>
  );
}
