// A whole meeting as plain, immutable data. `Meeting` is what the screens read (shared/doc/read-meeting.ts mirrors the
// Y.Doc into it, unchanged parts keep their identity); `MeetingRecord` adds the texts, for import, export and JSON.
// Lists are in display order. References to people are ids into `people`; a reference whose entity is gone is left out.

import type { RichDoc } from '../text/rich-text.ts';
import type { Comment } from './comments/comment.ts';
import type { Answer } from './doubts/answers.ts';
import type { StoredFollowUp } from './follow-up/updates.ts';
import type {
  AttachmentId,
  AttendanceId,
  BlockId,
  DayId,
  ItemId,
  JoinWayId,
  MeetingId,
  NextMeetingId,
  PersonId,
  ProposalId,
} from './ids.ts';
import type { Language } from './language.ts';
import type { RunEvent } from './run/run-event.ts';
import type { FromSeries } from './series/from-series.ts';
import type { CalendarDate, Instant, TimeOfDay, TimeZone } from './time.ts';
import type { AsVersion, Publication } from './versions/version-facts.ts';
import type { Headcount, VotingRules } from './voting/rules.ts';

export interface Meeting<I extends AgendaItem = AgendaItem, P extends Proposal = Proposal> {
  readonly meta: MeetingMeta;
  readonly logistics: readonly JoinWay[];
  readonly people: readonly Person[];
  readonly days: readonly Day<I>[];
  readonly proposals: readonly P[];
  /** On proposals, oldest first. A record also has those on passages. */
  readonly comments: readonly Comment[];
  readonly run: readonly RunEvent[];
  readonly attendance: readonly AttendanceSpan[];
  readonly attachments: readonly Attachment[];
  readonly next: readonly NextMeeting[];
  /** Versions of the minutes, oldest first: the first is version 1. */
  readonly publications: readonly Publication[];
  /** The highest number of a version that was withdrawn, until a later one is published. It is never used again. */
  readonly withdrawnVersion?: number;
}

/** A meeting with all its texts. */
export interface MeetingRecord extends Meeting<RecordItem, RecordProposal>, FromSeries, StoredFollowUp {
  /** The text under the title (overview.ts). Absent while it is empty. */
  readonly overview?: RichDoc;
  /** Absent until a number has left the app. */
  readonly numbers?: readonly SentNumber[];
  /** The answers to doubts about its lines, and about those that it reviews. Absent while there are none. */
  readonly answers?: readonly Answer[];
  /** It is a published version as it was stored (publish/versions/open-version.ts). No document or file has this. */
  readonly asVersion?: AsVersion<MeetingRecord>;
}

/** A line has left the app under this number (registers/line-numbers.ts). */
export interface SentNumber {
  /** `A-k3vQ`. */
  readonly line: string;
  /** "6", "6b". */
  readonly number: string;
  readonly at: Instant;
  /** The meeting's first day then. */
  readonly day: CalendarDate | null;
}

export interface MeetingMeta extends Headcount {
  readonly title: string;
  /** Name of the series, or '' for a single meeting. */
  readonly series: string;
  /** `null` is floating: the times are known, the zone is not. */
  readonly timeZone: TimeZone | null;
  /** A pattern to make meetings from; it is never run. */
  readonly template: boolean;
  readonly createdAt: Instant;
  /** What the document was that its people were imported from. Releases up to 0.9 did not record it. */
  readonly importedAs?: 'minutes' | 'agenda' | 'invitation';
  /** The size and SHA-256 of that document, by which a second import of it is recognised. */
  readonly importedSize?: number;
  readonly importedHash?: string;
  /** Of labels and dates in exports. Where it is missing, it is detected from the texts. */
  readonly language?: Language;
  /** The language in which its series began. Detection keeps to it unless nearly all lines are in another. */
  readonly seriesLanguage?: Language;
  /** How it repeats (series/recurrence.ts), in a file and in a meeting that has no series document yet. */
  readonly repeat?: string;
  /** Where its tickets are (tickets/tracker.ts); '' once that was removed. The series' one comes first. */
  readonly tracker?: string;
  /** `null` once they were removed. A meeting takes those of its series until it begins. */
  readonly voting?: VotingRules | null;
  /** The document of its series. */
  readonly seriesId?: MeetingId;
  /** Its regular date in that series, also after a move. */
  readonly occurrence?: CalendarDate;
  /** No meeting of its own: a series document or a task list, which are stored as templates, or a closed session. */
  readonly kind?: 'series' | 'tasks' | 'closed';
  /** The open meeting of a closed session. */
  readonly closedIn?: MeetingId;
  /** A closed session's lines are numbered from the next one on. */
  readonly numbersAfter?: number;
}

/** What can be confidential for the sake of an item that it no longer belongs to (plan/confidential.ts). */
export interface Markable {
  readonly confidential?: boolean;
}

export type JoinWayKind = 'link' | 'room' | 'phone' | 'place' | 'slides' | 'other';

/** One line of logistics: a way to join, the place, the policy on slides, or any `other` detail of the meeting. */
export interface JoinWay {
  readonly id: JoinWayId;
  readonly kind: JoinWayKind;
  readonly label: string;
  readonly value: string;
  readonly details: string;
}

/** `named` is somebody the meeting mentions (presenter, assignee) who is on no list of it. */
export type PersonKind = 'attendee' | 'guest' | 'absent' | 'named';

