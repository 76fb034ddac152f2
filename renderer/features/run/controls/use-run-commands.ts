// The rarer things that can be done to the run right now, once for the clock's menu and for the palette.

import { useMemo } from 'react';
import { keptOffset } from '../../../../shared/domain/run/pace-warning.ts';
import { endUnit, runUnit } from '../../../../shared/domain/run/run-unit.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { NEW_ITEM } from '../../../editor/next-item-context.ts';
import type { OpenMeeting } from '../../../session/meeting/open-meeting.ts';
import { canBreak } from '../../../session/meeting/run/break-now.ts';
import { isOwnEntry, readTimerHistory } from '../../../session/meeting/run/timer-history.ts';
import { useRunnerValue } from '../../../session/meeting/run/use-runners.ts';
import type { Services } from '../../../session/services.tsx';
import { KEYS } from '../../../ui/keyboard/shortcuts.ts';
import type { ViewCommand } from '../../../ui/keyboard/view-commands.tsx';
import { useRun } from '../run-context.tsx';
import { TIMES } from '../times/times-view.tsx';

export function useRunCommands(): readonly ViewCommand[] {
  const { state, days, plans, zone, live, limit, next, previous, readOnly, canControl, controls, ask, show } =
    useRun();
  const { skippable, shown, titleOf } = useRun();
  // The key skips the item on screen if it can, and else the next one.
  const isKeyForLive = skippable !== null && skippable === shown?.item.id;
  // An item that has had time cannot be skipped.
  const toSkip = next && !state.done.has(next.item.id) ? next : null;
  const hasHistory = useRunnerValue(hasOthersSteps);
  const plan = live && plans.get(live.day.id);
  const offset = live && plan ? keptOffset({ day: live.day, plan, run: state, zone }) : null;
  const hasLength = limit !== null;
  const unit = endUnit(days, state, zone);
  const resetUnit = runUnit(days);
  return useMemo(() => {
    const times = { id: 'run-times', label: t('run.times.title'), run: () => show(TIMES) };
    const takeOver = { id: 'run-take-over', label: t('run.takeOver.open'), run: () => ask('take-over') };
    const newItem = { id: NEW_ITEM, label: t('editor.newItem.open'), run: () => ask('new-item') };
    if (!canControl) return readOnly ? [times] : [newItem, times, takeOver];
    const history = hasHistory
      ? [{ id: 'run-history', label: t('run.history.open'), run: () => ask('history') }]
      : [];
    const start = next ? [{ id: 'run-start', label: t('run.startMeeting'), run: controls.next }] : [];
    if (state.phase === 'before') return [...start, newItem, times, ...history];
    const reset = {
      id: 'run-reset',
      label: t('run.reset', { unit: resetUnit }),
      run: () => controls.reset(),
    };
    if (state.phase === 'ended') return [newItem, times, ...history, reset];
    return [
      previous && {
        id: 'run-back',
        label: t('run.backTo', { title: titleOf(previous.item) }),
        keys: 'Ctrl Shift ↵',
        run: controls.back,
      },
      live && skippable
        ? {
            id: 'run-skip-live',
            label: t('run.skipRunning', { title: titleOf(live.item) }),
            ...(isKeyForLive && { keys: KEYS.skip }),
            run: () => controls.skip(skippable),
          }
        : null,
      toSkip && {
        id: 'run-skip',
        label: t('run.skipNamed', { title: titleOf(toSkip.item) }),
        ...(!isKeyForLive && { keys: KEYS.skip }),
        run: () => controls.skip(toSkip.item.id),
      },
      newItem,
      hasLength ? { id: 'run-length', label: t('run.duration.open'), run: () => ask('length') } : null,
      live && { id: 'run-replan', label: t('run.replan.open'), run: () => ask('replan') },
      live && offset !== null
        ? { id: 'run-shift', label: t('run.pace.move'), run: () => controls.shift(live.day.id, offset) }
        : null,
      next && { id: 'run-end', label: t('run.end', { unit }), run: controls.endDay },
      times,
      ...history,
      reset,
    ].filter((act) => act !== null);
  }, [
    state.phase,
    unit,
    resetUnit,
    live,
    skippable,
    isKeyForLive,
    hasLength,
    offset,
    next,
    toSkip,
    previous,
    readOnly,
    canControl,
    hasHistory,
    controls,
    ask,
    show,
    titleOf,
  ]);
}

function hasOthersSteps(open: OpenMeeting, { me }: Services): boolean {
  return readTimerHistory(open).some((entry) => !isOwnEntry(entry, me));
}

/** For the palette only: the clock has buttons for these. */
export function useClockCommands(): readonly ViewCommand[] {
  const { state, days, zone, live, next, limit, canControl, controls } = useRun();
  const hasBreak = canBreak({ live });
  // Before the last item, `useRunCommands` has it.
  const end = state.item !== null && !next && t('run.end', { unit: endUnit(days, state, zone) });
  const hasLength = limit !== null;
  return useMemo(() => {
    if (!canControl || state.phase === 'ended') return [];
    const command = (name: 'next' | 'pause' | 'addFive', run: () => void): ViewCommand => ({
      id: `run-${name}`,
      label: t(`app.keys.${name}`),
      keys: KEYS[name],
      run,
    });
    return [
      command('next', controls.next),
      command('pause', controls.pauseOrResume),
      ...(hasLength ? [command('addFive', () => controls.extend(5))] : []),
      ...(hasBreak ? [{ id: 'run-break', label: t('run.breakNow'), run: controls.breakNow }] : []),
      ...(end ? [{ id: 'run-end', label: end, run: controls.endDay }] : []),
    ];
  }, [state.phase, hasLength, hasBreak, end, canControl, controls]);
}
