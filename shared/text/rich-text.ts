// The text of preparation notes, minutes and proposals as plain data: the same shape as ProseMirror's JSON, so the
// editor, the text model, the importers and the exporters speak of the same nodes by the same names.
// This file is types only. What is allowed where is checked by shared/text/rich-text-check.ts.

import type { AttachmentId, PersonId, RemarkId } from '../domain/ids.ts';
import type { CalendarDate } from '../domain/time.ts';
import type { LineAttrs, LineKind, RemarkKind } from './line-kinds.ts';
import type { STATUSES } from './rich-text-attrs.ts';

export interface RichDoc {
  readonly type: 'doc';
  readonly content: readonly RichBlock[];
}

export type RichBlock =
  | Paragraph
  | Heading
  | BulletList
  | OrderedList
  | Blockquote
  | CodeBlock
  | Table
  | HorizontalRule
  | LineNode
  | ImageNode;

export interface Paragraph {
  readonly type: 'paragraph';
  readonly content?: readonly RichInline[];
}

/** Level 1 is the highest *inside* an item's text; views and exports set it below the item's own title. */
export interface Heading {
  readonly type: 'heading';
  readonly attrs: { readonly level: 1 | 2 | 3 };
  readonly content?: readonly RichInline[];
}

export interface BulletList {
  readonly type: 'bulletList';
  readonly content: readonly ListItem[];
}

export interface OrderedList {
  readonly type: 'orderedList';
  readonly attrs: { readonly start: number };
  readonly content: readonly ListItem[];
}

/** Starts with a paragraph; nested lists and other blocks follow it. */
export interface ListItem {
  readonly type: 'listItem';
  readonly content: readonly RichBlock[];
}

export interface Blockquote {
  readonly type: 'blockquote';
  readonly content: readonly RichBlock[];
}

export interface CodeBlock {
  readonly type: 'codeBlock';
  readonly attrs: { readonly language: string | null };
  readonly content?: readonly TextNode[];
}

/** Rows of equally many cells; nothing is merged. */
export interface Table {
  readonly type: 'table';
  /** Whether the first row says what the columns are. */
  readonly attrs: { readonly header: boolean };
  readonly content: readonly TableRow[];
}

export interface TableRow {
  readonly type: 'tableRow';
  readonly content: readonly TableCell[];
}

export interface TableCell {
  readonly type: 'tableCell';
  readonly content: readonly RichBlock[];
}

export interface HorizontalRule {
  readonly type: 'horizontalRule';
}

/** A line of one of the kinds in line-kinds.ts. */
export type LineNode = ActionItemNode | RemarkNode | NodeOfKind<Exclude<LineKind, RemarkKind | 'actionItem'>>;

type NodeOfKind<K> = K extends LineKind
  ? { readonly type: K; readonly attrs: LineAttrs<K>; readonly content?: readonly RichInline[] }
  : never;

export type ActionStatus = (typeof STATUSES)[number];

/** An action item: one paragraph of what is to be done, then dated progress notes. */
export interface ActionItemNode {
  readonly type: 'actionItem';
  readonly attrs: LineAttrs<'actionItem'>;
  readonly content: readonly (Paragraph | ProgressNote)[];
}

export interface ProgressNote {
  readonly type: 'progressNote';
  readonly attrs: { readonly date: CalendarDate | null; readonly by: PersonId | null };
  readonly content?: readonly RichInline[];
}

export type DecisionNode = NodeOfKind<'decision'>;

export type MotionNode = NodeOfKind<'motion'>;

export interface RemarkNode {
  readonly type: 'remark';
  readonly attrs: {
    readonly id: RemarkId;
    readonly kind: RemarkKind;
    /** The question was answered, the topic taken up. Says nothing of information. */
    readonly settled: boolean;
  };
  readonly content?: readonly RichInline[];
}

/** One of the meeting's files, shown in the text. */
export interface ImageNode {
  readonly type: 'image';
  readonly attrs: {
    /** `null` for one whose file is not known. */
    readonly file: AttachmentId | null;
    /** What is to be seen on it, for who does not see it; '' where nobody said. */
    readonly alt: string;
    /** Percent of the text's width, 10 to 100; `null` is its own size, as far as there is room. */
    readonly width: number | null;
  };
}

export type RichInline = TextNode | HardBreak;

export interface HardBreak {
  readonly type: 'hardBreak';
}

export interface TextNode {
  readonly type: 'text';
  /** Never empty. */
  readonly text: string;
  readonly marks?: readonly RichMark[];
}

export type StyleMark =
  | 'bold'
  | 'italic'
  | 'underline'
  | 'strike'
  | 'highlight'
  | 'superscript'
  | 'subscript'
  | 'code';

export type RichMark =
  | { readonly type: StyleMark }
  /** One person's version of text that has an open conflict. Derived on reading, and dropped on writing. */
  | { readonly type: 'disputed' }
  | { readonly type: 'link'; readonly attrs: { readonly href: string } };

/** Why a value is no rich text. */
export interface RichProblem {
  /** Where, as in `content[2].attrs.due`; '' is the text as a whole. */
  readonly path: string;
  readonly problem: string;
}

export const EMPTY_RICH_DOC: RichDoc = { type: 'doc', content: [{ type: 'paragraph' }] };
