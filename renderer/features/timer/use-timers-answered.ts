// What the window with the meeting does for the timers in other windows of this computer: it tells them the room's time,
// and presses *Next* for the small one, which cannot write.

import { useEffect } from 'react';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { nextItem } from '../../../shared/domain/run/next-item.ts';
import { gapBefore, isOtherDate, isReopening, rehearsedDay } from '../../../shared/domain/run/off-plan.ts';
import { runOrder } from '../../../shared/domain/run/run-order.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { daysAsRun } from '../../../shared/domain/run/running-day.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { isLocked } from '../../session/library/lock.ts';
import { plannedDay } from '../../session/meeting/agenda/day-plan.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { appendPress, hasJustMoved } from '../../session/meeting/run/press.ts';
import { answerTimers } from '../../session/meeting/run/timer-line.ts';
import { readRunners } from '../../session/meeting/run/use-runners.ts';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useUndoToast } from '../../ui/overlays/use-undo-toast.ts';

export function useTimersAnswered(): void {
  const open = useOpenMeeting();
  const services = useServices();
  const toasts = useToasts();
  const showUndo = useUndoToast(open.undo);
  useEffect(() => {
    const canControl = (): boolean =>
      open.access.getState().kind === 'edit' && readRunners(open, services).includesMe;
    const onNext = (from: ItemId | null): void => {
      const { days, run, meta } = open.meeting.getState();
      const now = open.sync.clock.now();
      const state = deriveRun(run);
      // Somebody was quicker, or it is the other half of a double click: one press is enough.
      if (state.item !== from || hasJustMoved(state, now)) return;
      if (!canControl()) return;
      if (isLocked(open.doc)) {
        toasts.show({ text: t('app.edit.locked'), subject: 'meeting' });
        return;
      }
      const zone = meta.timeZone ?? services.ownZone;
      const turn = nextItem(runOrder(daysAsRun(days, state, zone)), state, wallTime(now, zone).date);
      if (!turn) return;
      const to = turn.item.id;
      if (rehearsedDay(days, state, zone, now)) {
        toasts.show({ text: t('timer.rehearsed'), subject: 'meeting' });
        return;
      }
      if (isReopening(days, turn.day, state)) {
        toasts.show({ text: t('timer.reopenInRun'), subject: 'meeting' });
        return;
      }
      if (from === null && isOtherDate(turn.day, state, zone, now)) {
        const date = plannedDay(timeFormat(services, meta.timeZone), turn.day).date('short');
        toasts.show({
          text: t('timer.otherDate', { title: shownTitle(turn.item), date }),
          subject: 'meeting',
        });
        return;
      }
      if (gapBefore({ type: 'next', to }, { days, run }, zone, now)) {
        toasts.show({
          text: t('timer.leftRunning'),
          subject: 'meeting',
        });
        return;
      }
      const press =
        from === null ? ({ type: 'start', item: to } as const) : ({ type: 'next', from, to } as const);
      appendPress(open, services, press);
      showUndo(
        t(from === null ? 'run.toast.started' : 'run.toast.movedOn', { title: shownTitle(turn.item) }),
      );
    };
    return answerTimers(open.id, { offsetMs: open.sync.clock.offsetMs, canControl, onNext });
  }, [open, services, toasts, showUndo]);
}
