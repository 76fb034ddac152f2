// Takes marked lines out of their part, so that no recogniser can guess at them. An empty part stands in for each until
// place-corrected.ts puts it back.

import { textNode } from '../recognise/agenda/agenda-draft.ts';
import { columnOf, zoneOf } from '../recognise/vocabulary.ts';
import { type Corrected, FIELDS } from '../tree/corrected.ts';
import { hoist, runsOf } from '../tree/hoist.ts';
import { isBlank, isElement, textOf } from '../tree/html-text.ts';
import { element, type HtmlElement, type HtmlNode } from '../tree/html-tree.ts';
import { hasRole, type LineRoles, nodesOfPart } from '../tree/line-ids.ts';
import { type PagePart, type PageRow, type PageTable, pageCell } from '../tree/page.ts';
import type { BodyPart } from '../tree/sections.ts';
import { isPeople } from './corrections.ts';
import { headRow } from './source-lines.ts';

type Marked = HtmlElement & { readonly corrected: Corrected };

export function marked(nodes: readonly HtmlNode[], line: number, corrected: Corrected): Marked {
  return { ...element('span', nodes, line), corrected };
}

const isLifted = (node?: HtmlNode): node is Marked =>
  isElement(node) && !!node.corrected && !node.corrected.inPlace;
const stays = (node: HtmlNode): boolean => !isLifted(node);
const isTopic = (node: HtmlNode): node is Marked => isLifted(node) && node.corrected.role === 'topic';
const rest = (nodes: readonly HtmlNode[], line: number): Marked => marked(nodes, line, { role: 'rest' });

function marksIn(nodes: readonly HtmlNode[]): Corrected[] {
  return nodes.flatMap((node) => (isElement(node) ? (node.corrected ?? marksIn(node.children)) : []));
}

export function liftLines(part: PagePart, roles: LineRoles): PagePart[] {
  if (part.kind === 'table') return liftRows(part, roles);
  return piecesOf(part.nodes).flatMap((nodes): PagePart[] => {
    const [first] = nodes;
    const line = isElement(first) ? first.line : part.line;
    if (part.kind === 'text' || (isLifted(first) && !isTopic(first)))
      return [isLifted(first) ? standIn(first) : { ...part, nodes, line: lineOf(nodes) ?? part.line }];
    return [
      { ...part, line, nodes, text: textOf(nodes), ...(isLifted(first) && { corrected: first.corrected }) },
    ];
  });
}

const lineOf = (nodes: readonly HtmlNode[]): number | undefined =>
  nodes.find((node) => isElement(node))?.line;

function standIn(
  node: Marked,
  standsFor: BodyPart = { kind: 'text', line: node.line, nodes: [node] },
): PagePart {
  return { kind: 'text', line: node.line, nodes: [], corrected: node.corrected, standsFor };
}

function piecesOf(nodes: readonly HtmlNode[]): HtmlNode[][] {
  const runs = runsOf(hoist(nodes.map(withRest), isLifted), isLifted);
  return runs
    .map((run, i) => (isLifted(run[0]) ? run : fromLine(run, runs[i - 1]?.[0])))
    .filter((run) => !isBlank(run));
}

/** What is left of a paragraph behind a lifted line begins at that line's end. */
function fromLine([first, ...others]: readonly HtmlNode[], lifted?: HtmlNode): HtmlNode[] {
  if (!isElement(first) || !isElement(lifted) || first.line >= lifted.line)
    return first ? [first, ...others] : [];
  return [{ ...first, line: lifted.line, children: fromLine(first.children, lifted) }, ...others];
}

/** What a list entry holds below a lifted line goes with that line, rather than becoming an entry itself. */
function withRest(node: HtmlNode): HtmlNode {
  if (node.type === 'text' || node.corrected) return node;
  if (node.tag !== 'li') return { ...node, children: node.children.map(withRest) };
  const children = piecesOf(node.children).flatMap((run, i) =>
    i === 0 || isLifted(run[0]) ? run : rest(run, node.line),
  );
  return { ...node, children };
}

