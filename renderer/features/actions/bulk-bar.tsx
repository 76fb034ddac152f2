// What can be done with the selected rows, over the foot of the table while there are any.

import { Check, X } from 'lucide-react';
import type { ActionPatch } from '../../../shared/doc/commands/actions.ts';
import type { ActionStatus } from '../../../shared/text/rich-text.ts';
import { STATUS_WORDS } from '../../editor/nodes/action-words.ts';
import { Button, IconButton } from '../../ui/button.tsx';
import { MenuButton } from '../../ui/menu.tsx';
import { Popover } from '../../ui/popover.tsx';
import type { ActionEntry } from './action-entry.ts';
import styles from './bulk-bar.module.css';
import { toStatus } from './change-action.ts';
import { saidDue } from './due-cell.tsx';
import { DueChoice } from './due-choice.tsx';
import { useRegister } from './register-context.ts';
import { STATUSES } from './status-cell.tsx';

export function BulkBar(props: { readonly entries: readonly ActionEntry[]; readonly onClear: () => void }) {
  const { entries, onClear } = props;
  const { edit, readOnly, today } = useRegister();
  if (entries.length === 0) return null;
  const many = entries.length === 1 ? '1 action item' : `${entries.length} action items`;
  const setStatus = (status: ActionStatus) => {
    edit(
      entries.map((entry) => toStatus(entry, status)),
      `${STATUS_WORDS[status]}: ${many}`,
    );
    onClear();
  };
  const set = (patch: ActionPatch, words: string) =>
    edit(
      entries.map((entry) => ({ entry, patch })),
      `${words}: ${many}`,
    );
  return (
    <div
      className={styles.bar}
      role="toolbar"
      aria-label="Selected action items"
      onKeyDown={(event) => event.key === 'Escape' && onClear()}
    >
      <b className={styles.count}>{entries.length} selected</b>
      <Button size="sm" icon={<Check size={14} />} isDisabled={readOnly} onPress={() => setStatus('done')}>
        Done
      </Button>
      <MenuButton
        label="State"
        size="sm"
        isDisabled={readOnly}
        items={STATUSES.map(({ id, label }) => ({ id, label, onAction: () => setStatus(id) }))}
      />
      <Popover
        label="When are they due"
        trigger={
          <Button size="sm" isDisabled={readOnly}>
            Due…
          </Button>
        }
      >
        {(close) => (
          <DueChoice
            due={null}
            today={today}
            onClose={close}
            onChange={(due) => set({ due }, saidDue(due, today))}
          />
        )}
      </Popover>
      <IconButton size="sm" label="Select nothing" shortcut="Esc" icon={<X size={14} />} onPress={onClear} />
    </div>
  );
}
