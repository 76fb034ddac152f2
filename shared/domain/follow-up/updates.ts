// An action item is the line in which it was agreed, plus updates. Each update is stored where it was made
// (docs/series.md).

import type { ActionItemNode, ActionStatus, RichDoc } from '../../text/rich-text.ts';
import type { ActionId, ItemId, MeetingId, PersonId } from '../ids.ts';
import type { CalendarDate, Instant } from '../time.ts';

export const ROLES = ['assignees', 'helpers'] as const;

/** The values of an action item that updates can change. */
export type Details = Pick<ActionItemNode['attrs'], 'status' | 'due' | 'deferredTo' | (typeof ROLES)[number]>;

export function detailsOf({ status, due, deferredTo, assignees, helpers }: Details): Details {
  return { status, due, deferredTo, assignees, helpers };
}

export type FieldChange =
  | { readonly field: 'status'; readonly to: ActionStatus }
  | { readonly field: 'due'; readonly to: CalendarDate | null }
  | { readonly field: 'deferredTo'; readonly to: string | null }
  | { readonly field: 'person'; readonly person: PersonId; readonly to: (typeof ROLES)[number] | null }
  | { readonly field: 'note'; readonly to: string }
  /** The line was reworded. Its former words are not stored, since they may have been a secret. */
  | { readonly field: 'wording'; readonly to: null };

export type ActionUpdate = FieldChange & {
  readonly id: string;
  readonly task: ActionId;
  /** The meeting or list that has the action item's line. */
  readonly meeting: MeetingId;
  /** The writer's name, date and time. */
  readonly by: string;
  readonly date: CalendarDate;
  readonly at: Instant;
  /** The updates of the same field that the writer had seen. */
  readonly replaces: readonly string[];
  /** The update was made in the review of the meeting that stores it. Others were made between meetings. */
  readonly inReview?: true;
  /** The meeting in whose review the update was made. It is about a confidential action item, so it is stored elsewhere. */
  readonly forReview?: MeetingId;
  /** The update is a copy from this meeting's review, and counts only where that meeting is missing. */
  readonly copyOf?: MeetingId;
  /** The update tidies up after imported minutes. It counts from the end of this day on, and no review prints it. */
  readonly asOf?: CalendarDate;
};

/** Updates with the same key set the same value. A note or a rewording replaces nothing, and has none. */
export function keyOf(change: FieldChange): string | null {
  if (change.field === 'person') return `person ${change.person}`;
  return change.field === 'note' || change.field === 'wording' ? null : change.field;
}

/** What was written under an action item in a review. It is one of the review item's texts. */
export interface ReviewNote {
  readonly task: ActionId;
  readonly item: ItemId;
  readonly text: RichDoc;
}

/** What a meeting or list stores about action items, apart from their lines. Empty lists are absent. */
export interface StoredFollowUp {
  readonly updates?: readonly ActionUpdate[];
  readonly reviewNotes?: readonly ReviewNote[];
  /**
   * The ids of the updates from before the meeting that the review has seen. The id of an action item says that none of its
   * updates is missing here; up to release 0.9, those of earlier reviews were.
   */
  readonly seenUpdates?: readonly string[];
  /** The progress notes that releases up to 0.5 added to the lines after the meeting. Its minutes leave them out. */
  readonly laterNotes?: readonly LaterNote[];
  /** The minutes were imported: their text has the review of action items, and the series adds none to it. */
  readonly isReviewWritten?: true;
}

export interface LaterNote {
  readonly key: string;
  /** The change for which the note was written automatically. */
  readonly change?: {
    readonly before: Partial<Details>;
    readonly after: Partial<Details>;
    /** The length of the note's automatic words. Any after them were typed. */
    readonly length: number;
  };
  /** The meeting in whose review the note was written, where that is recorded. */
  readonly review?: MeetingId;
  /** That review is confidential. */
  readonly confidential?: true;
  /** The note is taken for a confidential one, which was corrected or deleted. */
  readonly isDoubtful?: true;
}

/** A review's record that it listed an action item. */
export interface ReviewEntry {
  /** The meeting or list that had the action item's line. */
  readonly meeting: MeetingId;
  /** The status of its line then. */
  readonly status: ActionStatus;
  /** A release up to 0.5 set that status in this review, so ending the meeting leaves the entry as it is. */
  readonly isEdited?: boolean;
  /** Its people whom the series then knew to be on this meeting's list, with their ids there. */
  readonly sameAs?: Readonly<Record<string, string>>;
}

/** In a register, a review's notes are updates too, as plain text. */
export type ListedUpdate = ActionUpdate & { readonly item?: ItemId; readonly confidential?: true };

/** What a register says of follow-up. */
export interface ReviewFacts extends Pick<StoredFollowUp, 'seenUpdates'> {
  /** The review lists only what it has recorded: the minutes were imported, or its item was cancelled or renamed. */
  readonly isReviewWritten?: true;
  readonly updates?: readonly ListedUpdate[];
  /** The reviewed action items by id. */
  readonly review?: Readonly<Record<string, ReviewEntry>>;
  /** The reviewed action items that the document itself knows to be confidential. */
  readonly withheldTasks?: readonly string[];
  /** The meeting's own action items that were public when they were deleted. */
  readonly deletedActions?: readonly string[];
  /** The agenda item under which the review is shown and printed. */
  readonly reviewItem?: ItemId;
  /** The keys of the progress notes that release 0.5 wrote in this review. */
  readonly oldNotes?: readonly string[];
  /** The timer was used, so the planned hours do not say when the review took place. */
  readonly isTimed?: true;
  readonly hasSecretReview?: true;
  /** A confidential review item was deleted, or another has taken its place. */
  readonly hadSecretReview?: true;
  /** Somebody took the confidential mark off its review item. */
  readonly isReviewUnmarked?: true;
}

export interface UpdateWrite {
  readonly add: readonly ActionUpdate[];
  readonly remove?: readonly ActionUpdate[];
  /** The people whom the added updates assign. The document lists them as mentioned, unless it has them. */
  readonly people?: readonly { readonly id: PersonId; readonly name: string }[];
}
