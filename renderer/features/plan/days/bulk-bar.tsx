// What can be done with the selected rows, over the foot of the table while there are any. The menu of each selected row
// has the same for the keyboard.

import { Ban, Clock, Copy, MoveVertical, Trash2, X } from 'lucide-react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { Button, IconButton } from '../../../ui/controls/button.tsx';
import { canShift } from '../logic/shift-starts.ts';
import styles from './bulk-bar.module.css';
import { useDayActs } from './day-acts.tsx';
import { useItemActs } from './use-item-acts.ts';

export function BulkBar({ items }: { readonly items: readonly ItemId[] }) {
  const { openDialog, select } = useDayActs();
  const acts = useItemActs();
  const shiftable = useMeeting((meeting) => canShift(meeting, items));
  return (
    <div
      className={styles.bar}
      role="toolbar"
      aria-label={t('plan.selection.label')}
      onKeyDown={(event) => event.key === 'Escape' && select.clear()}
    >
      <b className={styles.count}>{t('plan.selection.count', { count: items.length })}</b>
      <Button size="sm" icon={<MoveVertical size={14} />} onPress={() => openDialog('move', items)}>
        {t('plan.item.moveTo', { count: 1 })}
      </Button>
      <Button
        size="sm"
        icon={<Clock size={14} />}
        isDisabled={!shiftable}
        onPress={() => openDialog('shift', items)}
      >
        {t('plan.selection.shift')}
      </Button>
      <Button size="sm" icon={<Copy size={14} />} onPress={() => acts.duplicate(items)}>
        {t('common.duplicate')}
      </Button>
      <Button size="sm" icon={<Ban size={14} />} onPress={() => openDialog('cancel', items)}>
        {t('plan.item.cancel', { count: 1 })}
      </Button>
      <Button size="sm" variant="danger" icon={<Trash2 size={14} />} onPress={() => acts.remove(items)}>
        {t('common.delete')}
      </Button>
      <IconButton
        size="sm"
        label={t('plan.selection.clear')}
        shortcut="Esc"
        icon={<X size={14} />}
        onPress={select.clear}
      />
    </div>
  );
}
