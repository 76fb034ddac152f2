// Makes agenda items of proposals: at a place that was chosen, or where things usually go in a day. One step to undo.

import { useCallback } from 'react';
import { addBlock } from '../../../shared/doc/commands/blocks.ts';
import type { BlockPlace } from '../../../shared/doc/commands/item-places.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { scheduleProposal } from '../../../shared/doc/commands/proposals.ts';
import { LOCAL } from '../../../shared/doc/origins.ts';
import type { TimeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { DayId, ItemId, ProposalId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { freePlace } from '../../../shared/domain/plan/free-time.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { dayPlan, plannedDay } from '../../session/meeting/agenda/day-plan.ts';
import { firstStart } from '../../session/meeting/agenda/first-start.ts';
import { withInsert } from '../../session/meeting/agenda/moved-days.ts';
import { pinsAfterMove } from '../../session/meeting/agenda/pins-after-move.ts';
import { useTimeFormat } from '../../session/meeting/use-time-format.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { usualPlace } from './logic/usual-place.ts';
import { usePlan } from './plan-context.tsx';

/** Put first, the item takes over the beginning of the day. */
export function useSchedule(): (proposal: ProposalId, place: BlockPlace) => ItemId | null {
  const { doc, newId, read } = usePlan();
  return useCallback(
    (proposal: ProposalId, place: BlockPlace) => {
      const { days: before, meta } = read();
      const day = before.find(({ blocks }) => blocks.some(({ id }) => id === place.block));
      const start = day ? firstStart(before, day, meta.timeZone) : null;
      return doc.transact(() => {
        const item = scheduleProposal(doc, newId, proposal, place.block, place.index);
        if (item === null) return null;
        if (start !== null) editItem(doc, item, { start });
        for (const pin of pinsAfterMove(before, withInsert(before, place, item), [item]))
          editItem(doc, pin.item, { start: pin.start });
        return item;
      }, LOCAL);
    },
    [doc, newId, read],
  );
}

/** In one press: into free time, or else behind what the day has, before its close. Says where it went; where it cannot, why. */
export function useAddToDay(): (proposal: ProposalId, day: DayId | null) => ItemId | null {
  const { doc, newId, read, undoable } = usePlan();
  const schedule = useSchedule();
  const times = useTimeFormat();
  return useCallback(
    (proposal, dayId) => {
      const day = read().days.find(({ id }) => id === dayId);
      if (!day) {
        announce(t('proposals.needsDate'));
        return null;
      }
      let item: ItemId | null = null;
      const act = () =>
        doc.transact(() => {
          const block = day.blocks.length === 0 ? addBlock(doc, newId, day.id) : null;
          const duration = read().proposals.find(({ id }) => id === proposal)?.estimate ?? '';
          const usual = freePlace(read(), day, { duration }) ?? usualPlace(day, []);
          const place = block === null ? usual : { block, index: 0 };
          item = place && schedule(proposal, place);
          return item !== null;
        }, LOCAL);
      undoable(() => scheduledWords(read(), item, times), act);
      return item;
    },
    [doc, newId, read, schedule, undoable, times],
  );
}

/** "Recovery rehearsals added to Tuesday 10 March at 10:30". */
function scheduledWords(meeting: Meeting, id: ItemId | null, times: TimeFormat): string {
  const found = findItem(meeting.days, id);
  if (!found) return '';
  const { day, item } = found;
  const format = plannedDay(times, day);
  const time = format.slot(dayPlan(day, times.meetingZone).slots.get(item.id)?.from ?? null) || 'none';
  return t('proposals.scheduledFor', {
    title: shownTitle(item),
    date: format.date('weekday'),
    time,
  });
}
