// Presses that are asked about: they may be one press too many, or hours late, and would spoil what is known of a day.

import { useState } from 'react';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { dueEnd } from '../../../shared/domain/run/off-plan.ts';
import { lengthInRun } from '../../../shared/domain/run/run-length.ts';
import type { RunItem } from '../../../shared/domain/run/run-order.ts';
import { runUnit } from '../../../shared/domain/run/run-unit.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { MINUTE } from '../../../shared/domain/time.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useSync } from '../../session/meeting-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import form from './length-dialog.module.css';
import { MomentForm, momentWord } from './moment-form.tsx';
import { useRun } from './run-context.tsx';

/** Suggested for an item without a planned length. */
const USUAL_LENGTH = 30 * MINUTE;

export function StartQuestion({ item, onClose }: { readonly item: ItemId; readonly onClose: () => void }) {
  const { days, zone, presses } = useRun();
  const { now } = useSync().clock;
  const found = findItem(days, item);
  if (!found) return null;
  const day = formatDate(found.day.date, 'weekday');
  return (
    <Dialog
      title={t('run.otherDate.title', { unit: runUnit(days), date: day })}
      role="alertdialog"
      isOpen
      onOpenChange={(isOpen) => !isOpen && onClose()}
      size="sm"
      footer={
        <>
          <Button onPress={onClose}>{t('common.cancel')}</Button>
          <Button
            variant="primary"
            onPress={() => {
              onClose();
              presses.start(item, true);
            }}
          >
            {t('run.otherDate.confirm')}
          </Button>
        </>
      }
    >
      {t('run.otherDate.text', {
        title: shownTitle(found.item),
        date: day,
        today: formatDate(wallTime(now(), zone).date, 'weekday'),
      })}
    </Dialog>
  );
}

export function EndQuestion({ live, onClose }: { readonly live: RunItem; readonly onClose: () => void }) {
  const { state, days, plans, zone, presses } = useRun();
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
    <Dialog
      title={t('run.leftRunning.title', { unit: runUnit(days) })}
      isOpen
      onOpenChange={(isOpen) => !isOpen && onClose()}
      size="sm"
    >
      <div className={form.form}>
        <p>{t('run.leftRunning.text', { title: shownTitle(live.item), when: momentWord(start, zone) })}</p>
        <MomentForm
          {...{
            label: t('run.leftRunning.endedAt'),
            act: t('run.end', { unit: runUnit(days) }),
            zone,
            from: start,
            until: now,
            onAct: end,
          }}
          at={Math.min(due ?? start + USUAL_LENGTH, now) as Instant}
        >
          <Button onPress={() => end(now)}>{t('run.leftRunning.justNow')}</Button>
        </MomentForm>
      </div>
    </Dialog>
  );
}

/** Asked before moving on from an item whose timer was left running. */
export function ItemEndQuestion(props: {
  readonly live: RunItem;
  readonly next: ItemId;
  readonly onClose: () => void;
}) {
  const { live, next, onClose } = props;
  const { state, zone, presses } = useRun();
  const [now] = useState(useSync().clock.now);
  const start = state.startedAt ?? now;
  const planned = start + state.pausedFor + (lengthInRun(live.item, state).low || USUAL_LENGTH);
  return (
    <Dialog
      title={t('run.leftRunning.itemTitle')}
      isOpen
      onOpenChange={(isOpen) => !isOpen && onClose()}
      size="sm"
    >
      <div className={form.form}>
        <p>{t('run.leftRunning.text', { title: shownTitle(live.item), when: momentWord(start, zone) })}</p>
        <MomentForm
          label={t('run.leftRunning.endedAt')}
          act={t('run.leftRunning.continue')}
          zone={zone}
          from={start}
          until={now}
          at={planned as Instant}
          onAct={(at) => {
            onClose();
            presses.continueAfter(at, next);
          }}
        >
          <Button
            onPress={() => {
              onClose();
              presses.start(next, true);
            }}
          >
            {t('run.leftRunning.justNow')}
          </Button>
        </MomentForm>
      </div>
    </Dialog>
  );
}
