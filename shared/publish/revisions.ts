// A published version keeps its facts: dates, times, attendance, roles, votes, quorum and which items were reached. Exports
// derive these from the record, and the rules for that have numbered revisions. A version is exported by the revision that
// published it, and a draft by the latest. Labels and layout have no revisions: every version gets today's.

import type { Frozen } from '../domain/versions/frozen.ts';

/** Each change of a rule, with the revision that made it. The changes of one release share one new number. */
const CHANGES = {
  /** A day has the date on which it was held, also where actual times are not printed. */
  heldDates: 2,
  /** The quorum counts entered numbers, not only the list of attendance. */
  countedQuorum: 2,
  /** Times, roles, absences and votes are stated only where somebody entered them or the timer measured them. */
  statedFacts: 3,
  /** A resumed item has a span of time for each time that it was taken up. */
  resumedSpans: 4,
  /** A day's Close, its roll call and what it took from other days are told apart. */
  dayEnds: 5,
  /** A single tick is no roll call, and a day without the timer can have one. */
  rollCall: 6,
  /** An item that took a skipped one's place starts when that was skipped. */
  waitApart: 7,
  /** The quorum is not lost by somebody who leaves in the last minute. */
  quorumToEnd: 7,
  /** A skipped item is "Not discussed", and the wait for it is no part of the next item in the table of times or in attendance. */
  skippedItems: 8,
  /** Without a roll call, whoever is not known to have come is "Invited". With one, an unticked guest is not taken to have come. */
  invited: 8,
  /** The total in the table of times is the time that was spent, not the sum of rows that were each rounded alone. */
  exactTotal: 8,
  /** In the table of times, an item that had less than a minute took "under 1". */
  underOne: 9,
  /** There, an item's minutes are the difference of its printed times. */
  clockMinutes: 9,
  /** Somebody who had the chair or the minutes more than once is named once. */
  rolesOnce: 9,
  /** The ways to join are left out where they only name a service. */
  bareService: 9,
  /** A decision that ends in a colon includes the list below it. */
  decisionLists: 9,
  /** An item whose title was typed with a number goes by that number. */
  typedNumbers: 9,
  /** A title that says "confidential" and whatever follows somebody's apologies are doubts, and withheld words show as […]. */
  doubts: 9,
} as const;

/** What this release publishes with. No change has a higher number. */
export const LATEST_REVISION: number = 9;

/** Versions up to revision 6 have no `revision`, and are told apart by their markers and their format. */
export function revisionOf({ revision, hasTidyRecord, hasDayEnds, format = 1 }: Frozen): number {
  if (typeof revision === 'number') return revision;
  if (hasTidyRecord) return 6;
  return hasDayEnds ? 5 : format;
}

/** Whether facts are derived as before `change`. `of` is a copy, or a record's `asVersion`, which a draft lacks. */
export function predates(change: keyof typeof CHANGES, of?: { readonly revision: number }): boolean {
  return of !== undefined && of.revision < CHANGES[change];
}
