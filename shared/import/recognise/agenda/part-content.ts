import type { HtmlNode } from '../../tree/html-tree.ts';
import { element } from '../../tree/html-tree.ts';
import type { PageTable, PageText } from '../../tree/page.ts';
import { paragraphNode } from './agenda-draft.ts';

/** The nodes of a part again, for one that turns out to be text of an item. */
export function contentOf(part: PageTable | PageText): readonly HtmlNode[] {
  if (part.kind === 'text') return part.nodes;
  const rows = part.rows.map((row) =>
    element(
      'tr',
      row.cells.map((cell) => element(cell.head ? 'th' : 'td', cell.nodes, cell.line)),
      row.line,
    ),
  );
  return rows.length > 0 ? [element('table', rows, part.line)] : [paragraphNode([], part.line)];
}
