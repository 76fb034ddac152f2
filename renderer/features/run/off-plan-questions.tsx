// Two presses that are asked about: they may be one press too many, or hours late, and would spoil what is known of a day.

import { useState } from 'react';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { findItem, titleOf } from '../../../shared/domain/plan/find-item.ts';
import { dueEnd } from '../../../shared/domain/run/off-plan.ts';
import type { RunItem } from '../../../shared/domain/run/run-order.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { useSync } from '../../session/meeting-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import form from './length-dialog.module.css';
import { MomentForm, momentWord } from './moment-form.tsx';
import { useRun } from './run-context.tsx';

export function StartQuestion({ item, onClose }: { readonly item: ItemId; readonly onClose: () => void }) {
  const { days, zone, presses } = useRun();
  const { now } = useSync().clock;
  const found = findItem(days, item);
  if (!found) return null;
  const day = formatDate(found.day.date, 'weekday');
  return (
    <Dialog
      title={`Start ${day} today?`}
      role="alertdialog"
      isOpen
      onOpenChange={(isOpen) => !isOpen && onClose()}
      size="sm"
      footer={
        <>
          <Button onPress={onClose}>Cancel</Button>
          <Button
            variant="primary"
            onPress={() => {
              onClose();
              presses.start(item, true);
            }}
          >
            Start today
          </Button>
        </>
      }
    >
      {titleOf(found.item)} is planned for {day}. Today is {formatDate(wallTime(now(), zone).date, 'weekday')}
      .
    </Dialog>
  );
}

export function EndQuestion({ live, onClose }: { readonly live: RunItem; readonly onClose: () => void }) {
  const { state, plans, zone, presses } = useRun();
  const { clock } = useSync();
  // Once, at the opening: the offers do not change under anybody's hands.
  const [now] = useState(clock.now);
  const plan = plans.get(live.day.id);
  const due = plan ? dueEnd(live, plan, state, zone) : null;
  const start = state.startedAt ?? now;
  const end = (at: Instant) => {
    onClose();
    presses.endDay(at);
  };
  return (
    <Dialog title="When did the day end?" isOpen onOpenChange={(isOpen) => !isOpen && onClose()} size="sm">
      <div className={form.form}>
        <p>
          {titleOf(live.item)} has been live since {momentWord(start, zone)}.
        </p>
        <MomentForm
          {...{ label: 'Ended at', act: 'End day', zone, from: start, until: now, onAct: end }}
          at={due !== null && due < now ? due : now}
        >
          <Button onPress={() => end(now)}>Just now</Button>
        </MomentForm>
      </div>
    </Dialog>
  );
}
