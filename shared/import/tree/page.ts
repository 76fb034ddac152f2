// The one form all pages are brought into before anything is recognised in them: a list of headings, tables and runs of
// text in reading order, each with its line. The readers are in ../formats. Knows no meetings.

import type { AttachmentId } from '../../domain/ids.ts';
import { placeCells } from '../../text/table-cells.ts';
import type { Finding, WrittenLine } from '../report/fidelity-report.ts';
import type { Corrected } from './corrected.ts';
import { runsOf } from './hoist.ts';
import { contains, headingLevel, isBlank, isBlock, isElement, isList, textOf } from './html-text.ts';
import { type HtmlElement, type HtmlNode, spanOf } from './html-tree.ts';

export interface Page {
  /** Title outside the text (`<title>`, front matter), '' without one. */
  readonly title: string;
  readonly parts: readonly PagePart[];
  /** Set where the format says that the meeting repeats. */
  readonly series?: string;
  /** And by which rule, as in `meta.repeat`. */
  readonly repeat?: string;
  /** The text itself, where its indentation may mean something. */
  readonly source?: string;
  /** The file's words, taken apart from its reader, for checking the result. Without them, those of `parts` count. */
  readonly written?: readonly WrittenLine[];
  /** Set where the format says that the meeting is still to be held: an invitation. */
  readonly isInvitation?: boolean;
  /** Set where the format says how long the meeting takes. */
  readonly minutes?: number;
  /** Set where the format says, outside the text, that it is a copy with confidential items. */
  readonly isConfidential?: boolean;
  /** Written by Quorum, so that what looks like text is text. */
  readonly isOwn?: boolean;
  readonly pictures?: readonly Picture[];
  /** A PDF without its comments; `null` if it could not be cleaned. */
  readonly cleaned?: Uint8Array | null;
  /** What a text file that is not valid Unicode was read as. */
  readonly encoding?: string | undefined;
  /** What the format's reader has to report. */
  readonly findings?: readonly Finding[];
}

/** On an `<img>`: the id of one of the page's pictures. */
export const PICTURE = 'data-quorum-picture';

export interface Picture {
  readonly id: AttachmentId;
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly sha256: string;
}

export type PagePart = PageHeading | PageTable | PageText;

interface Part {
  readonly line: number;
  readonly corrected?: Corrected;
}

export interface PageHeading extends Part {
  readonly kind: 'heading';
  readonly level: number;
  /** Only its looks make it one: it has no heading style and no number. */
  readonly isGuessed?: true;
  /** A minute's number that stood before its words. */
  readonly minute?: string;
  readonly nodes: readonly HtmlNode[];
  readonly text: string;
}

export interface PageTable extends Part {
  readonly kind: 'table';
  /** The table as it was written, where corrections have changed or divided it. */
  readonly written?: PageTable;
  /** Within an item: what its rows are. */
  readonly lists?: 'actions' | 'decisions';
  readonly rows: readonly PageRow[];
}

/** A paragraph, a list, a quotation: one block. */
export interface PageText extends Part {
  readonly kind: 'text';
  /** A field of the front matter. */
  readonly isMetadata?: boolean;
  /** The corrected part that this empty one stands in for. */
  readonly standsFor?: PageText | PageTable;
  readonly nodes: readonly HtmlNode[];
}

export interface PageRow {
  readonly line: number;
  readonly cells: readonly PageCell[];
}

export interface PageCell {
  readonly nodes: readonly HtmlNode[];
  readonly text: string;
  readonly line: number;
  readonly head: boolean;
  readonly span: number;
}

export function pageCell(nodes: readonly HtmlNode[], line: number, head = false, span = 1): PageCell {
  return { nodes, text: textOf(nodes), line, head, span };
}

/** With other nodes in place of its own, or of those of each cell. */
export function mapPart<T extends PagePart>(part: T, change: (nodes: readonly HtmlNode[]) => HtmlNode[]): T {
  if (part.kind !== 'table') return { ...part, nodes: change(part.nodes) };
  const rows = part.rows.map((row) => ({
    ...row,
    cells: row.cells.map(({ nodes, line, head, span }) => pageCell(change(nodes), line, head, span)),
  }));
  return { ...part, rows };
}

export function filledCells({ cells }: PageRow): PageCell[] {
  return cells.filter(({ text }) => text !== '');
}

export function rowWords(row: PageRow, separator = ' | '): string {
  return filledCells(row)
    .map(({ text }) => text)
    .join(separator);
}

/** Brings parsed HTML into parts. `line` is where it starts. */
export function partsOf(nodes: readonly HtmlNode[], line: number): PagePart[] {
  const isOwn = (node: HtmlNode): node is HtmlElement => contains(node, isBlock);
  let at = line;
  return runsOf(nodes, isOwn).flatMap((run): PagePart[] => {
    const [first] = run;
    if (first.type === 'element') at = first.line;
    if (isOwn(first)) return blockParts(first);
    return isBlank(run) ? [] : [{ kind: 'text', line: at, nodes: run }];
  });
}

function blockParts(node: HtmlElement): PagePart[] {
  const level = headingLevel(node);
  if (level !== null) {
    const text = textOf(node.children);
    return text === '' ? [] : [{ kind: 'heading', line: node.line, level, nodes: node.children, text }];
  }
  if (node.tag === 'table') return tableParts(node);
  const isWhole = isList(node) || isElement(node, 'p', 'pre', 'blockquote', 'hr', 'dl');
  if (isWhole && !contains(node, (element) => headingLevel(element) !== null || element.tag === 'table')) {
    return isBlank([node]) && node.tag !== 'hr' ? [] : [{ kind: 'text', line: node.line, nodes: [node] }];
  }
  return partsOf(node.children, node.line);
}

/** A table of one column is a frame around a page, not a table. */
function tableParts(table: HtmlElement): PagePart[] {
  const rows = tableRows(table);
  const isFrame = rows.every((row) => row.cells.length <= 1);
  const holdsPage = contains(table, (element) => element !== table && element.tag === 'table');
  if (isFrame && holdsPage)
    return rows.flatMap((row) => row.cells.flatMap((cell) => partsOf(cell.nodes, cell.line)));
  const caption = table.children.find((child) => isElement(child, 'caption'));
  return [
    ...(isElement(caption) ? partsOf(caption.children, caption.line) : []),
    { kind: 'table', line: table.line, rows },
  ];
}

/** Its rows, each with a cell for every column, whatever spans several of them. */
export function tableRows(table: HtmlElement): PageRow[] {
  const rowsIn = (node: HtmlNode): HtmlElement | HtmlElement[] =>
    isElement(node, 'thead', 'tbody', 'tfoot')
      ? node.children.flatMap(rowsIn)
      : isElement(node, 'tr')
        ? node
        : [];
  const rows = table.children.flatMap(rowsIn);
  const grid = placeCells(
    rows.map(({ children }) => children.filter((cell) => isElement(cell, 'td', 'th'))),
    ({ attrs }) => [spanOf(attrs.colspan), spanOf(attrs.rowspan)],
  );
  return rows.map(({ line }, index) => ({
    line,
    cells: (grid[index] ?? []).map((place) => {
      if (place?.pointer !== '') return pageCell([], place?.pointer === '←' ? place.cell.line : line);
      const { children, tag, attrs } = place.cell;
      return pageCell(children, place.cell.line, tag === 'th', spanOf(attrs.colspan));
    }),
  }));
}
