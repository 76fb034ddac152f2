// The rarer things that can be done to the run right now, once for the clock's menu and for the palette.

import { useMemo } from 'react';
import { itemEstimate } from '../../../shared/domain/plan/plan-times.ts';
import { runUnit } from '../../../shared/domain/run/run-unit.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import type { ViewCommand } from '../../ui/view-commands.tsx';
import { useRun } from './run-context.tsx';
import { TIMES } from './times-view.tsx';

export function useRunActs(): readonly ViewCommand[] {
  const { state, days, live, next, previous, readOnly, presses, ask, show } = useRun();
  return useMemo(() => {
    const times = { id: 'run-times', label: 'Planned vs. actual', run: () => show(TIMES) };
    if (readOnly || state.item === null) return [times];
    return [
      previous && {
        id: 'run-back',
        label: `Back to ${shownTitle(previous.item)}`,
        keys: 'Ctrl Shift ↵',
        run: presses.back,
      },
      next && {
        id: 'run-skip',
        label: `Skip ${shownTitle(next.item)}`,
        keys: 'Ctrl Shift .',
        run: () => presses.skip(next.item.id),
      },
      live &&
        itemEstimate(live.item) && {
          id: 'run-length',
          label: 'Change the length...',
          run: () => ask('length'),
        },
      live && { id: 'run-replan', label: `Re-plan the ${runUnit(days)}...`, run: () => ask('replan') },
      next && { id: 'run-end', label: `End ${runUnit(days)}`, run: presses.endDay },
      times,
    ].filter((act) => act !== null);
  }, [state.item, days, live, next, previous, readOnly, presses, ask, show]);
}
