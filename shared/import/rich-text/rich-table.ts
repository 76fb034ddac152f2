// Tables inside of a text. One of tasks (a tick at the head of a row) becomes the lines that its rows are.

import { markerOf } from '../../grammar/markers.ts';
import type { RichBlock } from '../../text/rich-text.ts';
import { hasBlock, isBlank, isElement } from '../tree/html-text.ts';
import type { HtmlElement, HtmlNode } from '../tree/html-tree.ts';
import { type PageRow, tableRows } from '../tree/page.ts';
import { inlineLines } from './rich-inline.ts';
import { type LineContext, lineBlocks } from './rich-lines.ts';
import type { BuildBlocks } from './rich-list.ts';

/** `flat`: it is nested too deep to be a table. `buildPlain` reads no motions and decisions. */
export function tableBlocks(
  table: HtmlElement,
  depth: number,
  [build, buildPlain]: readonly [BuildBlocks, BuildBlocks],
  context: LineContext,
  flat: boolean,
): RichBlock[] {
  const caption = table.children.find((child) => isElement(child, 'caption'));
  const above = isElement(caption) ? build(caption.children, caption.line, depth) : [];
  const rows = tableRows(table).filter(({ cells }) => cells.some(({ nodes }) => !isBlank(nodes)));
  if (rows.length === 0) return above;
  const isFrame = rows.every(({ cells }) => cells.length === 1);
  if (flat || isFrame || rows.some(isTask))
    return [...above, ...rows.flatMap((row) => rowLines(row, depth, build, context))];
  const header = rows[0]?.cells.every((cell) => cell.head || isBlank(cell.nodes)) ?? false;
  const heads = rows[0]?.cells ?? [];
  // "Moved by" over a column moves nothing, and the results below it are not those of an earlier motion.
  const hasHeadings =
    rows.length > 1 && (header || heads.length > 2) && heads.every(({ text }) => HEADING.test(text));
  if (hasHeadings && heads.some(({ text }) => /motion|moved|second/i.test(text))) context.motions.close();
  const content = rows.map(({ cells }, at) => ({
    type: 'tableRow' as const,
    content: cells.map(({ nodes, line }) => {
      const blocks = (hasHeadings && at === 0 ? buildPlain : build)(nodes, line, depth + 3);
      return { type: 'tableCell' as const, content: blocks.length > 0 ? blocks : [EMPTY] };
    }),
  }));
  return [...above, { type: 'table', attrs: { header }, content }];
}

const HEADING = /^(?:[^\s:]+ ){0,2}\S*$/;
const EMPTY = { type: 'paragraph' } as const;

function isTask({ cells }: PageRow): boolean {
  return markerOf(cells.find(({ text }) => text !== '')?.text ?? '')?.kind === 'action';
}

function rowLines({ cells, line }: PageRow, depth: number, build: BuildBlocks, context: LineContext) {
  const filled = cells.filter(({ nodes }) => !isBlank(nodes));
  if (filled.some(({ nodes }) => nodes.some(hasBlock)))
    return filled.flatMap((cell) => build(cell.nodes, cell.line, depth));
  const glued = filled.flatMap((cell, i): HtmlNode[] => [
    ...(i === 0 ? [] : [{ type: 'text', text: ' | ' } as const]),
    ...cell.nodes,
  ]);
  return lineBlocks(inlineLines(glued, line, context.report), [line], context);
}
