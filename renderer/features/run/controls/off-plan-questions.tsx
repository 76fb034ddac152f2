// Presses that are asked about: they may be one press too many, or hours late, and would spoil what is known of a day.

import { useState } from 'react';
import { readItemFate } from '../../../../shared/doc/item-fate.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { keepsDateIfTimed } from '../../../../shared/domain/run/held-dates.ts';
import type { Gap, Move } from '../../../../shared/domain/run/off-plan.ts';
import { isOtherDate, isReopening } from '../../../../shared/domain/run/off-plan.ts';
import { runOrder } from '../../../../shared/domain/run/run-order.ts';
import { endUnit, runUnit } from '../../../../shared/domain/run/run-unit.ts';
import { dayOfTurn } from '../../../../shared/domain/run/running-day.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { useOpenMeeting, useSync } from '../../../session/meeting/meeting-context.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useRun } from '../run-context.tsx';
import { MomentForm } from '../times/moment-form.tsx';
import form from './length-dialog.module.css';

export function StartQuestion({ item, onClose }: { readonly item: ItemId; readonly onClose: () => void }) {
  const { state, days, zone, times, runners, controls, titleOf } = useRun();
  const { now } = useSync().clock;
  const { meeting } = useOpenMeeting();
  const found = findItem(days, item);
  const held = dayOfTurn(days, state, zone, { item, now: now(), goesOn: false });
  if (!found || !held) return null;
  const day = plannedDay(times, held).date('weekday');
  const unit = runUnit(days);
  const reopens = isReopening(days, held, state);
  const isOther = isOtherDate(held, state, zone, now());
  const keepsDate = keepsDateIfTimed(meeting.getState(), held, zone);
  const [title, label] = reopens
    ? [t('run.reopen.title', { unit }), t('run.reopen.confirm')]
    : isOther
      ? [t('run.otherDate.title', { unit, date: day }), t('run.otherDate.confirm')]
      : [t('run.attendeeStart.title'), t('run.startMeeting')];
  const start = (): void => {
    onClose();
    controls.start(item, true);
  };
  return (
    <Dialog title={title} role="alertdialog" onClose={onClose} size="sm" action={{ label, onPress: start }}>
      <div className={form.form}>
        {reopens && <p>{t('run.reopen.text', { title: titleOf(found.item) })}</p>}
        {!runners.includesMe && <p>{t('run.attendeeStart.text')}</p>}
        {isOther && (
          <p>
            {t(keepsDate ? 'run.otherDate.kept' : 'run.otherDate.text', {
              title: titleOf(found.item),
              date: day,
              today: times.date(now(), 'weekday'),
            })}
          </p>
        )}
      </div>
    </Dialog>
  );
}

/** Asked at the start of a day whose timer was tried before its date. */
export function RehearsalQuestion(props: {
  readonly day: Day;
  readonly item: ItemId;
  readonly onClose: () => void;
}) {
  const { day, item, onClose } = props;
  const { state, times, next, controls, ask } = useRun();
  const close = (act: () => void) => () => {
    onClose();
    act();
  };
  // What would come next is what comes after the rehearsal; an item that somebody picked is meant as it is.
  const first = item === next?.item.id ? (runOrder([day])[0]?.item.id ?? item) : item;
  const keep = () =>
    findItem([day], item) ? controls.start(item, true) : ask({ start: item, rehearsed: null });
  const last = state.stays.at(-1);
  return (
    <Dialog
      title={t('run.rehearsal.title')}
      role="alertdialog"
      onClose={onClose}
      size="sm"
      footer={
        <>
          <Button onPress={close(keep)}>{t('run.rehearsal.keep')}</Button>
          <Button variant="primary" onPress={close(() => controls.reset(first))}>
            {t('run.rehearsal.reset')}
          </Button>
        </>
      }
    >
      {last && t('run.rehearsal.text', { when: times.moment(last.start) })}
    </Dialog>
  );
}

/** Asked before moving on from an item whose timer was left running or paused. */
export function GapQuestion(props: { readonly move: Move; readonly gap: Gap; readonly onClose: () => void }) {
  const { move, gap, onClose } = props;
  const { state, days, zone, times, controls } = useRun();
  const { doc, sync } = useOpenMeeting();
  // Once, at the opening: the range does not change under anybody's hands.
  const [now] = useState(sync.clock.now);
  const item = findItem(days, state.item)?.item ?? (state.item && readItemFate(doc, state.item));
  const title = item ? shownTitle(item) : '';
  const isPaused = state.pausedAt === gap.suggested;
  const [isEnd, unit] = [move.type === 'end', endUnit(days, state, zone)];
  const answer = (endedAt?: Instant) => {
    onClose();
    controls.answer(move, endedAt);
  };
  return (
    <Dialog
      title={isEnd ? t('run.leftRunning.title', { unit }) : t('run.leftRunning.itemTitle')}
      onClose={onClose}
      size="sm"
    >
      <div className={form.form}>
        <p>
          {isPaused
            ? t('run.leftRunning.paused', { title, when: times.moment(gap.suggested) })
            : t('run.leftRunning.text', { title, when: times.moment(gap.since) })}
        </p>
        <MomentForm
          label={t('run.leftRunning.endedAt')}
          act={isEnd ? t('run.end', { unit }) : t('run.leftRunning.continue')}
          times={times}
          range={{ from: gap.since, until: now, near: gap.suggested, at: gap.suggested }}
          onAct={answer}
        >
          <Button onPress={() => answer()}>{t('run.leftRunning.justNow')}</Button>
        </MomentForm>
      </div>
    </Dialog>
  );
}
