// Tables in Markdown: with pipes where every cell is one line, else as HTML around cells that are Markdown themselves.

import type { Tracker } from '../../domain/tickets/tracker.ts';
import type { RichBlock, Table } from '../../text/rich-text.ts';
import { renderInlineMarkdown } from './markdown-inline.ts';

export function renderTableMarkdown(
  table: Table,
  render: (blocks: readonly RichBlock[]) => string,
  tracker: Tracker | null = null,
): string {
  return pipeTable(table, tracker) ?? htmlTable(table, render);
}

/** `null` where a cell holds more than a line. A table without a header gets an empty one, since GFM has no other. */
function pipeTable({ attrs, content }: Table, tracker: Tracker | null): string | null {
  const rows: string[] = [];
  for (const row of content) {
    const cells: string[] = [];
    for (const { content: blocks } of row.content) {
      const [line, more] = blocks;
      if (line?.type !== 'paragraph' || more) return null;
      cells.push(renderInlineMarkdown(line.content ?? [], 'cell', tracker));
    }
    rows.push(`| ${cells.join(' | ')} |`);
  }
  const width = content[0]?.content.length ?? 0;
  const empty = `|${' |'.repeat(width)}`;
  const [head = '', ...body] = attrs.header ? rows : [empty, ...rows];
  if (attrs.header && /^[\s|]*$/.test(head)) return null;
  return [head, `|${' --- |'.repeat(width)}`, ...body].join('\n');
}

/** Empty lines around the text of a cell make it Markdown again. */
function htmlTable({ attrs, content }: Table, render: (blocks: readonly RichBlock[]) => string): string {
  const rows = content.map((row, index) => {
    const tag = attrs.header && index === 0 ? 'th' : 'td';
    const cells = row.content.map((cell) => `<${tag}>\n\n${render(cell.content)}\n\n</${tag}>`);
    return `<tr>\n${cells.join('\n')}\n</tr>`;
  });
  return `<table>\n${rows.join('\n')}\n</table>`;
}
