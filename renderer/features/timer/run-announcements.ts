// What a screen reader says about the timer. It is derived from the meeting alone, so a change is said once, in every view,
// whoever made it. Ticks are never said.

import type { StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../shared/base/disposer.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { liveLength } from '../../../shared/domain/run/fixed-starts.ts';
import { listedZone } from '../../../shared/domain/run/held-dates.ts';
import { type Clock, clockAt } from '../../../shared/domain/run/run-clock.ts';
import { deriveRun, type RunState } from '../../../shared/domain/run/run-state.ts';
import { endUnit } from '../../../shared/domain/run/run-unit.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { itemTitle } from '../../session/meeting/agenda/item-title.ts';
import { spokenPhase, timerName } from '../../session/meeting/run/clock-words.ts';
import { watchPhases } from '../../session/meeting/run/watch-phases.ts';

export interface RunListener {
  readonly now: () => Instant;
  readonly say: (words: string) => void;
}

interface Reading {
  readonly state: RunState;
  readonly clock: Clock;
}

/** Says what is running, if anything is, and from then on each change. */
export function announceRun(meeting: StoreApi<Meeting>, { now, say }: RunListener): Dispose {
  const read = (): Reading => {
    const { days, run, meta } = meeting.getState();
    const state = deriveRun(run);
    const kind = findItem(days, state.item)?.item.kind ?? 'topic';
    return { state, clock: clockAt(state, liveLength(days, state, listedZone({ meta })), kind, now()) };
  };
  const describe = ({ state, clock }: Reading, before: Reading | null): string => {
    const { days, meta } = meeting.getState();
    const { item, phase } = state;
    if (item === null) {
      if (!before || before.state.phase === phase) return '';
      const unit = endUnit(days, state, listedZone({ meta }));
      return `${phase === 'ended' ? t('run.toast.ended', { unit }) : t('timer.notStarted')}.`;
    }
    // The sentence before the time says that it is paused.
    const time = `${timerName({ ...clock, phase: 'on-time' })}.`;
    const paused = phase === 'paused' ? [t('timer.spoken.paused')] : [];
    if (item !== before?.state.item) {
      const title = itemTitle(days, item);
      return title === null ? '' : [t('timer.spoken.item', { title }), ...paused, time].join(' ');
    }
    if (phase !== before.state.phase) return `${paused[0] ?? t('timer.spoken.resumed')} ${time}`;
    return clock.length === before.clock.length ? '' : time;
  };

  let last: Reading | null = null;
  /** The phase of the clock that the last announcement gave the time for. */
  let covered: Clock['phase'] | null = null;
  const look = (): void => {
    const reading = read();
    const words = describe(reading, last);
    last = reading;
    if (words === '') return;
    covered = reading.clock.phase;
    say(words);
  };
  look();
  // Subscribed first, so that a phase which a press brings about is covered by then.
  const stopChanges = meeting.subscribe((next, before) => {
    if (next.run !== before.run || next.days !== before.days) look();
  });
  const stopPhases = watchPhases(meeting, now, (clock) => {
    const words = clock.phase === covered ? '' : spokenPhase(clock);
    covered = null;
    if (words !== '') say(words);
  });
  return () => {
    stopChanges();
    stopPhases();
  };
}
