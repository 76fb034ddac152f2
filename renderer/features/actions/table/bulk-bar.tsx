// What can be done with the selected rows, over the foot of the table while there are any.

import { Check, X } from 'lucide-react';
import { toStatus } from '../../../../shared/domain/follow-up/route-change.ts';
import type { Details } from '../../../../shared/domain/follow-up/updates.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { ActionStatus } from '../../../../shared/text/rich-text.ts';
import { Button, IconButton } from '../../../ui/controls/button.tsx';
import { MenuButton } from '../../../ui/overlays/menu.tsx';
import { Popover } from '../../../ui/overlays/popover.tsx';
import { saidDue } from '../details/due-cell.tsx';
import { DueChoice } from '../details/due-choice.tsx';
import { statusChoices } from '../details/status-cell.tsx';
import type { ActionEntry } from '../model/action-entry.ts';
import { useRegister } from '../register-context.ts';
import styles from './bulk-bar.module.css';

export function BulkBar(props: { readonly entries: readonly ActionEntry[]; readonly onClear: () => void }) {
  const { entries, onClear } = props;
  const { edit, readOnly, today } = useRegister();
  if (entries.length === 0) return null;
  const count = entries.length;
  const setStatus = (status: ActionStatus) => {
    edit(
      entries.map((entry) => toStatus(entry, status)),
      t('actions.bulk.changed', { change: t(`common.status.${status}`), count }),
    );
    onClear();
  };
  const set = (patch: Partial<Details>, words: string) =>
    edit(
      entries.map((entry) => ({ entry, patch })),
      t('actions.bulk.changed', { change: words, count }),
    );
  return (
    <div
      className={styles.bar}
      role="toolbar"
      aria-label={t('actions.bulk.label')}
      onKeyDown={(event) => event.key === 'Escape' && onClear()}
    >
      <b className={styles.count}>{t('actions.bulk.count', { count })}</b>
      <Button size="sm" icon={<Check size={14} />} isDisabled={readOnly} onPress={() => setStatus('done')}>
        {t('common.status.done')}
      </Button>
      <MenuButton
        label={t('actions.status')}
        size="sm"
        isDisabled={readOnly}
        items={statusChoices().map(({ id, label }) => ({ id, label, onAction: () => setStatus(id) }))}
      />
      <Popover
        label={t('actions.bulk.setDue')}
        trigger={
          <Button size="sm" isDisabled={readOnly}>
            {t('actions.bulk.due')}
          </Button>
        }
      >
        {(close) => (
          <DueChoice
            due={null}
            entries={entries}
            today={today}
            onClose={close}
            onChange={(due) => set({ due }, saidDue(due, today))}
          />
        )}
      </Popover>
      <IconButton
        size="sm"
        label={t('actions.bulk.clear')}
        shortcut="Esc"
        icon={<X size={14} />}
        onPress={onClear}
      />
    </div>
  );
}
