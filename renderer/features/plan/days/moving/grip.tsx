// The handle of a row. By keyboard: Enter picks the row up, arrows move it (sideways out of and into a round), Tab takes it
// to the next section, Enter drops it, Escape puts it back; Space selects. By pointer it is dragged (use-drag-items.ts finds
// the row by `data-item`), and a click selects.

import { Check, Pin } from 'lucide-react';
import { type KeyboardEvent, memo } from 'react';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { STEP_KEYS } from '../../../../session/meeting/agenda/move-target.ts';
import { useOpenMeeting } from '../../../../session/meeting/meeting-context.tsx';
import { cx } from '../../../../ui/cx.ts';
import { GripDots } from '../../../../ui/display/dots-icons.tsx';
import { announce } from '../../../../ui/overlays/live-region.tsx';
import { usePlan } from '../../plan-context.tsx';
import { type Picked, useDayActs, usePicked } from '../day-acts.tsx';
import styles from '../day-table.module.css';

export const Grip = memo(function Grip(props: {
  readonly item: AgendaItem;
  readonly name: string;
  readonly pinned: boolean;
  readonly isSelected: boolean;
}) {
  const { item, name, pinned, isSelected } = props;
  const { moves, select } = useDayActs();
  const { picked, pick } = usePicked();
  const { read } = usePlan();
  const { undo } = useOpenMeeting();
  const held = picked?.item === item.id ? picked : null;

  const carry = (from: Picked, act: () => void) => {
    const step = undo.goOn(from.step, act);
    if (step !== from.step) pick({ ...from, step });
    return step;
  };
  const toNextBlock = (back: boolean) => {
    const at = moves.placeOf(item.id);
    const blocks = read().days.flatMap((day) => day.blocks);
    const own =
      at &&
      blocks.findIndex(({ id, items }) =>
        'block' in at ? id === at.block : items.some((round) => round.id === at.round),
      );
    const target = blocks[(own ?? -1) + (back ? -1 : 1)];
    if (target) moves.moveTo([item.id], { block: target.id, index: back ? target.items.length : 0 });
    else announce(t('plan.move.noSection'));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const { key } = event;
    if (!held) {
      if (event.shiftKey) return;
      const here = key === 'Enter' ? moves.placeOf(item.id) : null;
      if (!here) return;
      pick({ item: item.id, origin: here, start: item.start, step: null });
      announce(t('plan.move.pickedUp', { name, position: moves.describe(item.id) }));
    } else if (STEP_KEYS[key]) {
      const step = STEP_KEYS[key];
      carry(held, () => moves.step([item.id], step));
    } else if (key === 'Tab') {
      carry(held, () => toNextBlock(event.shiftKey));
    } else if (key === 'Enter' || key === ' ') {
      pick(null);
      announce(t('plan.move.dropped', { name, position: moves.describe(item.id) }));
    } else if (key === 'Escape') {
      // Moved back, its day is shown again; taken back as well, there is nothing left to undo.
      const step = carry(held, () => moves.moveTo([item.id], held.origin, held.start));
      if (step) undo.undo(step);
      pick(null);
      announce(t('plan.move.putBack', { name }));
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <button
      type="button"
      data-cell="grip"
      draggable
      aria-label={t('plan.move.handle', { name, pinned, isSelected })}
      aria-pressed={held !== null}
      title={t('plan.move.hint')}
      className={cx(styles.handle, isSelected && styles.ticked, held && styles.picked)}
      onClick={(event) => !event.shiftKey && select.toggle(item.id)}
      onKeyDown={onKeyDown}
    >
      {isSelected ? <Check size={14} /> : pinned ? <Pin size={14} /> : <GripDots />}
    </button>
  );
});
