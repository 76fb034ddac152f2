// Which states of a meeting stay on this computer: one rule for what the log needs, what a repair needs and what history
// shows. Knows rows, not databases, and no clock.

import type { Instant } from '../../../shared/domain/time.ts';

/** Why somebody, or the app, kept a version. Those that come by themselves while people write have a kind instead. */
export type VersionReason =
  | 'named'
  | 'start'
  | 'end'
  /** The minutes were declared a version; the name says which. */
  | 'published'
  /** A copy left as a file; the name says in which format. */
  | 'saved'
  | 'restore'
  | 'imported'
  | 'merged';

export interface VersionFacts {
  readonly why: VersionReason;
  /** Given by a person: "Before the vote"; '' without one. */
  readonly name: string;
  /** Who named, pressed or restored, as known at that moment; '' where nobody is known. */
  readonly by: string;
}

/**
 * `rolling` ones shorten the log and replace each other; `day` ones show the document before the first edit of a later
 * day, `edited` ones as it was every so often while people wrote.
 */
export type SnapshotKind = 'rolling' | 'day' | 'edited';

interface Row {
  readonly id?: number;
  readonly kind: SnapshotKind;
  /** The last change in it. */
  readonly at: Instant;
  readonly good?: 0 | 1;
  readonly version?: VersionFacts;
}

export const DAYS_KEPT = 14;
/** Between two `edited` ones; milliseconds. */
export const EDITED_EVERY = 15 * 60_000;
/** Of all that were kept on purpose without a name, together. */
export const MOMENTS_KEPT = 30;

/** Whether history shows it. The others are only there to shorten the log. */
export function isShown({ kind, version }: Pick<Row, 'kind' | 'version'>): boolean {
  return kind !== 'rolling' || version !== undefined;
}

const isKeptForGood = ({ why }: VersionFacts): boolean => why === 'named' || why === 'published';

const HOUR = 60 * 60_000;
const DAY = 24 * HOUR;

/**
 * Ids of what stays: the two newest for the log, the newest good one, days, moments, and what was named or
 * published for as long as the meeting. `edited` ones thin out: all of the last day, then one an hour, and none after a month.
 */
export function keptSnapshots(newestFirst: readonly Row[], now: number): ReadonlySet<number | undefined> {
  const rolling = newestFirst.filter(({ kind }) => kind === 'rolling').slice(0, 2);
  const good = newestFirst.filter((row) => row.good !== 0).slice(0, 1);
  const days = newestFirst.filter(({ kind }) => kind === 'day').slice(0, DAYS_KEPT);
  const named = newestFirst.filter(({ version }) => version && isKeptForGood(version));
  const moments = newestFirst.filter(({ version }) => version && !isKeptForGood(version));
  const hours = new Set<number>();
  const edited = newestFirst.filter(({ kind, at }) => {
    if (kind !== 'edited' || now - at > 30 * DAY) return false;
    const hour = Math.floor(at / HOUR);
    const isFirst = !hours.has(hour);
    hours.add(hour);
    return isFirst || now - at <= DAY;
  });
  const kept = [...rolling, ...good, ...days, ...named, ...moments.slice(0, MOMENTS_KEPT), ...edited];
  return new Set(kept.map(({ id }) => id));
}
