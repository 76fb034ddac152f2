// Blocks as Word paragraphs, lists and tables. The `docx` library escapes the texts.

import {
  Bookmark,
  ExternalHyperlink,
  FootnoteReferenceRun,
  ImageRun,
  InternalHyperlink,
  type IParagraphOptions,
  Paragraph,
  type ParagraphChild,
  Table,
  TableBorders,
  TableCell,
  TableRow,
  TextRun,
} from 'docx';
import { ROW_BOOKMARK, rowChecksum } from '../../domain/files/row-checksum.ts';
import type { ActionStatus } from '../../text/rich-text.ts';
import type { ExportWarning } from '../exported.ts';
import { cleanText } from '../html-text.ts';
import { bytesOfAddress, pictureWidth, readPicture } from '../images.ts';
import { descendants, estimateLines, isRtl, numericColumns, textOf, textOfSpans } from '../layout/blocks.ts';
import { COLUMN_GAP, TABLE_POINTS } from '../layout/fit-table.ts';
import type { Block, ImageBlock, ListBlock, Span, TableBlock } from '../layout/model.ts';
import { INDENT } from '../layout/pages.ts';
import { DIM, HAIRLINE, SOFT, type StyleKey, styleId } from './docx-styles.ts';

export const TWIPS = 20;

export interface Place {
  /** Points. */
  readonly width: number;
  readonly height: number;
  readonly style: StyleKey;
  /** How many lists it is in. */
  readonly depth: number;
  /** Half-points, where a table needs a smaller font than its style has. */
  readonly size?: number | undefined;
  readonly alignEnd?: boolean;
  /** Filled while writing: the start of each numbered list. */
  readonly starts: number[];
  /** Filled while writing: the address in each footnote. */
  readonly footnotes: string[];
  readonly warnings: ExportWarning[];
}

/** For the first paragraph of some blocks only. */
interface Lead {
  readonly anchor?: string | undefined;
  /** The name of a second bookmark (row-checksum.ts). */
  readonly checksum?: string | undefined;
  readonly numbering?: IParagraphOptions['numbering'];
}

type Child = Paragraph | Table;

const TICKS: Readonly<Record<ActionStatus, string>> = {
  open: '☐',
  'in-progress': '☐',
  deferred: '☐',
  done: '☑',
  cancelled: '☒',
};

const bookmarkName = (anchor: string): string => anchor.replace(/\W/g, '_');

export function docxBlocks(blocks: readonly Block[], place: Place, lead: Lead = {}): readonly Child[] {
  return blocks.flatMap((block, index) => docxBlock(block, place, index === 0 ? lead : {}));
}

function docxBlock(block: Block, place: Place, lead: Lead): readonly Child[] {
  switch (block.type) {
    case 'paragraph':
      return [
        paragraph(
          block.spans,
          { style: styleId(block.style === 'body' ? place.style : block.style) },
          place,
          lead,
        ),
      ];
    case 'heading': {
      const { level, spans, aside = [], anchor } = block;
      const title = paragraph(spans, { style: level === 1 ? 'Title' : `Heading${level - 1}` }, place, {
        anchor,
      });
      return aside.length === 0
        ? [title]
        : [title, paragraph(aside, { style: styleId('small'), keepNext: true }, place)];
    }
    case 'list':
      return list(block, place);
    case 'box':
      return docxBlocks(block.blocks, { ...place, style: block.style }, { ...lead, anchor: block.anchor });
    case 'table':
      // Word joins tables that touch, and wants a cell to end in a paragraph.
      return [table(block, place), new Paragraph({ spacing: { after: 100, line: 20, lineRule: 'exact' } })];
    case 'image':
      return [image(block, place)];
    case 'contents':
      return block.entries.map(({ level, text, anchor }) =>
        paragraph(
          [{ text, to: anchor, bold: level === 1 }],
          { style: styleId('contents'), indent: { left: (level - 1) * 240 } },
          place,
        ),
      );
    case 'code':
      return [paragraph([{ text: block.text }], { style: styleId('code') }, place, lead)];
    case 'rule':
      return [new Paragraph({ border: { bottom: HAIRLINE } })];
  }
}

function paragraph(
  spans: readonly Span[],
  options: IParagraphOptions,
  place: Place,
  { anchor, checksum, numbering }: Lead = {},
): Paragraph {
  return new Paragraph({
    ...(numbering
      ? { numbering }
      : place.depth > 0 && { indent: { left: (place.depth + 0.5) * INDENT * TWIPS } }),
    ...(isRtl(textOfSpans(spans)) && { bidirectional: true }),
    ...(place.alignEnd && { alignment: 'right' }),
    ...options,
    children: [
      ...[anchor, checksum].flatMap((name) =>
        name ? new Bookmark({ id: bookmarkName(name), children: [] }) : [],
      ),
      ...spans.flatMap((span) => runs(span, place)),
    ],
  });
}

