// What everybody did to the timer, in words, and the way to take any of it back.

import { useCallback } from 'react';
import { readItemFate } from '../../../../shared/doc/item-fate.ts';
import { readRunSteps, readTakeOvers, undoTakeOver } from '../../../../shared/doc/runners.ts';
import { pressWords } from '../../../../shared/domain/compare/run-cards.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { findPerson } from '../../../../shared/domain/people/aliases.ts';
import type { User } from '../../../../shared/domain/people/known-people.ts';
import { confidentialItems } from '../../../../shared/domain/plan/confidential.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import type { RunStep } from '../../../../shared/domain/run/run-steps.ts';
import { isReset, isStepOf, standingSteps } from '../../../../shared/domain/run/run-steps.ts';
import type { TakeOver } from '../../../../shared/domain/run/runners.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { isLocked } from '../../library/lock.ts';
import { useServices } from '../../services.tsx';
import { useOpenMeeting } from '../meeting-context.tsx';
import type { OpenMeeting } from '../open-meeting.ts';
import { takeBackStep } from './press.ts';

export type TimerEntry = RunStep | TakeOver;

/** The steps and take-overs that stand, oldest first. An overruled End leaves nothing to undo. */
export function readTimerHistory({ doc }: Pick<OpenMeeting, 'doc'>): readonly TimerEntry[] {
  const steps = standingSteps(readRunSteps(doc)).filter(
    ({ presses }) => !presses.some((press) => 'overruled' in press),
  );
  return [...steps, ...readTakeOvers(doc)].sort((a, b) => a.at - b.at);
}

export function entryKey(entry: TimerEntry): string {
  return 'presses' in entry ? entry.id : `${entry.user} ${entry.at}`;
}

export function isOwnEntry(entry: TimerEntry, me: User): boolean {
  return 'presses' in entry ? isStepOf(entry, me) : entry.user === me.user;
}

/** For example "Ben: Moved on to Budget". */
export function entryWords({ doc, meeting }: OpenMeeting, entry: TimerEntry): string {
  if (!('presses' in entry)) return t('run.takeOver.done', { name: entry.name || t('common.somebody') });
  const { days, people, run } = meeting.getState();
  // An undo is named after the press at the end of its chain. Undoing an undo makes that press again.
  let press =
    entry.presses.find(({ type }) => type === 'skip' || (type === 'start' && !isReset(entry))) ??
    entry.presses[0];
  const chain = new Set<RunEvent>();
  while (press?.type === 'undo' && !press.reset && !chain.has(press)) {
    const { event } = press;
    chain.add(press);
    press = run.find(({ id }) => id === event);
  }
  const name = entry.by || t('common.somebody');
  if (!press) return t('run.history.entry', { name, event: t('history.timer.undoneOther') });
  // People share their screens, so a confidential item is named only while it runs.
  const isSecret = (id: ItemId): boolean => confidentialItems(days).has(id) && id !== deriveRun(run).item;
  const event =
    press.type === 'undo' && press.reset
      ? t('run.toast.reset')
      : pressWords(press, run, {
          t,
          isOneDay: days.length <= 1,
          item: (id) =>
            id && isSecret(id)
              ? t('common.confidentialItem')
              : shownTitle((id && readItemFate(doc, id)) ?? { title: '', kind: 'topic' }),
          person: (id) => findPerson(people, id)?.name ?? t('common.somebody'),
        });
  return t('run.history.entry', {
    name,
    event: chain.size % 2 ? t('history.timer.undone', { event }) : event,
  });
}

/** Returns a function that takes an entry back, and says what came of it through `tell`, which is from `useUndoToast`. */
export function useTakeBack(
  tell: (text: string, options?: { readonly step: null }) => void,
): (entry: TimerEntry) => void {
  const open = useOpenMeeting();
  const services = useServices();
  return useCallback(
    (entry) => {
      if (open.access.getState().kind !== 'edit') return;
      if (isLocked(open.doc)) return tell(t('app.edit.locked'), { step: null });
      if (!('presses' in entry)) {
        undoTakeOver(open.doc, entry.user);
        tell(t('common.undone'), { step: null });
      } else if (takeBackStep(open, services, entry))
        tell(
          t(entry.presses.some(({ type }) => type === 'split') ? 'run.history.timeOnly' : 'common.undone'),
        );
      else tell(t('run.history.refused'), { step: null });
    },
    [open, services, tell],
  );
}
