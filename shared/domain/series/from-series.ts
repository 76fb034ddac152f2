// What an exported meeting holds of its series, so that the file stands alone (with-series.ts). Of this, a document stores only `withheldTasks`.

import type { ActionStatus } from '../../text/rich-text.ts';
import type { ActionUpdate, Details } from '../follow-up/updates.ts';
import type { ActionId, DayId, ItemId, MeetingId, PersonId } from '../ids.ts';
import type { CalendarDate, Instant, TimeZone } from '../time.ts';

export interface FromSeries {
  readonly review?: ExportedReview;
  readonly followUp?: ExportedFollowUp;
  readonly schedule?: Schedule;
  /** Items that are confidential in this export only, through an earlier meeting. */
  readonly lateMarks?: readonly ItemId[];
  /** The minutes that were approved in this meeting. */
  readonly approved?: readonly ApprovedMinutes[];
  /** Tasks that a published version reviews, and that are confidential by now. */
  readonly withheldTasks?: readonly string[];
  /** From the entries of its closed sessions. Absent where it has none, or they are not known. */
  readonly leftRoom?: readonly LeftRoom[];
  /** The secrets of earlier meetings' calls, for removing them. No file and no version holds this field. */
  readonly seriesCalls?: CallSecrets;
}

/** Somebody was out of the room for a closed item. */
export interface LeftRoom {
  readonly person: PersonId;
  readonly item: ItemId;
  /** `null` in a meeting that was not timed. */
  readonly from: Instant | null;
  readonly to: Instant | null;
}

export interface CallSecrets {
  /** The meeting's own call links that have a query or credentials. */
  readonly links: readonly string[];
  /** The lines of invitations that have IDs, passcodes or numbers to dial. */
  readonly lines: readonly (readonly [line: string, codes: readonly string[]])[];
}

/** What became of the meeting's own action items. Its minutes print none of it. */
export interface ExportedFollowUp {
  readonly tasks: readonly FollowedTask[];
  /** The updates that other documents store, and that an import needs to give the same state and minutes. */
  readonly updates: readonly ActionUpdate[];
  /** The people whom those updates assign, and whom the meeting does not list. */
  readonly people: readonly NamedPerson[];
}

export interface FollowedTask {
  readonly id: ActionId;
  readonly agreed: Details;
  readonly current: Details;
  /** The later notes that are not confidential, one for each line. */
  readonly notes: readonly { readonly date: CalendarDate; readonly text: string }[];
}

export interface ApprovedMinutes {
  /** Of their meeting. */
  readonly day: CalendarDate;
  readonly version: string;
}

export interface ExportedReview {
  /** The item that it is printed under. */
  readonly item: ItemId;
  readonly tasks: readonly ExportedTask[];
  /** Reviewed tasks that were deleted, or not on the exporting device. */
  readonly missing: number;
}

/** Where a task arose. */
export interface Reference {
  /** Of the meeting, when the number was first sent; `null` for a task outside a meeting. */
  readonly day: CalendarDate | null;
  /** "A6", or "S6" outside a meeting. */
  readonly number: string;
}

export interface ExportedTask extends Reference {
  readonly id: ActionId;
  /** Where it lives. */
  readonly meeting: MeetingId;
  readonly text: string;
  readonly assignees: readonly NamedPerson[];
  readonly helpers: readonly NamedPerson[];
  readonly due: CalendarDate | null;
  /** As this meeting left it. */
  readonly status: ActionStatus;
  readonly confidential: boolean;
  /** When a later review or a list last changed its words. */
  readonly reworded?: CalendarDate;
  /** The day on which it was done or cancelled, if that was between the last meeting and this one. */
  readonly closedOn?: CalendarDate;
  /** The action item's line was deleted, so only the notes of this review are left. */
  readonly isDeleted?: true;
  /** Two people gave it different values, and nobody has chosen one. */
  readonly disputed?: true;
  /** The notes since the last meeting, and those of this review. */
  readonly notes?: readonly ExportedNote[];
}

export interface ExportedNote {
  readonly key: string;
  readonly text: string;
  /** Where the note was written. Absent for one that is stored in the action item's line. */
  readonly from?: 'review' | 'list';
  /** The date and writer of a note from a list. */
  readonly date?: CalendarDate;
  readonly by?: string;
}

export interface NamedPerson {
  readonly id: PersonId;
  readonly name: string;
}

/** Where a meeting is. '' for none. */
export interface Venue {
  readonly place: string;
  /** Without its query, which may hold a passcode. */
  readonly link: string;
}

/** The dates and hours of a series. Its only words of other meetings are their titles and venues. */
export interface Schedule {
  readonly title: string;
  readonly venue?: Venue;
  /** Each holds until the next. `repeat` is a rule as in `meta.repeat`; `null` ends the series. */
  readonly rules: readonly { readonly from: CalendarDate; readonly repeat: string | null }[];
  /** Of the standing agenda. */
  readonly days: readonly DayHours[];
  /** Regular dates without a meeting. */
  readonly skipped: readonly CalendarDate[];
  readonly meetings: readonly ScheduledMeeting[];
  /** The first days of the meetings between the exported one and the first rule. */
  readonly beforeRules?: readonly CalendarDate[];
}

export interface ScheduledMeeting {
  /** Its regular date; `null` for an extra meeting. */
  readonly date: CalendarDate | null;
  readonly days: readonly DayHours[];
  /** It is the exported meeting. */
  readonly isOwn: boolean;
  /** These two only where they are not the series' own. */
  readonly title?: string;
  readonly venue?: Venue;
}

export interface DayHours {
  /** Of its calendar event. In a register, the day's id. */
  readonly id: DayId;
  readonly date: CalendarDate;
  /** Planned, in minutes since midnight. */
  readonly start: number | null;
  readonly end: number | null;
  readonly timeZone: TimeZone | null;
}
