// A progress note that was added to an action item after its meeting (later-notes.ts).

import type { ActionItemNode } from '../../text/rich-text.ts';
import type { MeetingId } from '../ids.ts';

export type Details = Pick<ActionItemNode['attrs'], 'status' | 'due' | 'assignees' | 'helpers'>;

export interface Change {
  readonly before: Partial<Details>;
  readonly after: Partial<Details>;
  /** The length of the note's automatic words. Any after them were typed. */
  readonly length: number;
}

export interface LaterNote {
  readonly key: string;
  /** The change for which the note was written automatically. */
  readonly change?: Change;
  /** The meeting in whose review the note was written, where that is recorded. */
  readonly review?: MeetingId;
  /** That review is confidential. */
  readonly confidential?: true;
}
