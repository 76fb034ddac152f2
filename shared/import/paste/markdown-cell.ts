// Reads a cell of a pasted Markdown table, where `<br>` stands for the end of a line.

import { findSigns } from '../../text/list-lines.ts';
import { element, type HtmlNode, MAX_NODES } from '../tree/html-tree.ts';
import { inlineNodes, notesOf, readOutline } from './outline.ts';
import type { ReadCell } from './paste-rows.ts';

/** A number alone, as in "1. Budget", is part of a title. */
const HAS_LIST = /^ *[-*+•] +\S|^ *\d+[.)] .*\n/m;

/** The cells of one table share its limit on nodes. */
export function markdownCells(): ReadCell {
  const budget = { nodes: MAX_NODES };
  return (cell, line) => {
    const text = cell.replace(/<br ?\/?>/gi, '\n');
    if (HAS_LIST.test(text) && findSigns(text.split('\n')).size === 0)
      return onLine(notesOf(readOutline(text)), line);
    return text
      .split('\n')
      .flatMap((source) => [element('br', [], line), ...inlineNodes(source, line, budget)])
      .slice(1);
  };
}

/** Findings name the line of the row. */
function onLine(nodes: readonly HtmlNode[], line: number): HtmlNode[] {
  return nodes.map((node) =>
    node.type === 'text' ? node : { ...node, line, children: onLine(node.children, line) },
  );
}
