// Paces the dialling of stand-ins in a large meeting. All devices try them in the same order, so they meet on the first that
// answers and never dial the rest. Each is tried for a while, and then takes turns with the others that do not answer.

import { debounce, throttle } from '../../../../shared/base/debounce.ts';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { MAX_UNANSWERED } from '../../../../shared/invite/stand-in.ts';

export interface DialFacts {
  /** The stand-ins whose holders this device does not meet elsewhere, sorted. */
  readonly wanted: readonly string[];
  readonly answering: Pick<ReadonlySet<string>, 'has'>;
  /** How many other devices it meets. */
  readonly met: number;
  /** In a small meeting all are dialled at once. */
  readonly isSmall: boolean;
}

export interface DialQueue {
  /** The stand-ins to dial, or to stay connected to. */
  select(facts: DialFacts): readonly string[];
  /** Queues those again that are waiting for their turn. */
  retry(): void;
  readonly stop: Dispose;
}

const STEP_MS = 3_000;
const MAX_BATCH = 8;
const FIRST_TRY_MS = 30_000;
const TURN_MS = 60_000;

/** `onDue` asks for a call of `select`. */
export function createDialQueue(onDue: () => void): DialQueue {
  /** The step in which each was queued. */
  const queued = new Map<string, number>();
  /** When each was first dialled, or last seen to answer. */
  const tried = new Map<string, number>();
  let resting: readonly string[] = [];
  let [step, handledStep, metBefore, metAtStep, triedAlone] = [0, 0, 0, 0, 0];
  const nextTurn = throttle(onDue, FIRST_TRY_MS);
  const nextStep = debounce(() => {
    step += 1;
    onDue();
  }, STEP_MS);

  /** The latest come first: their holders were here a moment ago. */
  function dequeue(count: number, lastStep: number): void {
    const due = [...queued].filter(([, at]) => at <= lastStep);
    due.sort(([a, aStep], [b, bStep]) => bStep - aStep || (a < b ? -1 : 1));
    for (const [address] of due.slice(0, count)) {
      queued.delete(address);
      tried.set(address, performance.now());
      triedAlone += 1;
    }
  }

  function advance({ met, isSmall }: DialFacts): void {
    const isDue = step > handledStep || (met === 0 && metBefore > 0);
    if (isSmall) dequeue(queued.size, step);
    else if (isDue && met === 0) dequeue(Math.min(triedAlone || 1, MAX_BATCH), step);
    // While others are still arriving, the holder may be among them. Each gets at least a whole step for that.
    else if (isDue && met <= metAtStep) dequeue(1, step - 2);
    if (isDue) metAtStep = met;
    if (met > 0) triedAlone = 0;
    [handledStep, metBefore] = [step, met];
    if (queued.size > 0 && (isDue || !nextStep.isPending())) nextStep();
  }

  return {
    select: (facts) => {
      const { wanted, answering } = facts;
      const [kept, now] = [new Set(wanted), performance.now()];
      for (const map of [queued, tried])
        for (const address of map.keys()) if (!kept.has(address)) map.delete(address);
      for (const address of wanted) {
        if (answering.has(address)) tried.set(address, now);
        else if (!tried.has(address) && !queued.has(address)) queued.set(address, step);
      }
      advance(facts);
      const silent = wanted.filter((address) => now - (tried.get(address) ?? now) >= FIRST_TRY_MS);
      // Turns go by the clock, so that all the meetings of a series dial the same computers.
      const shift = Math.floor(now / TURN_MS) * MAX_UNANSWERED;
      resting = silent.filter((_, at) => (at + shift) % silent.length >= MAX_UNANSWERED);
      if (tried.size > MAX_UNANSWERED) nextTurn();
      return wanted.filter((address) => tried.has(address) && !resting.includes(address));
    },
    retry: () => {
      for (const address of resting) tried.delete(address);
    },
    stop: () => {
      nextStep.cancel();
      nextTurn.cancel();
    },
  };
}
