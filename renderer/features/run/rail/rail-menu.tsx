// The menu of an item in Run's agenda. The selected item has a button for it, and a right-click opens it on any item.

import type { ItemId } from '../../../../shared/domain/ids.ts';
import { isDayEnd, runOrder } from '../../../../shared/domain/run/run-order.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { stepTarget } from '../../../session/meeting/agenda/move-target.ts';
import type { ItemMoves } from '../../../session/meeting/agenda/use-item-moves.ts';
import { Ellipsis } from '../../../ui/display/dots-icons.tsx';
import { KEYS } from '../../../ui/keyboard/shortcuts.ts';
import { MenuButton } from '../../../ui/overlays/menu.tsx';
import { useItemCommands } from '../item/use-item-commands.ts';
import { type Run, useRun } from '../run-context.tsx';
import styles from './rail.module.css';

interface Props {
  readonly item: ItemId;
  readonly title: string;
  readonly moves: ItemMoves;
  readonly isOpen: boolean;
  readonly onOpenChange: (isOpen: boolean) => void;
}

export function RailMenu({ item, title, moves, isOpen, onOpenChange }: Props) {
  const run = useRun();
  const { state, days, readOnly, canControl, controls } = run;
  const commands = useItemCommands(item);
  if (readOnly) return null;
  const start = {
    label: state.item === null ? t('run.startItem') : t('run.moveToItem'),
    onAction: () => controls.start(item),
  };
  const skip = {
    label: state.skipped.has(item) ? t('run.agenda.unskip') : t('run.agenda.skip'),
    shortcut: item === run.shown?.item.id ? KEYS.skip : undefined,
    onAction: () => controls.skip(item),
  };
  return (
    <MenuButton
      label={t('run.optionsFor', { name: title })}
      icon={<Ellipsis size={14} />}
      size="sm"
      className={styles.menu}
      state={{ isOpen, onOpenChange }}
      items={() => [
        ...(canControl && canSkip(run, item) ? [skip] : []),
        ...(canControl && canStart(run, item) ? [start] : []),
        ...(['up', 'down'] as const).map((step) => ({
          id: step,
          label: t(step === 'up' ? 'common.moveUp' : 'common.moveDown'),
          shortcut: step === 'up' ? 'Alt Shift Up' : 'Alt Shift Down',
          disabled: stepTarget(days, [item], step) === null,
          onAction: () => moves.step([item], step),
        })),
        ...commands.map(({ id, label, run: onAction }) => ({ id, label, onAction })),
      ]}
    />
  );
}

/** What is still to come or runs without minutes can be skipped, and what was skipped brought back. */
export function canSkip(run: Run, item: ItemId): boolean {
  if (item === run.skippable) return true;
  return canStart(run, item) && (run.state.skipped.has(item) || !run.passed.has(item));
}

/** What could be live and had no time yet. */
function canStart({ state, days }: Run, item: ItemId): boolean {
  if (item === state.item || state.done.has(item)) return false;
  return runOrder(days).some((each) => each.item.id === item && !isDayEnd(each));
}
