// A question is something that an export would state, or lack, and that nobody has confirmed. It blocks nothing.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { ActionId, AttendanceId, ItemId, PersonId } from '../../../../shared/domain/ids.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import type { LikelySame } from '../../../../shared/domain/people/likely-same.ts';
import type { CalendarDate, Instant } from '../../../../shared/domain/time.ts';

export interface Question {
  /** Stands for the question among those that the user has left as they are. */
  readonly key: string;
  readonly text: string;
  readonly quote?: string;
  readonly places?: readonly Place[];
  /** Without one, the user has to go to the place. */
  readonly offer?: Offer;
  /** It cannot be left as it is. */
  readonly stays?: boolean;
}

export interface Place {
  readonly item: ItemId;
  /** What an address names within the item: a line, a thread or `conflicts`. */
  readonly part?: string;
}

export type Offer =
  | {
      readonly kind: 'attendance';
      readonly invited: readonly Arrival[];
      /** The invited people whom the minutes list as present if the question stays unanswered. */
      readonly present: readonly PersonId[];
      /** Colleagues who are only mentioned, but have joined the meeting or worked in it. */
      readonly unlisted: readonly Arrival[];
      readonly me: Arrival<null> | null;
      /** The ticks of roll calls that differ. */
      readonly replaces?: readonly AttendanceId[];
    }
  | ({ readonly kind: 'present' } & Arrival)
  | {
      readonly kind: 'arrival';
      readonly person: Person;
      readonly time: string;
      /** The ticks that have the person there before that time. */
      readonly replaces: readonly AttendanceId[];
    }
  | ({ readonly kind: 'same' } & LikelySame)
  | { readonly kind: 'name'; readonly person: PersonId; readonly isMine: boolean }
  | { readonly kind: 'decision' | 'actionItem'; readonly item: ItemId; readonly words: string }
  | {
      readonly kind: 'assignee';
      readonly item: ItemId;
      readonly action: ActionId;
      /** The people whom its words name. */
      readonly people: readonly Person[];
    };

/** A person, and the moments from which they count if they came. */
export interface Arrival<Unlisted = never> {
  readonly person: Person | Unlisted;
  readonly from: readonly Instant[];
  /** The name of whoever ticked them, where somebody else did not. */
  readonly by?: string;
}

/** Who wrote an entry of the attendance. */
export interface Tick {
  readonly client: number;
  readonly name: string;
  /** The entry in the list of people that was ticked, which may have been merged since. */
  readonly entry: unknown;
  /** The writer ticked themselves and nobody else, which is no roll call. */
  readonly isOnlyOwn: boolean;
}

/** What the document and this device know beyond the meeting's record. */
export interface Facts {
  /** The user's entry in the list of people. */
  readonly me?: PersonId | undefined;
  /** The entries of those who have joined, except visitors of a series. */
  readonly joined?: readonly PersonId[];
  readonly presses?: readonly { readonly person: PersonId; readonly at: Instant }[];
  /** Who typed in an item's minutes; `null` for somebody who is not listed. */
  readonly writers?: readonly { readonly person: PersonId | null; readonly item: ItemId }[];
  readonly ticks?: ReadonlyMap<string, Tick>;
  /** The Yjs client that last set each person's kind. */
  readonly kindWriters?: ReadonlyMap<PersonId, number | undefined>;
  readonly conflicts?: readonly ItemId[];
  /** The hashes of the files that this device lacks. */
  readonly lacking?: readonly string[];
  /** The keys of the questions that the user has left as they are. */
  readonly left?: readonly string[];
  /** False if the user has switched off the offers of decisions and action items. */
  readonly suggests?: boolean;
  /** Words the date of a day, where the meeting has several. */
  readonly dayName?: (date: CalendarDate) => string;
  readonly timeName?: (at: Instant) => string;
}

/** A hash, so that a device keeps no words that an erasure would have to find. */
export function keyOf(...parts: readonly unknown[]): string {
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify(parts)))).slice(0, 20);
}
