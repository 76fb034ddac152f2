import type { CalendarDate } from '../time.ts';

/** Where a meeting opens. `notes` is the top of its record, once it has ended. */
export type OpeningView = 'plan' | 'run' | 'notes';

export interface OpeningFacts {
  readonly firstDay: CalendarDate | null;
  readonly lastDay: CalendarDate | null;
  readonly isLive: boolean;
  /** The meeting's last day was run and ended. */
  readonly isOver: boolean;
  /** One of its days was ended, and another is to come. */
  readonly isBetweenDays: boolean;
  readonly isPublished: boolean;
}

/** The one rule for Home, invites and links. A meeting that was held without the timer ends with its last day, or by being published. */
export function openingView(facts: OpeningFacts, today: CalendarDate): OpeningView {
  const { firstDay, lastDay, isBetweenDays } = facts;
  if (facts.isLive) return 'run';
  if (facts.isOver) return 'notes';
  if (firstDay === null || lastDay === null) return 'plan';
  // The first day's minutes may be published before the second begins.
  const isFinal = facts.isPublished && !isBetweenDays && (lastDay === today || lastDay === firstDay);
  if (lastDay < today || isFinal) return 'notes';
  return today < firstDay && !isBetweenDays ? 'plan' : 'run';
}