export interface Person extends Markable {
  readonly id: PersonId;
  readonly kind: PersonKind;
  readonly name: string;
  /** Initials, a nickname or a handle, which can be typed instead of the name: "MHO". */
  readonly shortName?: string;
  readonly email: string;
  readonly organisation: string;
  readonly role: string;
  /** Part-time and other remarks as written: "off and on", "from 12:00 by phone". */
  readonly remark: string;
  /** Apology with its reason; '' is an apology without one, `null` is none. */
  readonly apology: string | null;
  /** Where they take part, for calls in their own time; `null` where nobody said. */
  readonly timeZone: TimeZone | null;
  /** An imported document listed them as invited, which does not say that they came. */
  readonly invited?: boolean;
  /** Items a guest comes for. */
  readonly guestOf: readonly ItemId[];
}

export interface Day<I extends AgendaItem = AgendaItem> extends Markable {
  readonly id: DayId;
  readonly date: CalendarDate;
  /** Nobody stated the date, so `date` is a stand-in that is never printed. Setting a date clears this. */
  readonly undated?: boolean;
  readonly title: string;
  /** When the day was started without an agenda, as by Start now. An item's `start` at this time is no plan. */
  readonly unplannedStart?: TimeOfDay;
  readonly blocks: readonly Block<I>[];
}

export interface Block<I extends AgendaItem = AgendaItem> extends Markable {
  readonly id: BlockId;
  readonly title: string;
  readonly moderators: readonly PersonId[];
  readonly items: readonly I[];
}

export type ItemKind = 'topic' | 'round' | 'break' | 'close';

export interface AgendaItem {
  readonly id: ItemId;
  readonly kind: ItemKind;
  readonly title: string;
  readonly presenters: readonly PersonId[];
  /** Remark on the presenters as written: "if not boarding a flight". */
  readonly presenterNote: string;
  /** A pinned start; `null` flows after the item before it. */
  readonly start: TimeOfDay | null;
  /** Planned length as written ("30", "1 hour?", "30 mins+", ""); read it with `parseEstimate`. */
  readonly duration: string;
  /** Reason of a cancelled item, '' without one; `null` is not cancelled. Cancelled items stay and take no time. */
  readonly cancelled: string | null;
  /** Left out of what is published, unless asked for. */
  readonly confidential: boolean;
  /** Who may read a confidential item, once somebody has said. With `ticked`, its words are in a closed session. */
  readonly readers?: 'ticked' | 'everybody';
  readonly tickets: readonly string[];
  /**
   * Set if the meeting had begun when the item was added: the time of the timer's latest move to an item, and a
   * millisecond more unless End has followed. For one that an earlier day left over, the time of End day.
   */
  readonly addedAfter?: Instant;
  /** Sub-slots of a round, in order; [] for other kinds. */
  readonly slots: readonly this[];
}

export interface RecordItem extends AgendaItem {
  readonly prep: RichDoc;
  readonly minutes: RichDoc;
}

export type ProposalState = 'open' | 'scheduled' | 'merged' | 'declined';

export interface Proposal extends Markable {
  readonly id: ProposalId;
  readonly title: string;
  readonly requestedBy: readonly PersonId[];
  /** Requester that is no person, as written: "by request of the team". */
  readonly requestNote: string;
  /** Who is to present it instead of those who asked; empty: those who asked. */
  readonly presenters: readonly PersonId[];
  /** Time asked for, as written; read it with `parseEstimate`. */
  readonly estimate: string;
  readonly state: ProposalState;
  /** Reason, with state `declined`. */
  readonly reason: string;
  /** The item it became, with state `scheduled` or `merged`. */
  readonly item: ItemId | null;
  /** The proposal that covers it, with state `merged`; `null` when that is an item. */
  readonly mergedInto: ProposalId | null;
  /** The proposal it was a part of. */
  readonly splitFrom: ProposalId | null;
}

export interface RecordProposal extends Proposal {
  readonly notes: RichDoc;
}

export type { Comment, Publication };

/** Somebody was there from one moment to another. Whoever comes and goes has several; they may overlap. */
export interface AttendanceSpan {
  readonly id: AttendanceId;
  readonly person: PersonId;
  readonly from: Instant;
  /** `null`: nobody recorded an end; it is that of the day (shared/domain/attendance/attendance.ts, A3). */
  readonly to: Instant | null;
  /** As written: "off and on", "by phone". */
  readonly note: string;
  /** Nobody ticked them: at this moment they worked the timer or wrote minutes (attendance.ts, A4). */
  readonly seenAt?: Instant;
}

export interface Attachment extends Markable {
  readonly id: AttachmentId;
  readonly name: string;
  readonly label: string;
  readonly author: string;
  readonly date: CalendarDate | null;
  /** MIME type, or the kind as written ("PDF File") where only that is known. */
  readonly type: string;
  /** Number of bytes, and their hash (hex) if they are kept; `null` when only listed. */
  readonly size: number | null;
  readonly sha256: string | null;
  readonly item: ItemId | null;
  /** Read as a transcript: `date` is the day recorded, `offset` the seconds before the first item. Either may be unknown. */
  readonly transcript?: boolean;
  readonly offset?: number;
}

export interface NextMeeting {
  readonly id: NextMeetingId;
  readonly title: string;
  /** Dates as written. */
  readonly dates: string;
  readonly mode: string;
  readonly note: string;
}
