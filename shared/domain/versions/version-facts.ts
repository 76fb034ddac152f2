// The types that describe a published version of the minutes: its approval, and what has changed since.

import type { Doubt, PlacedAnswer } from '../doubts/answers.ts';
import type { MeetingId, PublicationId } from '../ids.ts';
import type { CalendarDate, Instant } from '../time.ts';

/** Somebody recorded that a version was approved. */
export interface Approval {
  readonly at: Instant;
  /** Name of who recorded it, as known at that moment. */
  readonly by: string;
  readonly date: CalendarDate;
  /** Where it was approved; `null` outside a meeting of the series. */
  readonly meeting: MeetingId | null;
}

/** What has become of a stored version since it was published. */
export interface AsVersion<R> {
  /** The rules by which its facts are derived (publish/revisions.ts). */
  readonly revision: number;
  readonly isErased: boolean;
  /** Parts of it have been marked confidential since. */
  readonly isMarked: boolean;
  /** Passages of it may have been moved into confidential items since, and are gone from it. */
  readonly isWithheld: boolean;
  /** The lines or pictures that may have moved, with their answers, where the stored version still has them. */
  readonly moved: readonly Doubt[];
  /** The approved version that it amends. */
  readonly amends?: R;
}

/** The minutes were declared a version that people can refer to. */
export interface Publication {
  readonly id: PublicationId;
  readonly at: Instant;
  /** Name of who did, as known at that moment. */
  readonly by: string;
  /** What the record said then (shared/publish/published.ts). */
  readonly seal: string;
  /** Names of the lines that publishing alone has numbered, as releases before 0.3 did, in the order of their numbers. */
  readonly lines: readonly string[];
  /** Names of the lines that stood in confidential items. */
  readonly hidden: readonly string[];
  /** Releases before 0.3 stored neither this nor the content. */
  readonly number?: number;
  /** The record itself (versions/frozen.ts). */
  readonly frozen?: string;
  /** What it has of confidential text that is deleted by now: ids, and places of passages. */
  readonly withheld?: readonly string[];
  /** The answers that were given about it after it was published. */
  readonly answers?: readonly PlacedAnswer[];
  readonly approval?: Approval;
}
