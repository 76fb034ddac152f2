// The state and commands of closed sessions, as the screens use them. A closed session is a second document that holds an agenda
// item's words for chosen readers only (reconcile.ts has the model). `S` is a loaded meeting, whose type this layer cannot import.

import type { StoreApi } from 'zustand/vanilla';
import type { Result } from '../../../shared/base/result.ts';
import type { Participants } from '../../../shared/doc/closed/participants.ts';
import type { Words } from '../../../shared/domain/closed/words.ts';
import type { ItemId, MeetingId, PersonId } from '../../../shared/domain/ids.ts';
import type { MemberRole } from '../../../shared/invite/invite.ts';
import type { CharId } from '../../../shared/text/crdt/char-ids.ts';

/** Somebody who can be ticked: a member of the meeting, or a listed person who has not joined it. */
export interface Candidate {
  /** A member's key, or else the person's id. */
  readonly id: string;
  /** '' for a member who gave none. */
  readonly name: string;
  readonly person: PersonId | null;
  /** `null` for somebody who has not joined. */
  readonly role: MemberRole | null;
  /** The user, who always reads what they close. */
  readonly isMe: boolean;
  /** The meeting has voting rules, under which they may vote. */
  readonly isVoter?: boolean;
  /** Why they are not ticked by default; `null` if they are. `unlisted`: they are no attendee. */
  readonly doubt: 'guest' | 'viewer' | 'doubled' | 'unlisted' | null;
}

export interface ClosedSession<S> extends Participants {
  /** The id of the closed meeting. */
  readonly id: MeetingId;
  /** The closed meeting, if the user reads it. Its items have the ids that they have in the open one. */
  readonly open: S | null;
  /** `open` is the standing agenda's, to be shown read-only until `start` has given this meeting its own. */
  readonly isPreview: boolean;
  /** Everybody who has its keys. */
  readonly readers: readonly Candidate[];
  /** The people who were ticked before they joined. One with a `role` has joined since, and waits for `add`. */
  readonly awaited: readonly Candidate[];
  /** The ids of the candidates who leave the room for it today. */
  readonly left: readonly string[];
}

export interface ClosedItem<S> {
  /** The item that was closed: for a slot of a closed round, the round. */
  readonly item: ItemId;
  /** Whatever the status, nothing may be typed into the open meeting's item. */
  readonly status: 'loading' | 'member' | 'outsider';
  /** Several if people closed it apart. A member's own come first, and the first is the one to type in. None until the user's keys are known. */
  readonly sessions: readonly ClosedSession<S>[];
  /** It is closed in every meeting of its series. */
  readonly isStanding: boolean;
  /** The open meeting has words of it, which everybody can read until a reader's device has moved them. */
  readonly hasOpenWords: boolean;
  /** The user wrote in it before their device knew that it was closed, or as a reader under another item while it was live, so others could see those words. */
  readonly wasExposed: boolean;
  /** What the user wrote in it before they were removed as a reader. */
  readonly formerLines: readonly string[];
  /** The character of the session after which the user goes on, if they were typing when it closed (interrupted.ts). */
  readonly resumeAfter?: CharId | undefined;
}

/** Whether the item is closed, and this device does not show its session. */
export const isUnread = (closed: Pick<ClosedItem<unknown>, 'status'> | undefined): boolean =>
  closed !== undefined && closed.status !== 'member';

/** A line of a session that was written under another item. */
export interface MovedLine {
  readonly item: ItemId;
  readonly field: 'prep' | 'minutes';
  readonly segment: string;
}

/** What a reopened session still holds (late-words.ts). */
export interface LateWords {
  readonly session: MeetingId;
  readonly item: ItemId;
  /** The item and its slots. */
  readonly covered: readonly ItemId[];
  readonly words: Words;
}

export interface ClosedState<S> {
  /** Only of sessions that the user read. */
  readonly late: readonly LateWords[];
  /** By the ids of the closed items and their slots. */
  readonly items: ReadonlyMap<ItemId, ClosedItem<S>>;
  /** The marked items for which nobody has said who may read them, in the order of the agenda. */
  readonly unanswered: readonly ItemId[];
}

export type ClosedRefusal =
  /** The user cannot edit the meeting, or its first copy is still arriving. */
  | 'read-only'
  /** The minutes are approved. */
  | 'locked'
  | 'gone'
  /** The review lists other meetings' action items, which their own members read. */
  | 'review'
  /** The item, its round or one of its slots is closed already. */
  | 'closed-already'
  /** A file that would move is not on this device. */
  | 'files-missing'
  /** A published version has its words, and the user has not agreed to erase them there. */
  | 'published'
  /** It is a standing item, and the user cannot edit the series. */
  | 'series-read-only'
  /** Only a reader may do this, and not to themselves. */
  | 'not-reader'
  /** The disk refused, or a document cannot be written to. What was begun is finished later. */
  | 'not-saved'
  | 'unsupported';

export interface ClosingPreview {
  /** Why it cannot be closed. Never `published`: see `versions`. */
  readonly refusal: ClosedRefusal | null;
  /** Others may have received the meeting. */
  readonly isShared: boolean;
  /** It has words to move. Closing then erases them from the meeting and its History, and ends undo. */
  readonly hasWords: boolean;
  /** The names of the files that move, among them transcripts and an import's source. */
  readonly files: readonly string[];
  /** How many published versions lose its words. */
  readonly versions: number;
  readonly isStanding: boolean;
  /** The item's earlier words also stand in other meetings or the series' inbox, and stay there. */
  readonly hasCopies: boolean;
}

export interface ClosingChoices {
  readonly erasesVersions?: boolean;
  /** The ids of the unticked candidates who leave the room. */
  readonly left?: readonly string[];
}

export type Outcome = Promise<Result<void, ClosedRefusal>>;

export interface ClosedSessions<S> {
  readonly store: StoreApi<ClosedState<S>>;
  /** Who can be chosen as a reader, the user first. Those with a `role` may have received what the meeting says so far. */
  candidates(): Promise<readonly Candidate[]>;
  preview(item: ItemId): Promise<ClosingPreview>;
  /** Marks the item too. `ticked` are candidates' ids. Resolves when its words have moved and `store` shows it. */
  close(item: ItemId, ticked: readonly string[], how?: ClosingChoices): Outcome;
  /** Marks the item, and records that everybody in the meeting may read it. */
  leaveOpen(item: ItemId): Outcome;
  /** Gives this meeting its own session of a standing item. */
  start(item: ItemId): Outcome;
  /** Adds readers, who get all that the session has. With `series`, they also read the item's future sessions. */
  add(session: MeetingId, ids: readonly string[], scope?: 'meeting' | 'series'): Outcome;
  /**
   * Removes readers, here and in a standing item's future sessions. They keep what they have, and get nothing more.
   * Those in `left` leave the room and the others stay in it, which can be said of somebody who is no reader too.
   */
  remove(session: MeetingId, ids: readonly string[], left?: readonly string[]): Outcome;
  /** Moves its words back into this meeting, for everybody in it. The item stays marked. */
  reopen(item: ItemId): Outcome;
  /** Moves late words into their item. */
  addLate(words: LateWords): Outcome;
  /** Returns a moved line to the item under which it was written, where everybody reads it. */
  putBack(session: MeetingId, line: MovedLine): Outcome;
  /** Clears `wasExposed`. */
  dismiss(item: ItemId): void;
}
