// The kinds of warning that a day's plan can have, each with what its words and its ways out are made from. A warning
// says, it never forbids.

import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Person } from '../../../../shared/domain/meeting.ts';

export type DayWarning = OverlapWarning | PresenterWarning | RoundWarning | UnreadLength;

/** The slots of a round take longer than the time it gives them, both in minutes. */
export interface RoundWarning {
  readonly kind: 'round';
  readonly item: ItemId;
  readonly slots: number;
  readonly available: number;
}

export interface UnreadLength {
  readonly kind: 'unread-length';
  readonly item: ItemId;
  readonly text: string;
}

/** `item` ends `by` minutes after the pinned start of `next`. */
export interface OverlapWarning {
  readonly kind: 'overlap';
  readonly item: ItemId;
  readonly next: AgendaItem;
  readonly nextStart: number;
  readonly by: number;
  /** False when only the high estimates do. */
  readonly sure: boolean;
  /** Minutes at which `item` alone would fit; `null` when no length would. */
  readonly fits: number | null;
  /** The items since the last pinned start, where there are several: how long they are, and how long they may be. */
  readonly together: {
    readonly planned: number;
    readonly available: number;
    /** Shorter lengths for all of them; `null` when there are none. */
    readonly lengths: ReadonlyMap<ItemId, number> | null;
  } | null;
}

export type PresenterWarning =
  | { readonly kind: 'absent'; readonly item: ItemId; readonly person: Person }
  /** Presents `other` too, until `until` by the meeting's clocks. */
  | {
      readonly kind: 'twice';
      readonly item: ItemId;
      readonly person: Person;
      readonly other: AgendaItem;
      readonly until: number;
    }
  /** By their own clocks it is night then. They would be awake in the place of `better`, the nearest such of the day. */
  | {
      readonly kind: 'night';
      readonly item: ItemId;
      readonly person: Person;
      readonly start: number;
      readonly end: number;
      readonly better: { readonly item: ItemId; readonly start: number } | null;
    };

/** Identifies a warning by what it says, so that *Ignore* holds until the facts change. */
export function warningKey(warning: DayWarning): string {
  // i18n-ignore: keys that are never shown
  switch (warning.kind) {
    case 'overlap':
      return `overlap ${warning.item} ${warning.next.id} ${warning.by} ${warning.sure}`;
    case 'round':
      return `round ${warning.item} ${warning.slots} ${warning.available}`;
    case 'unread-length':
      return `length ${warning.item} ${warning.text}`;
    case 'absent':
      return `absent ${warning.item} ${warning.person.id} ${warning.person.apology}`;
    case 'twice':
      return `twice ${warning.item} ${warning.person.id} ${warning.other.id}`;
    case 'night':
      return `night ${warning.item} ${warning.person.id} ${warning.start}`;
  }
}

/** By how many minutes the day's pinned starts are overrun, all together. */
export function minutesTooLong(warnings: readonly DayWarning[]): number {
  return warnings.reduce(
    (sum, warning) => sum + (warning.kind === 'overlap' && warning.sure ? warning.by : 0),
    0,
  );
}
