// Changing the agenda without leaving Run.

import { addItem, editItem } from '../../../../shared/doc/commands/items.ts';
import { moveItems } from '../../../../shared/doc/commands/move-items.ts';
import { lastBlockOf } from '../../../../shared/doc/commands/quick-start.ts';
import { command } from '../../../../shared/doc/entity.ts';
import type { DayId, ItemId } from '../../../../shared/domain/ids.ts';
import { freePlace } from '../../../../shared/domain/plan/free-time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { beforeClose } from '../../../session/meeting/agenda/before-close.ts';
import { stepTarget } from '../../../session/meeting/agenda/move-target.ts';
import { withMove } from '../../../session/meeting/agenda/moved-days.ts';
import { pinsAfterMove } from '../../../session/meeting/agenda/pins-after-move.ts';
import { parseQuickEntry } from '../../../session/meeting/agenda/quick-entry.ts';
import { moveDay, typedStart } from '../../../session/meeting/agenda/typed-start.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { addTyped } from '../../../session/meeting/people/add-typed.ts';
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
    add: (dayId, text) => {
      const { days, people } = meeting.getState();
      const day = days.find(({ id }) => id === dayId);
      if (!day) return null;
      const { kind, duration, title, tickets, ...named } = parseQuickEntry(text, people);
      const last = day.blocks.at(-1);
      const now = sync.clock.now();
      const free =
        named.start === null ? freePlace(meeting.getState(), day, { kind, duration }, { now }) : null;
      const place = { block: last?.id, index: free?.index ?? beforeClose(last?.items ?? []), duration };
      const typed =
        named.start === null ? null : typedStart(meeting.getState(), times, day, place, named.start);
      if (typed && !typed.ok) return typed.error;
      const start = typed?.value.start ?? null;
      command(doc, () => {
        if (typed) moveDay(doc, day, typed.value.date);
        const block = free?.block ?? lastBlockOf(doc, newId, day);
        const added = named.newPeople.map((name) => addTyped(doc, newId, { name, kind: 'named' }, me));
        const fields = { kind, start, duration, title, tickets, presenters: [...named.presenters, ...added] };
        if (block) addItem(doc, newId, block, fields, place.index);
      });
      announce(t('run.agenda.added', { title }));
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
