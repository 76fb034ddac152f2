import { useEffect, useState } from 'react';
import { secondsFrom } from '../../../../shared/domain/run/run-clock.ts';
import type { RunState } from '../../../../shared/domain/run/run-state.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { createTicker, type Ticker } from './ticker.ts';

/** The clock of a view that shows a run; `now` is the room's time. */
export function useRunTicker(now: () => Instant, state: RunState): Ticker {
  const [ticker] = useState(() => createTicker(now));
  const from = secondsFrom(state);
  useEffect(() => ticker.countFrom(from), [ticker, from]);
  return ticker;
}