function runs(span: Span, { size, footnotes }: Place): readonly ParagraphChild[] {
  if (span.note) return [new FootnoteReferenceRun(footnotes.push(span.note))];
  const children = (span.tick ? TICKS[span.tick] : cleanText(span.text)).split('\n').map(
    (text, line) =>
      new TextRun({
        text,
        ...(line > 0 && { break: 1 }),
        ...(size && { size }),
        ...(span.bold && { bold: true }),
        ...(span.italic && { italics: true }),
        ...(span.strike && { strike: true }),
        ...(span.underline && { underline: {} }),
        ...(span.highlight && { highlight: 'yellow' }),
        ...(span.subscript && !span.superscript && { subScript: true }),
        ...(span.code && { font: 'Courier New' }),
        ...(span.dim && { color: DIM }),
        ...(span.superscript && { superScript: true }),
        ...(span.href && { style: 'Hyperlink' }),
        ...(isRtl(text) && { rightToLeft: true }),
      }),
  );
  if (span.href) return [new ExternalHyperlink({ link: span.href, children })];
  return span.to ? [new InternalHyperlink({ anchor: bookmarkName(span.to), children })] : children;
}

function list({ start, items }: ListBlock, place: Place): readonly Child[] {
  const reference = start === null ? 'bullets' : `numbers-${place.starts.push(start) - 1}`;
  const style = place.style === 'body' ? 'list' : place.style;
  const inner = { ...place, style, depth: place.depth + 1, width: place.width - INDENT } as const;
  const lead = { numbering: { reference, level: place.depth } };
  // Word counts paragraphs: an item that does not begin with one would lose its number or bullet.
  const blank: Block = { type: 'paragraph', style: 'body', spans: [] };
  return items.flatMap((item) =>
    docxBlocks(beginsWithParagraph(item) ? item : [blank, ...item], inner, lead),
  );
}

function beginsWithParagraph([first]: readonly Block[]): boolean {
  return first?.type === 'box'
    ? beginsWithParagraph(first.blocks)
    : first?.type === 'paragraph' || first?.type === 'code';
}

function table(block: TableBlock, place: Place): Table {
  const { header, style, scale = 1 } = block;
  const isGrid = style === 'grid';
  const widths = block.widths.map((percent) => Math.round((place.width * TWIPS * percent) / 100));
  const numeric = isGrid ? numericColumns(block.rows, header) : [];
  const rows = block.rows.map(({ anchor, shaded, cells }, index) => {
    const isHead = header && index === 0;
    const text = descendants(cells.flat())
      .flatMap((each) => ('spans' in each ? each.spans : []))
      .map((span) => (span.tick ? TICKS[span.tick] : span.text));
    const hasChecksum = !isHead && (style === 'register' || style === 'form');
    const checksum = hasChecksum ? `${ROW_BOOKMARK}${rowChecksum(text.join(''))}_${index}` : undefined;
    const first = cells.findIndex((cell) => cell.length > 0);
    const children = cells.map((cell, column) => {
      const width = widths[column] ?? 0;
      const share = isGrid || column === cells.length - 1 ? 0 : (block.widths[column] ?? 0);
      const gap = Math.min(share * COLUMN_GAP.perPercent, COLUMN_GAP.most) * TABLE_POINTS;
      const inner: Place = {
        ...place,
        width: width / TWIPS - Math.max(8, gap),
        depth: 0,
        style: isHead ? 'head' : 'cell',
        size: scale < 1 ? Math.floor(18 * scale) : undefined,
        alignEnd: numeric[column] === true,
      };
      return new TableCell({
        ...(cells.length < widths.length
          ? { columnSpan: widths.length }
          : { width: { size: width, type: 'dxa' } }),
        ...(gap > 0 && { margins: { right: Math.round(gap * TWIPS) } }),
        ...((shaded || (isHead && isGrid)) && { shading: { type: 'clear', fill: SOFT } }),
        children:
          cell.length === 0
            ? [new Paragraph({ style: styleId('cell') })]
            : [
                ...docxBlocks(cell, inner, {
                  ...(column === 0 && { anchor }),
                  ...(column === first && { checksum }),
                }),
              ],
      });
    });
    return new TableRow({
      children,
      ...(isHead && { tableHeader: true }),
      cantSplit: cells.every((cell) => estimateLines(cell, 30) < 12),
    });
  });
  const frame = { top: HAIRLINE, left: HAIRLINE, right: HAIRLINE, insideVertical: HAIRLINE };
  return new Table({
    rows,
    layout: 'fixed',
    columnWidths: widths,
    width: { size: widths.reduce((sum, width) => sum + width, 0), type: 'dxa' },
    borders: { ...(isGrid ? frame : TableBorders.NONE), bottom: HAIRLINE, insideHorizontal: HAIRLINE },
    margins: { top: style === 'form' ? 400 : 60, bottom: 60, left: isGrid ? 70 : 0, right: 70 },
    ...(isGrid && isRtl(textOf([block])) && { visuallyRightToLeft: true }),
  });
}

function image({ src, alt, width: percent }: ImageBlock, place: Place): Paragraph {
  const picture = readPicture(bytesOfAddress(src));
  if (picture === null || picture.type === 'webp') {
    place.warnings.push({ code: 'picture-left-out', subject: alt });
    return paragraph([{ text: `[${alt}]` }], { style: styleId('small') }, place);
  }
  const pixels = pictureWidth(picture, percent, place) / 0.75;
  const run = new ImageRun({
    type: picture.type === 'jpeg' ? 'jpg' : picture.type,
    data: picture.bytes,
    transformation: { width: pixels, height: (pixels * picture.height) / picture.width },
    altText: { name: cleanText(alt), description: cleanText(alt) },
  });
  return new Paragraph({ children: [run] });
}
