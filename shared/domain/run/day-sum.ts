// The forecast of a running day is a sum: each item starts when the one before it has had its duration, and a pinned start
// that is still ahead holds. The agenda, the delay, the end, Adjust schedule and the reminders all read this one sum.

import { parseEstimate } from '../plan/estimate.ts';
import { itemEstimate } from '../plan/plan-times.ts';
import { type Duration, type Instant, MINUTE, minutes } from '../time.ts';
import type { FixedTurn } from './fixed-starts.ts';
import { lengthInRun } from './run-length.ts';
import { minutesOf } from './run-report.ts';
import { elapsedAt, type RunState } from './run-state.ts';

export interface Term extends FixedTurn {
  /** The item's pinned start is still ahead. */
  readonly kept: boolean;
  /** The whole minutes that are still to come of it. */
  readonly minutes: number;
  /** For the last slot of a round, the minutes that the round has for its slots without a duration. */
  readonly shared: number;
}

export interface SummedTerm extends Term {
  /** When the item before it ends. */
  readonly arrival: Instant;
  readonly start: Instant;
  /** The minutes by which the items before it run past its kept start. */
  readonly short: number;
  /** False if its turn would come only at or after the kept start that follows it. */
  readonly reached: boolean;
}

export function termsOf(turns: readonly FixedTurn[], run: RunState, now: Instant): readonly Term[] {
  const rest = ({ item }: FixedTurn): number =>
    Math.max(0, minutesOf(lengthInRun(item, run)) - minutesOf(run.done.get(item.id)?.spent ?? minutes(0)));
  const shared = (turn: FixedTurn): number => {
    const round = turn.block.items.find(({ id }) => id === turn.round);
    if (!round || !parseEstimate(round.duration)) return 0;
    const toCome = turns.filter((each) => each.round === round.id);
    if (toCome.at(-1) !== turn || toCome.every(({ item }) => itemEstimate(item))) return 0;
    const used = round.slots.map((slot) =>
      slot.id === run.item
        ? Math.max(elapsedAt(run, now), lengthInRun(slot, run))
        : (run.done.get(slot.id)?.spent ?? 0),
    );
    const left = used.reduce((sum, length) => sum - length, lengthInRun(round, run)) as Duration;
    return Math.max(0, minutesOf(left) - toCome.reduce((sum, each) => sum + rest(each), 0));
  };
  return turns.map((turn) => ({
    ...turn,
    kept: turn.pin !== null && turn.pin >= now,
    minutes: rest(turn),
    shared: shared(turn),
  }));
}

export function addUp(
  liveEnd: Instant,
  terms: readonly Term[],
): { readonly terms: readonly SummedTerm[]; readonly end: Instant } {
  let [cursor, end] = [liveEnd, liveEnd];
  const summed = terms.map((term, index): SummedTerm => {
    const [arrival, length] = [cursor, minutes(term.minutes + term.shared)];
    const start = (term.kept && term.pin) || arrival;
    const limit = terms.find(({ kept }, later) => kept && later > index)?.pin ?? Number.POSITIVE_INFINITY;
    cursor = (start + length) as Instant;
    // A pinned Close stops nobody: the day ends when the items before it do.
    end = term.item.kind === 'close' ? ((Math.max(start, arrival) + length) as Instant) : cursor;
    const short = Math.max(0, delay(arrival, start) / MINUTE);
    return { ...term, arrival, start, short, reached: term.kept || start < limit };
  });
  return { terms: summed, end };
}

/** Clocks drop their seconds, so a delay does too: it is then the difference of the times on screen. */
export function delay(expected: Instant, due: Instant): Duration {
  return minutes(Math.floor(expected / MINUTE) - Math.floor(due / MINUTE));
}
