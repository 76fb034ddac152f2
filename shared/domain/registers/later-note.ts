// A progress note that was added to an action item after its meeting (later-notes.ts).

import type { ActionItemNode } from '../../text/rich-text.ts';

export type Details = Pick<ActionItemNode['attrs'], 'status' | 'due' | 'assignees' | 'helpers'>;

export interface LaterNote {
  readonly key: string;
  /** Only an automatic note has this: the values that its change replaced. */
  readonly before?: Partial<Details>;
}
