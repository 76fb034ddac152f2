// A published version prints as it did when it was published. So the layout has revisions, in order: a version opens with
// the one that published it, and a draft has the latest. Code that a revision changed asks `predates`.

import type { Frozen } from '../domain/versions/frozen.ts';
import type { LayoutFlags, PublishOptions } from './publish-options.ts';

type Flag = Exclude<keyof LayoutFlags, 'versionFormat'>;

interface Revision {
  /** What a stored version has from this revision on. Earlier releases read these, so all are still written. */
  readonly stored: Partial<Omit<Frozen, 'record' | 'layout'>>;
  /** What it changed, each with the flag by which a caller may ask for the layout before. */
  readonly changes: Readonly<Record<string, Flag | null>>;
}

/** The first is revision 1. To change what is printed, add one for the coming release, and store its number. */
const REVISIONS = [
  // 0.3.0
  {
    stored: { hasDetailsApart: true },
    changes: {
      /** The meeting's other details are not among the ways to join. */
      detailsApart: 'detailsAsWays',
    },
  },
  // 0.4.0
  {
    stored: { format: 2 },
    changes: {
      /** A day has the date on which it was held, and an action item is overdue only if it was so then. */
      heldDates: 'legacyDates',
      /** The quorum counts entered numbers, not only the list of attendance. */
      countedQuorum: 'quorumByTicks',
      /** No line says "Quorum" or "online" twice, no separator follows an empty part, and "tasks" are "action items". */
      plainWords: 'legacyWords',
    },
  },
  // 0.5.0
  {
    stored: { format: 3 },
    changes: {
      /** Times, roles, absences and votes are stated only where somebody entered them or the timer measured them. */
      statedFacts: null,
    },
  },
  // 0.6.0
  {
    stored: { format: 4 },
    changes: {
      /** A resumed item has a span of time for each time that it was taken up. */
      resumedSpans: null,
      /** A motion's result is not repeated where the paragraphs below it give it. */
      writtenResults: null,
    },
  },
  // 0.7.0
  {
    stored: { hasDayEnds: true },
    changes: {
      /** A day's Close, its roll call and what it took from other days are told apart. */
      dayEnds: 'legacyDays',
    },
  },
  // 0.8.0
  {
    stored: { hasTidyRecord: true },
    changes: {
      /** Wordless lines are not printed, shown pictures are not listed, and a single tick is no roll call. */
      tidyRecord: 'legacyRecord',
    },
  },
  // 0.9.0
  {
    stored: { revision: 7 },
    changes: {
      /** A series' name or a day's theme that repeats the title is left out. */
      titleOnce: null,
      /** The closing lines get no page of their own where a little less spacing avoids it. */
      fittedEnd: null,
      /** Summary tables of over a page follow the minutes, and the first page points to them. */
      longTablesLast: null,
      /** An open proposal has no outcome. */
      blankOutcome: null,
      /** Action items have a column for the due date and one for the status. */
      dueApart: null,
      /** An item that took a skipped one's place starts when that was skipped. */
      waitApart: null,
      /** The quorum is not lost by somebody who leaves in the last minute. */
      quorumToEnd: null,
      /** The count of confidential action items says that it covers only the review. */
      reviewedCount: null,
      /** An item's number has a full stop before a title that begins with a digit. */
      numberApart: null,
    },
  },
] as const satisfies readonly Revision[];

type NamesOf<T> = T extends Revision ? keyof T['changes'] : never;
export type LayoutChange = NamesOf<(typeof REVISIONS)[number]>;

const ALL: readonly Revision[] = REVISIONS;

/** The last revision of the releases whose callers named a version by its `versionFormat`. */
const LAST_WITH_FLAGS = 6;

/** What a version that is published now stores. */
export const REVISION_MARKERS: Revision['stored'] = Object.assign({}, ...ALL.map(({ stored }) => stored));

/** The last revision up to which the version has every marker. */
export function revisionOf(version: Frozen): number {
  const has = ([key, least]: [string, unknown]): boolean =>
    Number(Reflect.get(version, key)) >= Number(least);
  const lacking = ALL.findIndex(({ stored }) => !Object.entries(stored).every(has));
  return lacking < 0 ? ALL.length : lacking;
}

/** Whether the copy is laid out as before `change`. A caller's flag overrides the revision. */
export function predates(change: LayoutChange, options: PublishOptions): boolean {
  const { versionFormat, layoutRevision = versionFormat === undefined ? ALL.length : LAST_WITH_FLAGS } =
    options;
  const index = ALL.findIndex(({ changes }) => change in changes);
  const [flag, format] = [ALL[index]?.changes[change], ALL[index]?.stored.format];
  if (flag) return options[flag] ?? layoutRevision <= index;
  return format && versionFormat !== undefined ? versionFormat < format : layoutRevision <= index;
}
