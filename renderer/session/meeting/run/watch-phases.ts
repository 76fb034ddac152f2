// Tells when the clock of the live item comes to another phase, on any view and without ticking: it sleeps until the next
// one is due, and looks anew when the run or the agenda changes.

import type { StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { AgendaItem, Meeting } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { liveLength } from '../../../../shared/domain/run/fixed-starts.ts';
import { listedZone } from '../../../../shared/domain/run/held-dates.ts';
import { type Clock, clockAt, wrapUpAt } from '../../../../shared/domain/run/run-clock.ts';
import { deriveRun, elapsedAt } from '../../../../shared/domain/run/run-state.ts';
import { type Instant, MINUTE } from '../../../../shared/domain/time.ts';
import { setUnthrottledTimer } from '../../../platform/unthrottled-timer.ts';

/** Timers may fire a moment early; milliseconds. */
const JUST_AFTER = 20;
/** Timers stand still while the computer sleeps, so none is set for longer. */
const LONGEST_WAIT = 10_000;

export function watchPhases(
  meeting: StoreApi<Meeting>,
  now: () => Instant,
  onPhase: (clock: Clock, item: AgendaItem) => void,
): Dispose {
  let cancel: Dispose = () => {};
  let seen: string | null = null;

  function look(): void {
    cancel();
    const { days, run, meta } = meeting.getState();
    const state = deriveRun(run);
    const item = findItem(days, state.item)?.item;
    if (!item || state.phase !== 'running') return;
    const at = now();
    const clock = clockAt(state, liveLength(days, state, listedZone({ meta })), item.kind, at);
    const phase = `${state.startEvent} ${clock.phase}`;
    // What is so when the meeting is opened is on the screen; only what begins is told.
    const isNew = seen !== null && seen !== phase;
    seen = phase;
    const wait = untilNext(clock);
    // The clock shows whole seconds; this one has begun already.
    const begun = elapsedAt(state, at) - clock.elapsed;
    if (wait !== null) cancel = setUnthrottledTimer(look, Math.min(wait - begun + JUST_AFTER, LONGEST_WAIT));
    // Last, so that a listener that throws does not stop the later phases.
    if (isNew) onPhase(clock, item);
  }

  look();
  const off = meeting.subscribe((next, before) => {
    if (next.run !== before.run || next.days !== before.days) look();
  });
  return () => {
    cancel();
    off();
  };
}

/** Milliseconds until the next phase may begin; `null` when none is to come. */
function untilNext({ length, remaining }: Clock): number | null {
  if (length === null || remaining === null) return null;
  const waits = [wrapUpAt(length), MINUTE, 0].map((left) => remaining - left).filter((wait) => wait > 0);
  return waits.length === 0 ? null : Math.min(...waits);
}
