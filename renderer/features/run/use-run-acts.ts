// The rarer things that can be done to the run right now, once for the clock's menu and for the palette.

import { useMemo } from 'react';
import { itemEstimate } from '../../../shared/domain/plan/plan-times.ts';
import { runUnit } from '../../../shared/domain/run/run-unit.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { ViewCommand } from '../../ui/view-commands.tsx';
import { useRun } from './run-context.tsx';
import { TIMES } from './times-view.tsx';

export function useRunActs(): readonly ViewCommand[] {
  const { state, days, live, next, previous, readOnly, presses, ask, show } = useRun();
  return useMemo(() => {
    const times = { id: 'run-times', label: t('run.times.title'), run: () => show(TIMES) };
    if (readOnly || state.phase === 'before') return [times];
    const reset = { id: 'run-reset', label: t('run.reset'), run: () => presses.reset() };
    if (state.phase === 'ended') return [times, reset];
    return [
      previous && {
        id: 'run-back',
        label: t('run.backTo', { title: shownTitle(previous.item) }),
        keys: 'Ctrl Shift ↵',
        run: presses.back,
      },
      next && {
        id: 'run-skip',
        label: t('run.skipNamed', { title: shownTitle(next.item) }),
        keys: 'Ctrl Shift .',
        run: () => presses.skip(next.item.id),
      },
      live &&
        itemEstimate(live.item) && {
          id: 'run-length',
          label: t('run.duration.open'),
          run: () => ask('length'),
        },
      live && { id: 'run-replan', label: t('run.replan.open'), run: () => ask('replan') },
      next && { id: 'run-end', label: t('run.end', { unit: runUnit(days) }), run: presses.endDay },
      times,
      reset,
    ].filter((act) => act !== null);
  }, [state.phase, days, live, next, previous, readOnly, presses, ask, show]);
}
