// Constructors and traversal for the layout model.

import { scriptText } from '../../text/scripts.ts';
import { RIGHT_TO_LEFT_LETTER, separatorBetween } from './direction.ts';
import type { Block, HeadingBlock, ParagraphBlock, ParagraphStyle, Row, Span } from './model.ts';

export type Inline = string | Span | readonly Span[];

export function spans(...parts: readonly Inline[]): readonly Span[] {
  return parts
    .flatMap((part) => (typeof part === 'string' ? { text: part } : part))
    .filter(({ text }) => text !== '');
}

/** The parts that are not empty, with `separator` between them. */
export function joined(separator: string, parts: readonly Inline[]): readonly Span[] {
  const filled = parts.map((part) => spans(part)).filter((part) => part.length > 0);
  return filled.flatMap((part, index) => {
    const before = filled[index - 1];
    return before ? spans(separatorBetween(textOfSpans(before), separator, textOfSpans(part)), part) : part;
  });
}

export const words = (separator: string, ...parts: readonly string[]): string =>
  textOfSpans(joined(separator, parts));
export const dim = (text: string): Span => ({ text, dim: true });
export const bold = (text: string): Span => ({ text, bold: true });
export const inBrackets = (text: string): string => text && `(${text})`;
export const textOfSpans = (parts: readonly Span[]): string =>
  parts.map((span) => (span.note || span.tick ? '' : textOfSpan(span))).join('');

export function textOfSpan({ text, superscript, subscript }: Span): string {
  return superscript || subscript ? scriptText(text, superscript ? 'superscript' : 'subscript') : text;
}

/** One paragraph, or none where there is no text. */
export function paragraph(content: Inline, style: ParagraphStyle = 'body'): readonly ParagraphBlock[] {
  const parts = spans(content);
  return parts.some(({ text }) => text.trim() !== '') ? [{ type: 'paragraph', style, spans: parts }] : [];
}

export function heading(text: string, anchor: string): HeadingBlock {
  return { type: 'heading', level: 2, spans: [{ text }], anchor };
}

export const cells = (...contents: readonly Inline[]): Row['cells'] =>
  contents.map((each) => paragraph(each));

export type Column = readonly [title: string, width: number];

export function register(columns: readonly Column[], rows: readonly Row[]): readonly Block[] {
  if (rows.length === 0) return [];
  const head = { cells: cells(...columns.map(([title]) => title)) };
  const widths = columns.map(([, width]) => width);
  return [{ type: 'table', style: 'register', header: true, widths, rows: [head, ...rows] }];
}

/** `blocks` under a heading; nothing where there are none. */
export function section(title: string, anchor: string, blocks: readonly Block[]): readonly Block[] {
  return blocks.length === 0 ? [] : [heading(title, anchor), ...blocks];
}

export function childrenOf(block: Block): readonly Block[] {
  if (block.type === 'list') return block.items.flat();
  if (block.type === 'table') return block.rows.flatMap((row) => row.cells.flat());
  return block.type === 'box' ? block.blocks : [];
}

/** The blocks and all that is nested in them, in reading order. */
export function descendants(blocks: readonly Block[]): readonly Block[] {
  return blocks.flatMap((block) => [block, ...descendants(childrenOf(block))]);
}

export function textOf(blocks: readonly Block[]): string {
  return descendants(blocks)
    .flatMap((block) =>
      'spans' in block ? textOfSpans(block.spans) : block.type === 'code' ? block.text : [],
    )
    .join('\n');
}

/** A rough height in lines of `width` characters. */
export function estimateLines(blocks: readonly Block[], width: number): number {
  const pictures = descendants(blocks).filter(({ type }) => type === 'image').length;
  return textOf(blocks)
    .split('\n')
    .reduce((sum, line) => sum + 1 + Math.floor(line.length / width), pictures * 15);
}

const RIGHT_TO_LEFT = new RegExp(RIGHT_TO_LEFT_LETTER, 'gu');

/** Whether most letters are of a right-to-left script. */
export function isRtl(text: string): boolean {
  const count = text.match(RIGHT_TO_LEFT)?.length ?? 0;
  return count > 0 && count * 2 > (text.match(/\p{L}/gu)?.length ?? 0);
}

export function isNumber(text: string): boolean {
  return text.length < 40 && /^[\s\p{Sc}(+−-]*\d[\d\s.,'’]*[\s\p{Sc}%)]*$/u.test(text);
}

/** The columns of a table that hold numbers only; they are aligned at their end. */
export function numericColumns(rows: readonly Row[], header: boolean): readonly boolean[] {
  return (rows[0]?.cells ?? []).map((_, column) => {
    const texts = rows.slice(header ? 1 : 0).map((row) => textOf(row.cells[column] ?? []));
    return column > 0 && texts.some(isNumber) && texts.every((text) => text === '' || isNumber(text));
  });
}
