import { useEffect } from 'react';
import { computerZone } from '../../../shared/domain/calendar/zones.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { liveLength } from '../../../shared/domain/run/fixed-starts.ts';
import { clockAt } from '../../../shared/domain/run/run-clock.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import type { Instant, TimeZone } from '../../../shared/domain/time.ts';
import type { Progress } from '../../../shared/ipc/contract.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';

/** A bar of some forty pixels has no use for more. */
const LOOK_EVERY = 5_000;

/** How much of the live item is over, on the app's icon in the taskbar or dock. */
export function useTaskbar(): void {
  const { meeting, sync } = useOpenMeeting();
  const { host } = useServices();
  useEffect(() => {
    if (host.kind !== 'desktop') return;
    const show = () => {
      const state = meeting.getState();
      host.showProgress(progressOf(state, sync.clock.now(), state.meta.timeZone));
    };
    show();
    const timer = setInterval(show, LOOK_EVERY);
    const off = meeting.subscribe((next, before) => {
      if (next.run !== before.run) show();
    });
    return () => {
      clearInterval(timer);
      off();
      host.showProgress(null);
    };
  }, [host, meeting, sync]);
}

/** `null` where nothing runs, or nothing that has a length. */
export function progressOf(
  { days, run }: Pick<Meeting, 'days' | 'run'>,
  now: Instant,
  zone: TimeZone | null = null,
): Progress | null {
  const running = deriveRun(run);
  const item = findItem(days, running.item)?.item;
  if (!item) return null;
  const { length, elapsed, phase } = clockAt(
    running,
    liveLength(days, running, zone ?? computerZone()),
    item.kind,
    now,
  );
  if (length === null) return null;
  const state = phase === 'over' ? 'over' : phase === 'paused' ? 'paused' : 'running';
  return { part: Math.min(1, elapsed / Math.max(1, length)), state };
}