/**
 * A row with a lifted line is taken apart, and so are the rows that continue a topic. A form keeps its other fields, and a
 * row stays where another of its lines has a role.
 */
function liftRows(table: PageTable, roles: LineRoles): PagePart[] {
  const top = headRow(table);
  const head = top ? [top] : [];
  const whole = marksIn(nodesOfPart(table)).find(({ by, inPlace }) => by === 'table' && inPlace);
  const parts: PagePart[] = [];
  let rows: PageRow[] = [];
  let column = -1;
  const flush = (): void => {
    const piece = { ...table, line: rows[0]?.line ?? table.line, rows: [...new Set([...head, ...rows])] };
    if (rows.some((row) => !head.includes(row)))
      parts.push(whole ? standIn(marked([], piece.line, { role: whole.role }), piece) : piece);
    else if (rows[0]) parts.push(standIn(marked([], piece.line, { role: 'title' }), piece));
    rows = [];
  };
  for (const row of table.rows) {
    const cells = row.cells.map(({ nodes }) => piecesOf(nodes));
    const lifted = cells.flat(2).filter(isLifted);
    const isField = ({ corrected: { role, by } }: Marked): boolean =>
      role === 'title' || role === 'date' || (isPeople(role) && by !== 'column' && by !== 'table');
    const others = cells.flat(2).filter(stays);
    const isNeeded = hasRole(roles, others, FIELDS);
    if (isNeeded || (lifted.every(isField) && (column < 0 || row.cells[column]?.text))) {
      // Without its names, "Present:" would label the next field.
      const hasNames = lifted.some(({ corrected }) => isPeople(corrected.role));
      const left = row.cells.map(({ text, line, head, span }, i) => {
        const own = hasNames && zoneOf(text) === 'attendees' ? [] : (cells[i]?.flat() ?? []);
        return pageCell(own.filter(stays), line, head, span);
      });
      // What is left of a row that has lost its topic goes with the lifted line.
      const isAfter = !lifted.every(isField) && hasRole(roles, others, ['topic']);
      if (!lifted.every(isField) && !isAfter) flush();
      if (lifted.length === 0) rows.push(row);
      else if (left.some(({ text }) => text !== '')) rows.push({ ...row, cells: left });
      if (isAfter) flush();
      for (const node of lifted) parts.push(standIn(node));
      column = -1;
      continue;
    }
    flush();
    const pieces = cells.flatMap((runs, i) => {
      // Out of its table, a cell needs its heading, unless it is the topic's number, time or text.
      const heading = row === top || runs.flat().some(isLifted) ? '' : (head[0]?.cells[i]?.text ?? '');
      const isPlain = heading === '' || /number|time|start|topic|notes|minutes/.test(columnOf(heading) ?? '');
      const label = isPlain ? [] : [textNode(`${heading.replace(/:$/, '')}: `)];
      return runs.map((run) => (isLifted(run[0]) ? run[0] : rest([...label.splice(0), ...run], row.line)));
    });
    const at = pieces.findIndex(isTopic);
    const topic = pieces[at];
    if (topic) {
      // A number or a time to the left of a topic is part of its heading.
      const before = pieces.splice(0, at + 1).slice(0, -1);
      const prefix = before.filter(
        (one) => one.corrected.role === 'rest' && /^[\d .:/)–-]+$/.test(textOf([one])),
      );
      const words = prefix.map((one) => textNode(`${textOf([one]).replace(/^\d+$/, '$&.')} `));
      pieces.unshift(
        { ...topic, children: [...words, ...topic.children] },
        ...before.filter((one) => !prefix.includes(one)),
      );
      column = cells.findIndex((cell) => cell.flat().includes(topic));
    }
    for (const piece of pieces) parts.push(standIn(piece));
  }
  flush();
  return parts;
}
