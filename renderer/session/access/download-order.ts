// What a device fetches first: the meeting of its invite, the series document, the task list, then the newest meetings.

import type { Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingSummary } from '../../storage/lists/meeting-summary.ts';
import type { SharedMeeting } from '../library/rooms/shared-meetings.ts';

/** Above every date. Released apps give no ranks, and list a meeting when it is the next one. */
export const RANKS = { unknown: 1e8, tasks: 1e8 + 1, series: 1e8 + 2, invited: 1e8 + 3 } as const;

/** 27 October 2026 is 20261027. */
export function rankOf({ kind, firstDay }: Pick<MeetingSummary, 'kind' | 'firstDay'>): number {
  return kind && kind !== 'closed'
    ? RANKS[kind]
    : Math.min(Number(firstDay?.replaceAll('-', '')) || RANKS.unknown, RANKS.unknown);
}

export function priorityOf({ summary, rank }: SharedMeeting): number {
  return summary.waiting ? (rank ?? RANKS.invited) : rankOf(summary);
}

/** `size` turns at a time, the highest priority first. Resolves with the function that ends the turn. */
export function createSemaphore(size: number): (priority: number) => Promise<Dispose> {
  const holders = new Set<() => void>();
  const waiting: { readonly priority: number; readonly enter: () => void }[] = [];
  return (priority) =>
    new Promise((resolve) => {
      const enter = (): void => {
        holders.add(enter);
        resolve(() => holders.delete(enter) && waiting.shift()?.enter());
      };
      if (holders.size < size) enter();
      else
        waiting.splice(waiting.findLastIndex((other) => other.priority >= priority) + 1, 0, {
          priority,
          enter,
        });
    });
}
