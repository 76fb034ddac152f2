import { itemEstimate } from '../../../../shared/domain/plan/plan-times.ts';
import { useMenuCommands } from '../../../session/desktop/menu-commands.ts';
import { useServices } from '../../../session/services.tsx';
import { useRun } from '../run-context.tsx';

/** The timer's controls in the desktop app's Meeting menu. */
export function useRunMenu(): void {
  const { state, days, live, next, previous, readOnly, controls } = useRun();
  const isLive = !readOnly && state.item !== null;
  useMenuCommands(useServices().host, {
    'run-start': !readOnly && !isLive && next && controls.next,
    'run-next': isLive && next && controls.next,
    'run-back': isLive && previous && controls.back,
    'run-pause': isLive && state.phase !== 'paused' && controls.pauseOrResume,
    'run-resume': isLive && state.phase === 'paused' && controls.pauseOrResume,
    'run-extend': isLive && live && itemEstimate(live.item) && (() => controls.extend(5)),
    'run-end': isLive && days.length <= 1 && controls.endDay,
    'run-end-day': isLive && days.length > 1 && controls.endDay,
  });
}
