// Moving and deleting a block: the day begins when it began, with whatever is first in it now. Each is one step of undo.

import { useMemo } from 'react';
import { moveBlock, removeBlock } from '../../../../shared/doc/commands/blocks.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import type { BlockId, DayId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { withBlockAt } from '../../../session/meeting/agenda/moved-days.ts';
import { pinsAfterMove } from '../../../session/meeting/agenda/pins-after-move.ts';
import { usePlan } from '../plan-context.tsx';

export interface BlockActs {
  /** `index` counts the blocks of the day without this one. */
  readonly move: (day: DayId, block: BlockId, index: number) => void;
  readonly remove: (block: BlockId, name: string) => void;
}

export function useBlockActs(): BlockActs {
  const { doc, read, undoable } = usePlan();
  return useMemo(() => {
    const put = (block: BlockId, index: number | null, act: () => boolean) => {
      const { days } = read();
      const moved = days.flatMap(({ blocks }) => blocks.find(({ id }) => id === block)?.items ?? []);
      const pins = pinsAfterMove(
        days,
        withBlockAt(days, block, index),
        moved.map(({ id }) => id),
      );
      return doc.transact(() => {
        for (const { item, start } of pins) editItem(doc, item, { start });
        return act();
      }, LOCAL);
    };
    return {
      move: (day, block, index) => {
        put(block, index, () => moveBlock(doc, block, { day, index }));
      },
      remove: (block, name) =>
        undoable(t('plan.deleted', { name }), () => put(block, null, () => removeBlock(doc, block))),
    };
  }, [doc, read, undoable]);
}
