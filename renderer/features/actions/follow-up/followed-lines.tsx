// Tells the open meeting's texts what became of their action items, takes their ticks, and shows the history of one.

import { type ReactNode, use, useEffect, useMemo, useState } from 'react';
import { isFollowUp, toStatus } from '../../../../shared/domain/follow-up/route-change.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { useIsOnRecord, useOpenMeeting, useReadOnly } from '../../../session/meeting/meeting-context.tsx';
import { useToday } from '../../../session/series/use-today.ts';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { type FollowedLine, FollowUpContext } from '../../../ui/text/follow-up.ts';
import { dueWords } from '../details/due-cell.tsx';
import { TaskList } from '../lists/task-list.tsx';
import { type ActionEntry, actionEntries } from '../model/action-entry.ts';
import type { LineHref } from '../register-context.ts';
import { useEditing } from '../use-editing.ts';
import { currentDetailsIn } from './current-details.ts';

function newsOf(
  { history = [], status, agreed }: ActionEntry,
  today: CalendarDate,
): Pick<FollowedLine, 'label' | 'isDone'> {
  const set = history.findLast(({ update }) => update.field === 'status' && update.to === status);
  const isOther = set && status !== agreed?.status;
  const last = isOther ? set : history.at(-1);
  const news = isOther ? t(`common.status.${status}`) : t('actions.history.updated');
  return {
    label: last ? `${news} ${dueWords(last.update.date, today)}` : '',
    ...(set && { isDone: status === 'done' }),
  };
}

export function FollowedLines({ lineHref }: { readonly lineHref: LineHref }): ReactNode {
  const store = use(FollowUpContext);
  const { id, doc } = useOpenMeeting();
  const [registers, today, readOnly] = [useRegisters()?.registers, useToday(), useReadOnly()];
  const isOver = useIsOnRecord();
  const followed = useMemo(() => {
    const own = registers?.find(({ meeting }) => meeting === id);
    if (!registers || !own?.actions.length) return [];
    return actionEntries(
      [own],
      registers.filter((of) => of !== own),
    ).filter((entry) => !entry.later && isFollowUp(entry, true, { today, open: id, isOver, registers }));
  }, [registers, id, today, isOver]);
  const { entries, edit } = useEditing(followed);
  const [shown, setShown] = useState<string | null>(null);
  const isRead = registers !== undefined;
  useEffect(() => {
    const lineOf = (entry: ActionEntry): FollowedLine => ({
      ...newsOf(entry, today),
      openHistory: () => setShown(entry.id),
      tick: (isDone) => {
        const status = isDone ? 'done' : 'open';
        edit(
          [toStatus(entry, status)],
          t('actions.labelled', { label: t(`common.status.${status}`), text: entry.text }),
        );
      },
    });
    if (isRead) store.setState({ lines: new Map(entries.map((entry) => [entry.id, lineOf(entry)])) });
  }, [store, isRead, entries, edit, today]);
  useEffect(() => {
    if (registers) store.setState({ current: () => currentDetailsIn(registers, { id, doc }) });
  }, [store, registers, id, doc]);
  const chosen = entries.filter((entry) => entry.id === shown);
  return (
    chosen.length > 0 && (
      <Dialog title={t('actions.history.title')} onClose={() => setShown(null)}>
        <TaskList entries={chosen} first={1} empty="" startsExpanded {...{ edit, readOnly, lineHref }} />
      </Dialog>
    )
  );
}
