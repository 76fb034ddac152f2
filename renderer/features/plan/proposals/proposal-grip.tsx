// The handle of a card. By keyboard: Enter picks it up, Up and Down move it, Left puts it into the day that is shown and
// goes along, Enter drops it, Escape puts it back. By pointer the whole card is dragged.

import type { KeyboardEvent } from 'react';
import type { ProposalId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import type { UndoStep } from '../../../session/meeting/undo.ts';
import { cx } from '../../../ui/cx.ts';
import { GripDots } from '../../../ui/display/dots-icons.tsx';
import { announce } from '../../../ui/overlays/live-region.tsx';
import styles from './proposals.module.css';
import type { ProposalMoves } from './use-proposal-moves.ts';

/** The card that was picked up, and where it came from. Kept by the list: a moved card is a new element. */
export interface PickedCard {
  readonly id: ProposalId;
  readonly origin: number;
  /** All moves since then, to be taken back as one. */
  readonly step: UndoStep | null;
}

export function ProposalGrip(props: {
  readonly id: ProposalId;
  readonly name: string;
  readonly moves: ProposalMoves;
  readonly picked: PickedCard | null;
  readonly onPick: (picked: PickedCard | null) => void;
}) {
  const { id, name, moves, onPick } = props;
  const { undo } = useOpenMeeting();
  const picked = props.picked?.id === id ? props.picked : null;
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const { key } = event;
    if (!picked) {
      if (key !== 'Enter' && key !== ' ') return;
      onPick({ id, origin: moves.indexOf(id), step: null });
      announce(t('proposals.move.pickedUp', { name, position: moves.describe(id) }));
    } else if (key === 'ArrowUp' || key === 'ArrowDown') {
      const step = undo.goOn(picked.step, () => moves.step(id, key === 'ArrowUp' ? -1 : 1));
      onPick({ ...picked, step });
    } else if (key === 'ArrowLeft') {
      onPick(null);
      moves.toDay(id, true);
    } else if (key === 'Enter' || key === ' ') {
      onPick(null);
      announce(t('plan.move.dropped', { name, position: moves.describe(id) }));
    } else if (key === 'Escape') {
      onPick(null);
      const step = undo.goOn(picked.step, () => moves.moveTo(id, picked.origin));
      if (step) undo.undo(step);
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
      aria-label={t('proposals.move.handle', { name })}
      aria-pressed={picked !== null}
      title={t('proposals.move.hint')}
      className={cx(styles.handle, picked && styles.picked)}
      onKeyDown={onKeyDown}
    >
      <GripDots />
    </button>
  );
}
