import type { DayId, EventId, ItemId, PersonId } from '../ids.ts';
import type { StoredPlan } from '../plan/plan-schema.ts';
import type { Instant } from '../time.ts';

/** Who steers the meeting and who writes; both are handed over while it runs. */
export type RunRole = 'chair' | 'note-taker';

/** Minutes that an item gets more, or with a negative number less. */
export interface LengthChange {
  readonly item: ItemId;
  readonly minutes: number;
  /** Of an item that left the day, and gave all its time: what it stood behind. */
  readonly after?: ItemId;
}

/** One press in the run of a meeting. The log only grows; clocks are derived from it (run-state.ts), never stored. */
export type RunEvent = {
  readonly id: EventId;
  readonly at: Instant;
  /** Name of who pressed, as known at that moment. */
  readonly by: string;
} /** The `start` or `next` that first times a day has its `plan` (counting-plan.ts). */ & (
  | { readonly type: 'start'; readonly item: ItemId; readonly plan?: StoredPlan }
  /** `from` is what the presser saw live, as in `next`; the oldest stored presses lack it. */
  | { readonly type: 'pause' | 'resume'; readonly from?: ItemId | null }
  /** `overruled` is set when a document is read, if the meeting went on regardless (overruled-ends.ts). */
  | { readonly type: 'end'; readonly from?: ItemId | null; readonly overruled?: true }
  /**
   * `from` is what the presser saw running: two chairs who press at once advance once. `interrupts`: `to` is a break, and `from`
   * comes next after it.
   */
  | {
      readonly type: 'next';
      readonly from: ItemId;
      readonly to: ItemId;
      readonly interrupts?: true;
      readonly plan?: StoredPlan;
    }
  /** Returns to an item that had time already; the one that is left waits for its turn again. */
  | { readonly type: 'back'; readonly from: ItemId; readonly to: ItemId }
  /** A `next` that was forgotten: the stay of `from` that held the moment `since` belongs to `to` from then on. */
  | { readonly type: 'split'; readonly from: ItemId; readonly to: ItemId; readonly since: Instant }
  /** Passes over an item that has had no time: it stays open, and is not what comes next. */
  | { readonly type: 'skip'; readonly item: ItemId }
  /**
   * Skip for now on the live item, which the press `turn` had made live: its time was only a wait, and `to` starts. `afterGap`:
   * the timer was left running for hours, so the wait is no part of a sitting. `overruled` is set when a document is read
   * (overruled-skips.ts).
   */
  | {
      readonly type: 'skip-to';
      readonly from: ItemId;
      readonly to: ItemId;
      readonly turn: EventId;
      readonly afterGap?: true;
      readonly overruled?: true;
    }
  /** More (or with a negative number, less) minutes for `item`. */
  | { readonly type: 'extend'; readonly item: ItemId; readonly minutes: number }
  /** Many lengths at once. `after` is the last re-plan its author had seen: two who re-plan at once re-plan once. */
  | { readonly type: 'replan'; readonly after: EventId | null; readonly changes: readonly LengthChange[] }
  /** The day is run `minutes` later than planned, fixed starts included; 0 keeps the planned times. */
  | { readonly type: 'shift'; readonly day: DayId; readonly minutes: number }
  /** Replaces the plan of a day that was started with a wrong one. */
  | { readonly type: 'plan'; readonly plan: StoredPlan }
  | { readonly type: 'hand-over'; readonly role: RunRole; readonly person: PersonId }
  /** Press `event`, which began or ended a turn, was made at the wrong time: it counts from `to`. */
  | { readonly type: 'backdate'; readonly event: EventId; readonly to: Instant }
  /** Takes event `event` back, as if it had never been pressed. A reset of the timer is one undo for each press it clears. */
  | { readonly type: 'undo'; readonly event: EventId; readonly reset?: true }
);
