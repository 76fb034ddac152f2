// Schedules proposals from Plan.

import { useCallback } from 'react';
import type { BlockPlace } from '../../../shared/doc/commands/item-places.ts';
import type { TimeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { DayId, ItemId, ProposalId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { dayPlan, plannedDay } from '../../session/meeting/agenda/day-plan.ts';
import { scheduleAt, scheduleOnDay } from '../../session/meeting/agenda/schedule.ts';
import { useTimeFormat } from '../../session/meeting/use-time-format.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { usePlan } from './plan-context.tsx';

export function useSchedule(): (proposal: ProposalId, place: BlockPlace) => ItemId | null {
  const { doc, newId } = usePlan();
  return useCallback((proposal, place) => scheduleAt(doc, newId, proposal, place), [doc, newId]);
}

/** In one press: into free time, or else behind what the day has, before its close. Says where it went; where it cannot, why. */
export function useAddToDay(): (proposal: ProposalId, day: DayId | null) => ItemId | null {
  const { doc, newId, read, undoable } = usePlan();
  const times = useTimeFormat();
  return useCallback(
    (proposal, dayId) => {
      const day = read().days.find(({ id }) => id === dayId);
      if (!day) {
        announce(t('proposals.needsDate'));
        return null;
      }
      let item: ItemId | null = null;
      const act = (): boolean => {
        item = scheduleOnDay(doc, newId, proposal, day);
        return item !== null;
      };
      undoable(() => scheduledWords(read(), item, times), act);
      return item;
    },
    [doc, newId, read, undoable, times],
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
