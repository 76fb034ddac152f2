// The texts of a published meeting: runs of words with their marks, and the lines among them that have a number.

import type { ActionStatus, RemarkKind } from '../text/rich-text.ts';

export interface ItemReference {
  readonly number: string;
  readonly title: string;
  readonly anchor: string;
}

export type RichPart =
  | { readonly type: 'paragraph'; readonly content: readonly InlinePart[] }
  | { readonly type: 'heading'; readonly level: 1 | 2 | 3; readonly content: readonly InlinePart[] }
  | { readonly type: 'bullets'; readonly items: readonly (readonly RichPart[])[] }
  | { readonly type: 'numbers'; readonly start: number; readonly items: readonly (readonly RichPart[])[] }
  | { readonly type: 'quote'; readonly content: readonly RichPart[] }
  | { readonly type: 'code'; readonly text: string }
  | {
      readonly type: 'table';
      /** Whether the first row says what the columns are. */
      readonly header: boolean;
      readonly rows: readonly (readonly PrintCell[])[];
    }
  | { readonly type: 'rule' }
  | { readonly type: 'image'; readonly image: PrintImage }
  | { readonly type: 'action'; readonly action: PrintAction }
  | { readonly type: 'decision'; readonly decision: PrintDecision }
  | { readonly type: 'remark'; readonly remark: PrintRemark };

export interface PrintCell {
  readonly content: readonly RichPart[];
  /** Its characters, which say how much room the column needs. */
  readonly longestWord: number;
}

export interface PrintImage {
  /** A `data:` address; `null` where its bytes are not here. */
  readonly src: string | null;
  readonly alt: string;
  /** Name of its file. */
  readonly name: string;
  /** Percent of the text's width; `null` is its own size. */
  readonly width: number | null;
}

export type InlineStyle = 'bold' | 'italic' | 'strike' | 'code';

export type InlinePart =
  | { readonly type: 'break' }
  | {
      readonly type: 'text';
      readonly text: string;
      readonly styles: readonly InlineStyle[];
      /** A target that passed `safeHref`, and the number of its note in the item (0 where the text shows it). */
      readonly link: { readonly href: string; readonly note: number } | null;
    };

export interface PrintAction {
  /** "A3". */
  readonly number: string;
  readonly anchor: string;
  /** Anchor of its row in the summary; `null` when there is no summary. */
  readonly row: string | null;
  readonly status: ActionStatus;
  /** The state in words, with where it was deferred to and whether it is overdue. */
  readonly state: string;
  readonly overdue: boolean;
  readonly content: readonly InlinePart[];
  /** `content` in one line of plain words. */
  readonly text: string;
  readonly assignees: readonly string[];
  readonly helpers: readonly string[];
  /** "11 Mar 2026", or '' without a due date. */
  readonly due: string;
  readonly carriedFrom: string;
  readonly notes: readonly { readonly head: string; readonly content: readonly InlinePart[] }[];
  readonly item: ItemReference;
}

export interface PrintDecision {
  /** "D5". */
  readonly number: string;
  readonly anchor: string;
  readonly row: string | null;
  readonly content: readonly InlinePart[];
  readonly text: string;
  /** The decision it replaces ("D3", or "an earlier decision" of another meeting), '' for none. */
  readonly replaces: string;
  /** "14 in the room, without Wanda Ferro"; '' where attendance was not taken. */
  readonly room: string;
  readonly item: ItemReference;
}

export interface PrintRemark {
  readonly kind: RemarkKind;
  /** "Question". */
  readonly name: string;
  /** "Q2". */
  readonly number: string;
  readonly anchor: string;
  /** Anchor of its row in the summary; `null` where it has none. */
  readonly row: string | null;
  /** "answered"; '' while it is open. */
  readonly state: string;
  readonly content: readonly InlinePart[];
  readonly item: ItemReference;
}
