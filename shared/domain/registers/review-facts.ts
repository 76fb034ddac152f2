// What a meeting's register says of its review of earlier action items.

import type { ActionStatus } from '../../text/rich-text.ts';
import type { MeetingId } from '../ids.ts';

/** That a task was reviewed, by reference and without its wording. */
export interface ReviewEntry {
  /** Where the task lived then. */
  readonly meeting: MeetingId;
  readonly status: ActionStatus;
  /** It was changed in this review, so ending the meeting leaves the entry as it is. */
  readonly isEdited?: boolean;
}

export interface ReviewFacts {
  /** By the task's id. */
  readonly review?: Readonly<Record<string, ReviewEntry>>;
  /** The keys of the progress notes that were written in its review. Absent without a review item to print them. */
  readonly notes?: readonly string[];
  /** The timer was used, so the planned hours do not say when the review took place. */
  readonly isTimed?: true;
  readonly hasSecretReview?: true;
  /** Somebody took the confidential mark off its review item. */
  readonly isReviewUnmarked?: true;
  /** The meeting's minutes were written elsewhere, so its review lists only what it has recorded. */
  readonly isReviewWritten?: true;
}
