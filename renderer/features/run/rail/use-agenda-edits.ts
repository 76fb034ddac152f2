// Changing the agenda without leaving Run.

import { editItem } from '../../../../shared/doc/commands/items.ts';
import { moveItems } from '../../../../shared/doc/commands/move-items.ts';
import { command } from '../../../../shared/doc/entity.ts';
import type { DayId, ItemId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { addEntry } from '../../../session/meeting/agenda/add-entry.ts';
import { itemTitle } from '../../../session/meeting/agenda/item-title.ts';
import { stepTarget } from '../../../session/meeting/agenda/move-target.ts';
import { withMove } from '../../../session/meeting/agenda/moved-days.ts';
import { pinsAfterMove } from '../../../session/meeting/agenda/pins-after-move.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { useServices } from '../../../session/services.tsx';
import { announce } from '../../../ui/overlays/live-region.tsx';

export interface AgendaEdits {
  /** `text` as in Plan: "Budget 10m @sam". Returns why it was not added. */
  readonly add: (day: DayId, text: string) => string | null;
  readonly canMove: (item: ItemId, step: 'up' | 'down') => boolean;
  readonly move: (item: ItemId, step: 'up' | 'down') => void;
}

export function useAgendaEdits(): AgendaEdits {
  const { doc, meeting, sync } = useOpenMeeting();
  const { newId, me } = useServices();
  const times = useTimeFormat();
  return {
    add: (day, text) => {
      const added = addEntry(doc, { newId, me, times }, { day, now: sync.clock.now() }, text);
      if (!added.ok) return added.error;
      if (added.value)
        announce(t('run.agenda.added', { title: itemTitle(meeting.getState().days, added.value) ?? '' }));
      return null;
    },
    canMove: (item, step) => stepTarget(meeting.getState().days, [item], step) !== null,
    move: (item, step) => {
      const { days } = meeting.getState();
      const place = stepTarget(days, [item], step);
      if (!place) return;
      command(doc, () => {
        moveItems(doc, [item], place);
        for (const pin of pinsAfterMove(days, withMove(days, [item], place), [item]))
          editItem(doc, pin.item, { start: pin.start });
      });
      announce(t('run.agenda.moved', { step }));
    },
  };
}
