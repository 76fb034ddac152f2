import { useEffect, useMemo, useState } from 'react';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { latestPress } from '../../../shared/domain/run/run-clock.ts';
import type { RunState } from '../../../shared/domain/run/run-state.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { createSteadyClock } from '../../session/meeting/room/steady-clock.ts';
import { clockMemory } from '../../session/meeting/run/timer-memory.ts';
import { useServices } from '../../session/services.tsx';

/** The time, read again every `every` ms on the full multiple, so that all seconds on screen change together. */
export function useClock(every: number): Instant {
  return useTicking(useServices().now, every);
}

/** The time that a running meeting's timer goes by, once a second. */
export function useTimerTime(id: MeetingId, run: RunState): Instant {
  const wall = useServices().now;
  const pressed = latestPress(run);
  const now = useMemo(() => {
    const memory = clockMemory(id);
    const clock = createSteadyClock({ mono: () => performance.now(), wall, memory });
    clock.setTimer(pressed, memory.read() === null);
    return () => Math.round(clock.now()) as Instant;
  }, [id, wall, pressed]);
  return useTicking(now, 1000);
}

function useTicking(now: () => Instant, every: number): Instant {
  const [time, setTime] = useState(now);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout>;
    const tick = () => {
      const at = now();
      setTime(at);
      timer = setTimeout(tick, every - (at % every));
    };
    tick();
    return () => clearTimeout(timer);
  }, [now, every]);
  return time;
}
