// How long the items of a meeting last against their plan, learnt from those that are over. Knows no clock.

import type { Day } from '../meeting.ts';
import { itemEstimate } from '../plan/plan-times.ts';
import { lengthInRun } from './run-length.ts';
import { runOrder } from './run-order.ts';
import { isOpen, type RunState } from './run-state.ts';

/** How long an item lasts, in parts of its planned length: 1.1 is ten in a hundred more. */
export interface UsualPace {
  readonly low: number;
  readonly likely: number;
  readonly high: number;
}

/** What is assumed of a group that nothing is known of; it stays among what is learnt, so that one item proves little. */
const ASSUMED = [0.9, 1, 1.1] as const;
/** An item that took twice its time or none says no more than this about the next one. */
const [LEAST, MOST] = [0.5, 2] as const;

/** The middle half of what has been seen, and its middle. Breaks, and items without a length, say nothing. */
export function usualPace(days: readonly Day[], run: RunState): UsualPace {
  const seen = runOrder(days).flatMap(({ item }) => {
    // Who was given less time kept to that: the items to come are measured by their shorter lengths too.
    const planned = Math.min(itemEstimate(item)?.low ?? 0, lengthInRun(item, run).low);
    const spent = run.done.get(item.id)?.spent;
    const isOver = spent !== undefined && item.id !== run.item && !isOpen(run, item.id);
    if (!isOver || item.kind === 'break' || planned <= 0) return [];
    return Math.min(MOST, Math.max(LEAST, spent / planned));
  });
  const sorted = [...seen, ...ASSUMED].sort((a, b) => a - b);
  const at = (part: number) => sorted[Math.ceil(part * sorted.length) - 1] ?? 1;
  // Of two middle values the one nearer the plan, so that one quick item proves as little as one slow item.
  const likely = Math.min(Math.max(1, at(0.5)), sorted[Math.floor(sorted.length / 2)] ?? 1);
  return { low: at(0.25), likely, high: at(0.75) };
}
