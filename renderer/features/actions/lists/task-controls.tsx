// Ticking, rewording and deleting one task, wherever it is listed.

import { Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { toStatus } from '../../../../shared/domain/follow-up/route-change.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useIsFinding } from '../../../editor/find/is-finding.ts';
import { type ActionWrite, changeActions } from '../../../session/actions/change-actions.ts';
import { useIsAmending } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Tick } from '../../../ui/controls/tick.tsx';
import { InlineText } from '../../../ui/editing/inline-text.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { type ActionEntry, isTaskList, meetingTitle } from '../model/action-entry.ts';
import { useRegister } from '../register-context.ts';
import styles from './task-list.module.css';

interface Props {
  readonly entry: ActionEntry;
}

export function TaskTick({ entry }: Props): ReactNode {
  const { edit, readOnly } = useRegister();
  const { text, later, current, statusNow = entry.status } = entry;
  const task = later ? { ...entry, of: later.of, item: later.line.item } : (current ?? entry);
  // A review that is still going on takes back a tick that was made elsewhere by stating its own value.
  const overrides = !current && statusNow !== entry.status;
  return (
    <Tick
      label={t('actions.labelled', { label: t('common.status.done'), text })}
      checked={statusNow === 'done'}
      isDisabled={readOnly}
      onChange={(done) => {
        const status = done ? 'done' : 'open';
        const change = overrides
          ? { entry, choice: { field: 'status', to: status } as const }
          : toStatus(task, status);
        edit([change], t('actions.labelled', { label: t(`common.status.${status}`), text }));
      }}
    />
  );
}

export function TaskWords({ entry, as }: Props & { readonly as?: 'h2' }): ReactNode {
  const { edit, readOnly } = useRegister(entry);
  const isAmending = useIsAmending(entry.of.meeting);
  const isFinding = useIsFinding();
  if (isFinding && !as && entry.text !== '') return <span data-findable>{entry.text}</span>;
  return (
    <InlineText
      as={as}
      label={t('actions.task')}
      value={entry.text}
      placeholder={t('actions.untitled')}
      multiline
      hint={isTaskList(entry.of) ? undefined : t('actions.rewordHint')}
      autosave={false}
      readOnly={readOnly || (Boolean(entry.of.approvals?.length) && !isAmending)}
      onCommit={(typed) => {
        const text = typed.replace(/\s+/gu, ' ').trim();
        if (text !== '' && text !== entry.text)
          edit(
            [{ entry, patch: { text } }],
            t('actions.labelled', {
              label: isTaskList(entry.of) ? t('actions.reworded') : t('actions.rewordedIn'),
              text,
            }),
          );
      }}
    />
  );
}

/** For a task of a task list. One of a meeting is deleted in its minutes. */
export function DeleteTask({ entry }: Props): ReactNode {
  const [services, { show }] = [useServices(), useToasts()];
  const isDone = async (write: ActionWrite): Promise<boolean> => {
    const result = await write.result;
    if (!result.ok) show({ text: `${meetingTitle(entry.of)}: ${result.error}`, tone: 'warn' });
    return result.ok;
  };
  const remove = async (): Promise<void> => {
    const [write] = changeActions(services, [{ entry, isDeleted: true }], null);
    const text = t('actions.deleted', { text: entry.text });
    if (write && (await isDone(write)))
      show({ text, subject: entry.key, undo: () => void isDone(write.undo()) });
  };
  return (
    <Button variant="quiet" size="sm" className={styles.more} icon={<Trash2 size={14} />} onPress={remove}>
      {t('actions.delete')}
    </Button>
  );
}
