import { useHashLocation } from 'wouter/use-hash-location';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { TimerWindow } from '../../../shared/ipc/timer-window.ts';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import { ErrorBoundary } from '../errors/error-boundary.tsx';
import { meetingPath } from './paths.ts';

const TIMERS = {
  timer: lazyCode(async () => (await import('../../features/timer/timer-view.tsx')).TimerView),
  mini: lazyCode(async () => (await import('../../features/timer/mini-timer.tsx')).MiniTimer),
};

/** A window with a timer in it has nothing around the clock: no bar, no palette, no keys of the app. */
export function TimerPlace({ timer }: { readonly timer: TimerWindow }) {
  const [, go] = useHashLocation();
  const id = timer.meeting as MeetingId;
  const leave = () => {
    window.close();
    // Only a window that was opened for the timer may close itself.
    if (!window.closed) go(meetingPath(id, 'run'));
  };
  return (
    <ErrorBoundary resetKey={id}>
      <LazyView code={TIMERS[timer.kind]} props={{ id, onLeave: leave }} waiting={null} />
    </ErrorBoundary>
  );
}
