// A document with all content decided: order, numbers, labels, dates. It knows nothing of meetings or line kinds. The HTML,
// PDF, Word and mail writers only draw it. Texts are raw; each writer escapes for its own format.

import type { Language } from '../../domain/language.ts';
import type { ActionStatus, StyleMark } from '../../text/rich-text.ts';
import type { Paper } from '../publish-options.ts';

export interface Printable {
  /** Of the labels and dates. */
  readonly language: Language;
  /** Of most of the text: "ar". */
  readonly mainLanguage: string;
  /** For spell checking: "en-US". */
  readonly locale: string;
  readonly paper: Paper;
  readonly title: string;
  readonly status: string;
  /** "Confidential", for every page of a copy that includes such items. */
  readonly classification?: string;
  readonly description: string;
  readonly authors: readonly string[];
  /** The line above the title: series on one side, status and date on the other. */
  readonly masthead: readonly [string, string];
  readonly logo: ImageBlock | null;
  /** On every page: the meeting, and the user's own line. */
  readonly footer: readonly [string, string];
  readonly blocks: readonly Block[];
}

export interface Span extends Readonly<Partial<Record<StyleMark, boolean>>> {
  /** `\n` is a line break. */
  readonly text: string;
  readonly dim?: boolean;
  /** An address that passed `safeHref`. */
  readonly href?: string;
  /** An anchor in this document. */
  readonly to?: string;
  /** The PDF adds the number of the page that `to` is on, if that is another page. */
  readonly withPage?: true;
  /** The same as `to`, for a link of little use that only the web page has: Typst lays out whatever holds a link twice. */
  readonly webTo?: string;
  /** The address in a link's note, which only paper has. `text` is the note's raised number within its item. */
  readonly note?: string;
  /** Drawn as a checkbox, with `text` as its alternative text. */
  readonly tick?: ActionStatus;
}

/** `links` lists an item's link notes for a printed web page; PDF and Word have footnotes instead. `section` and `label` stay with what follows. */
export type ParagraphStyle = 'body' | 'subtitle' | 'small' | 'label' | 'section' | 'break' | 'links';

export interface ParagraphBlock {
  readonly type: 'paragraph';
  readonly style: ParagraphStyle;
  readonly spans: readonly Span[];
}

export interface HeadingBlock {
  readonly type: 'heading';
  /** 1 is the title. No level is skipped. */
  readonly level: number;
  readonly spans: readonly Span[];
  /** It was written inside a text. The PDF sets it apart from the headings of items. */
  readonly isSubheading?: true;
  /** Times and presenters beside it. */
  readonly aside?: readonly Span[];
  /** Headings with an anchor are listed in the contents. */
  readonly anchor?: string;
  /** Starts a new page; the text is the running head from there on. */
  readonly runningHead?: string;
  /** How the PDF's running head names the item that begins here. */
  readonly runningItem?: string;
}

export interface ListBlock {
  readonly type: 'list';
  /** `null` for bullets. */
  readonly start: number | null;
  readonly items: readonly (readonly Block[])[];
}

export type BoxStyle = 'preparation' | 'quote' | 'strong' | 'dotted' | 'task';

export interface BoxBlock {
  readonly type: 'box';
  readonly style: BoxStyle;
  readonly anchor?: string;
  readonly blocks: readonly Block[];
}

export interface ImageBlock {
  readonly type: 'image';
  /** A `data:` address; in readable Markdown, a relative one. */
  readonly src: string;
  readonly alt: string;
  readonly file?: string;
  /** Percent of the text width; `null` is its own size. */
  readonly width: number | null;
}

export interface Row {
  readonly anchor?: string;
  readonly shaded?: boolean;
  /** A row of one cell spans all columns. */
  readonly cells: readonly (readonly Block[])[];
}

export interface TableBlock {
  readonly type: 'table';
  /** `grid` is a table that a user wrote. `facts` and `form` have labels in their first column. */
  readonly style: 'facts' | 'register' | 'grid' | 'form';
  readonly header: boolean;
  /** Percent of the text width. A grid gets them when it is fitted to a page. */
  readonly widths: readonly number[];
  /** Font size relative to that of other tables. */
  readonly scale?: number;
  readonly rows: readonly Row[];
}

export interface ContentsBlock {
  readonly type: 'contents';
  readonly entries: readonly { readonly level: number; readonly text: string; readonly anchor: string }[];
}

export type Block =
  | ParagraphBlock
  | HeadingBlock
  | ListBlock
  | BoxBlock
  | ImageBlock
  | TableBlock
  | ContentsBlock
  | { readonly type: 'code'; readonly text: string; readonly language?: string | null }
  | { readonly type: 'rule' };
