import type { CalendarDate, Duration } from '../time.ts';

/** What a series needs to know of an item, a proposal, or a parked topic or question. */
export interface TopicLine {
  /** The same in every meeting that has this topic. */
  readonly id: string;
  /** The topic's id in this document. */
  readonly entity: string;
  /** `other` can only pass on a confidential mark: a day, a block, a sub-slot, or what was removed. */
  readonly kind: 'item' | 'proposal' | 'remark' | 'other';
  readonly title: string;
  readonly confidential: boolean;
  /** Somebody took its confidential mark off. */
  readonly wasUnmarked?: boolean;
  /** It has not been dealt with here. */
  readonly isOpen: boolean;
  /** The date of an item's day, in a meeting of several. */
  readonly day?: CalendarDate;
  /** The timer never ran, so an open item is only known to have no minutes. */
  readonly isUntimed?: true;
  /** The meeting reached the item and skipped it. */
  readonly wasSkipped?: true;
  /** The topic's planned length, as written. */
  readonly estimate?: string;
  /** Who asked for a proposal. */
  readonly requestedBy?: string;
  readonly took?: Duration;
}
