// Turns the points of a pasted outline into days, sections and items. All others become an item's preparation notes.

import { type AcceptsName, LONGEST_LINE, readAgendaLine, trimDividers } from '../../grammar/agenda-line.ts';
import type { List } from '../../grammar/numbering.ts';
import { readTime, type WrittenTime } from '../../grammar/times.ts';
import { message } from '../../i18n/message.ts';
import {
  type DayDraft,
  type ItemDraft,
  paragraphNode,
  plainItem,
  textNode,
} from '../recognise/agenda/agenda-draft.ts';
import { type ItemLine, readItemLine } from '../recognise/agenda/item-line.ts';
import { isStruck, standingNodes } from '../tree/first-line.ts';
import { textOf } from '../tree/html-text.ts';
import type { HtmlNode } from '../tree/html-tree.ts';
import { notesOf, type Point } from './outline.ts';
import { ADDRESS, linksIn, rolesAmong } from './outline-roles.ts';
import { type AgendaLine, type LineContext, readAgendaLines } from './paste-lines.ts';

/** An item as one typed line says it. */
export interface PastedLine extends Pick<ItemDraft, 'kind' | 'start' | 'duration' | 'title' | 'presenters'> {
  readonly presenterNote?: string;
  readonly time?: WrittenTime;
  readonly tickets: readonly string[];
  /** Names that several people answer to. */
  readonly unclear: readonly { readonly typed: string; readonly candidates: readonly string[] }[];
}

export interface OutlineContext extends LineContext {
  /** Reads a line in the app's own short form; `null` for one that is not in it. */
  readonly readLine: (line: string, accepts?: AcceptsName, list?: List) => PastedLine | null;
}

/** A link with these words is no part of a title. */
const MATERIAL = /^(?:slides|link)$/i;

export function readOutlineAgenda(outline: readonly Point[], context: OutlineContext): DayDraft[] {
  const lines: AgendaLine[] = [];
  /** Notes that stand above the first item of their section go to that item. */
  const waiting: HtmlNode[] = [];
  let hours: AgendaLine | null = null;
  const visit = (points: readonly Point[]): void => {
    const roleOf = rolesAmong(points, titleOf);
    for (const [index, point] of points.entries()) {
      const role = roleOf(point, index);
      const { line, text, nodes, children } = point;
      const base = { line, text, isInner: false, isListed: false, isHeading: false };
      const links = linksIn(nodes).map((link) => paragraphNode([link], line));
      if (role === 'item') {
        const standing = withoutStruck(point);
        // A title cannot show what was struck, so the notes have the whole line.
        const own = standing && standing !== point ? [paragraphNode(nodes, line)] : links;
        const prep = [...waiting.splice(0), ...own, ...notesOf(children)];
        // A cancelled item's only note would become its reason, which has no links.
        const reason = linksIn(prep).length > 0 && { reason: '' };
        const item = { ...itemOf(standing ?? point, context), ...(!standing && { cancelled: true }) };
        if (hours) lines.push(hours);
        hours = null;
        lines.push({ ...base, item: { ...item, prep, ...(item.cancelled && reason) } });
      } else if (role === 'session') {
        hours = { ...base, text: readTime(text)?.text ?? '' };
        waiting.push(paragraphNode(nodes, line));
        visit(children);
      } else if (role === 'preface') {
        waiting.push(...notesOf([point]));
      } else if (role === 'note') {
        const above = hours ? undefined : lines.at(-1)?.item;
        const isOwn = above !== undefined && (point.block !== null || children.every(isDetail));
        (above?.prep ?? waiting).push(...notesOf([isOwn ? point : { ...point, children: [] }]));
        if (!isOwn) visit(children);
      } else {
        if (role === 'caption') context.report.read(line, text, 'section');
        const endsSection = role === 'caption' && lines.some(({ item }) => item);
        if (role !== 'caption' || endsSection)
          lines.push({ ...base, isSection: role === 'section' || endsSection });
        waiting.push(...links);
        visit(children);
      }
    }
    /** Below a paragraph, a list with the markers of the items goes on with the agenda. */
    function isDetail({ marker }: Point): boolean {
      return !/\d/.test(marker) && points.some((other) => other.isPlanned || /\d/.test(other.marker));
    }
  };
  visit(outline);
  lines.findLast(({ item }) => item)?.item?.prep.push(...waiting);
  return readAgendaLines(lines, context);
}

/** Returns `null` if no title stands. */
function withoutStruck(point: Point): Point | null {
  const nodes = standingNodes(point.nodes);
  const text = textOf(nodes);
  if (text === point.text) return point;
  const { title } = readAgendaLine(text, { accepts: () => true });
  return /\p{L}/u.test(title) && !isStruck(point.nodes) ? { ...point, nodes, text } : null;
}

/** A link's words stay in the title. A bare address is only in the notes, unless the title needs it. */
function titleOf({ nodes, text }: Point): string {
  const strip = (node: HtmlNode, index: number, all: readonly HtmlNode[]): HtmlNode => {
    if (node.type === 'text') return node;
    // The backticks keep code from being read as a person or a ticket.
    if (node.tag === 'code' && /^[@#]/.test(textOf([node]))) return textNode(`\`${textOf([node])}\``);
    if (node.tag !== 'a') return { ...node, children: node.children.map(strip) };
    const isApart =
      index > 0 && /[-–—([)/]$| - \p{Lu}\S+ \p{Lu}\S+$/u.test(textOf(all.slice(index - 1, index)));
    return ADDRESS.test(textOf([node])) || (isApart && MATERIAL.test(textOf([node]))) ? textNode('\0') : node;
  };
  const words = textOf(nodes.map(strip));
  if (words.length > LONGEST_LINE || / (?:at|in|on|of|to|from|for) \0|^\0 \(/.test(words)) return text;
  const title = trimDividers(
    words.replace(/ ?[([][ \0,]*\0 ?[)\]]|(?: [-–—/]|[:,]) ?\0(?! \p{L})| ?\0/gu, ''),
  );
  return /\p{L}/u.test(readAgendaLine(title).title) ? title : text;
}

function itemOf(point: Point, { report, accepts, readLine }: OutlineContext): ItemDraft {
  const { list, line, marker } = point;
  const { title: text, cancelled } = readItemLine(titleOf(point), { only: ['cancelled'] });
  // After its number, the "1." of "1. Lesung" is a word.
  const written = marker ? `${/\w/.test(marker) && /^\d+\. /.test(text) ? '1.' : '-'} ${text}` : text;
  const typed = readLine(written, accepts, list);
  if (cancelled) report.read(line, point.text, 'item');
  const {
    unclear = [],
    time,
    read = [written],
    ...fields
  }: Partial<PastedLine & ItemLine> = typed ?? readItemLine(written, { accepts, list });
  for (const words of read) report.read(line, words, 'item');
  for (const { typed: name, candidates } of unclear)
    report.find(
      'look-alike',
      line,
      name,
      message('import.finding.severalPeople', { names: candidates.join(', ') }),
    );
  const item = { ...plainItem('', line), ...(time && { end: time.end, halfless: time.halfless }), ...fields };
  return { ...item, title: item.title.replace(/`([@#][^`]*)`/g, '$1'), cancelled };
}
