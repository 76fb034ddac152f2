// "Start day 1": offered in the day's menu, and as the primary button of the bar from one hour before the first item.
// While the meeting runs, that button leads to the running item.

import { Play } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useLocation } from 'wouter';
import type { TimeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { DayId, ItemId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { isDueToStart, isOtherDate, isReopening, rehearsedDay } from '../../../shared/domain/run/off-plan.ts';
import { runOrder } from '../../../shared/domain/run/run-order.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { type Instant, MINUTE } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { plannedDay } from '../../session/meeting/agenda/day-plan.ts';
import { submitEntries } from '../../session/meeting/agenda/submit-entries.ts';
import { useMeeting, useOpenMeeting, useSync } from '../../session/meeting/meeting-context.tsx';
import { appendPress } from '../../session/meeting/run/press.ts';
import { toStart, toWrite } from '../../session/meeting/run/to-write.ts';
import { readRunners, useRunners } from '../../session/meeting/run/use-runners.ts';
import { useTimeFormat } from '../../session/meeting/use-time-format.ts';
import { useServices } from '../../session/services.tsx';
import { InBar } from '../../ui/bar-slot.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { holdTyping } from '../../ui/hold-typing.ts';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { usePlan } from './plan-context.tsx';

/** Tells what starts a day at this moment; `null` where there is nothing to start: no item, or something runs already. */
export function useStartDay(): (day: DayId) => { readonly label: string; readonly act: () => void } | null {
  const { ownZone, read, readOnly, itemPath } = usePlan();
  const times = useTimeFormat();
  const open = useOpenMeeting();
  const services = useServices();
  const { now } = useSync().clock;
  const toasts = useToasts();
  const [, navigate] = useLocation();
  return (day) => {
    const first = readOnly ? null : firstPress(read(), day, times, now());
    if (!first) return null;
    const { includesMe } = readRunners(open, services);
    if (!includesMe && deriveRun(read().run).phase !== 'before') return null;
    return {
      label: first.label,
      act: () =>
        start(submitEntries(open, { ...services, times }, first.item, (text) => toasts.show({ text }))),
    };

    function start(item: ItemId): void {
      const { days, meta, run } = read();
      const state = deriveRun(run);
      const reopens = days.some((each) => each.id === day && isReopening(days, each, state));
      const rehearsed = rehearsedDay(days, state, meta.timeZone ?? ownZone, now());
      // Run asks whether it is meant, or what becomes of the rehearsal's times.
      if (!includesMe || reopens || rehearsed?.id === day)
        return void navigate(itemPath(item), { state: toStart(item) });
      appendPress(open, services, { type: 'start', item });
      holdTyping({ changesView: true });
      navigate(itemPath(item), { state: toWrite(item) });
    }
  };
}

/** What starting a day would start, in the words for it. */
function firstPress(
  { days, meta, run }: Meeting,
  day: DayId,
  times: TimeFormat,
  now: Instant,
): { readonly item: ItemId; readonly label: string } | null {
  const index = days.findIndex(({ id }) => id === day);
  const [first] = runOrder(days.slice(index, index + 1));
  const state = deriveRun(run);
  if (meta.template || !first || state.item !== null) return null;
  const { id } = first.item;
  const isOther = isOtherDate(first.day, state, meta.timeZone ?? times.ownZone, now);
  const values = { days: days.length, number: index + 1, date: plannedDay(times, first.day).date('short') };
  return { item: id, label: t(isOther ? 'plan.start.today' : 'plan.start.asPlanned', values) };
}

/** In the top bar while a day is about to begin, should have begun, or runs. */
export function StartDayButton() {
  const { ownZone } = usePlan();
  const at = useMinute();
  const due = useMeeting(({ days, meta, run }) => {
    const state = deriveRun(run);
    return days.find((day) => isDueToStart(day, state, meta.timeZone ?? ownZone, at))?.id ?? null;
  });
  const running = useMeeting(({ run }) => deriveRun(run).item);
  return running ? <RunningButton item={running} /> : due && <DueButton day={due} />;
}

function RunningButton({ item }: { readonly item: ItemId }) {
  const { itemPath } = usePlan();
  const [, navigate] = useLocation();
  return (
    <InBar>
      <Button variant="primary" icon={<Play />} onPress={() => navigate(itemPath(item))}>
        {t('plan.start.running')}
      </Button>
    </InBar>
  );
}

function DueButton({ day }: { readonly day: DayId }) {
  const startOf = useStartDay();
  const { includesMe } = useRunners();
  const label = useMeeting(() => startOf(day)?.label);
  if (label === undefined) return null;
  return (
    <InBar>
      <Button variant={includesMe ? 'primary' : 'quiet'} icon={<Play />} onPress={() => startOf(day)?.act()}>
        {label}
      </Button>
    </InBar>
  );
}

/** The present, once a minute. */
function useMinute(): Instant {
  const { now } = useSync().clock;
  const [at, setAt] = useState(now);
  useEffect(() => {
    const timer = setInterval(() => setAt(now()), MINUTE);
    return () => clearInterval(timer);
  }, [now]);
  return at;
}
