// The agenda as it was found on the page, before starts become lengths and names become people.

import type { ItemKind } from '../../../domain/meeting.ts';
import type { TimeOfDay } from '../../../domain/time.ts';
import type { HtmlNode } from '../../tree/html-tree.ts';
import type { DayLabel } from '../dates/day-label.ts';

export interface DayDraft {
  readonly line: number;
  label: DayLabel | null;
  readonly blocks: BlockDraft[];
}

export interface BlockDraft {
  readonly line: number;
  title: string;
  moderators: string[];
  readonly items: ItemDraft[];
}

export interface ItemDraft {
  readonly line: number;
  /** The lines that name it. */
  readonly ids?: readonly string[];
  /** The item's number as printed before its title, without a final dot. */
  readonly number?: string | undefined;
  /** The line of its title, where it is a row of a table. */
  readonly cell?: readonly HtmlNode[];
  /** The heading above the item's notes, for a row of Quorum's own agenda. */
  heading?: string;
  readonly kind: ItemKind;
  readonly title: string;
  readonly start: TimeOfDay | null;
  readonly end: TimeOfDay | null;
  /** Those of its times that may be on a 12-hour clock. */
  readonly halfless?: readonly TimeOfDay[] | undefined;
  /** It stands in a section of minutes. */
  readonly isMinuted?: boolean;
  /** As written, '' where the page gives none. */
  readonly duration: string;
  readonly presenters: readonly string[];
  readonly presenterNote: string;
  readonly cancelled: boolean;
  /** Why it is cancelled, where the page says so apart from its text. */
  readonly reason?: string;
  /** Of a line that marks them; those in texts are found there. */
  readonly tickets?: readonly string[];
  /** Text of which the page does not say whether it was written before or during the meeting. */
  readonly notes: HtmlNode[];
  readonly prep: HtmlNode[];
  readonly minutes: HtmlNode[];
}

export function plainItem(title: string, line: number): ItemDraft {
  const times = { start: null, end: null, duration: '' };
  const texts = { notes: [], prep: [], minutes: [] };
  return {
    line,
    kind: 'topic',
    title,
    presenters: [],
    presenterNote: '',
    cancelled: false,
    ...times,
    ...texts,
  };
}

export function paragraphNode(nodes: readonly HtmlNode[], line: number): HtmlNode {
  return { type: 'element', tag: 'p', attrs: {}, children: nodes, line };
}

export function textNode(text: string): HtmlNode {
  return { type: 'text', text };
}
