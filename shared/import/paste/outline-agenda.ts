// Decides which points of a pasted outline are days, sections and items. All others become an item's preparation notes.

import { message } from '../../i18n/message.ts';
import {
  type DayDraft,
  type ItemDraft,
  paragraphNode,
  plainItem,
  textNode,
} from '../recognise/agenda/agenda-draft.ts';
import { readTitle } from '../recognise/agenda/item-line.ts';
import { readDayLabel } from '../recognise/dates/day-label.ts';
import { readTime, takeHours } from '../recognise/dates/times.ts';
import { itemKind, moderatorLabel, zoneOf } from '../recognise/vocabulary.ts';
import { isStruck } from '../tree/first-line.ts';
import { textOf } from '../tree/html-text.ts';
import type { HtmlElement, HtmlNode } from '../tree/html-tree.ts';
import {
  type AcceptsName,
  isFullName,
  LONGEST_LINE,
  readEntryLine,
  trimDividers,
  withoutMarker,
} from './entry-line.ts';
import { notesOf, type Point } from './outline.ts';
import { type AgendaLine, type LineContext, readAgendaLines } from './paste-lines.ts';

/** An item as one typed line says it. */
export interface PastedLine extends Pick<ItemDraft, 'kind' | 'start' | 'duration' | 'title' | 'presenters'> {
  readonly presenterNote?: string;
  readonly tickets: readonly string[];
  /** Names that several people answer to. */
  readonly unclear: readonly { readonly typed: string; readonly candidates: readonly string[] }[];
}

export interface OutlineContext extends LineContext {
  /** Reads a line in the app's own short form; `null` for one that is not in it. */
  readonly readLine: (line: string, accepts?: AcceptsName) => PastedLine | null;
}

/** A label is a day, hours, a moderator or a rule. A caption is the word "Agenda" over the items. */
type Role = 'caption' | 'label' | 'section' | 'item' | 'note';

const ADDRESS = /^(?:https?:\/\/|www\.)\S+$/;

export function readOutlineAgenda(outline: readonly Point[], context: OutlineContext): DayDraft[] {
  const lines: AgendaLine[] = [];
  /** Notes that stand above the first item of their section go to that item. */
  const waiting: HtmlNode[] = [];
  const visit = (points: readonly Point[]): void => {
    const roleOf = rolesAmong(points);
    for (const [index, point] of points.entries()) {
      const role = roleOf(point, index);
      const { line, text, nodes, children } = point;
      const base = { line, text, isInner: false, isListed: false, isHeading: false };
      const links = linksIn(nodes).map((link) => paragraphNode([link], line));
      if (role === 'item') {
        const prep = [...waiting.splice(0), ...links, ...notesOf(children)];
        // A cancelled item's only note would become its reason, which has no links.
        const reason = linksIn(prep).length > 0 && { reason: '' };
        const item = itemOf(point, context);
        lines.push({ ...base, item: { ...item, prep, ...(item.cancelled && reason) } });
      } else if (role === 'note') {
        const above = lines.at(-1)?.item;
        const isOwn = above !== undefined && (point.block !== null || children.every(isDetail));
        (above?.prep ?? waiting).push(...notesOf([isOwn ? point : { ...point, children: [] }]));
        if (!isOwn) visit(children);
      } else {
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

/** Returns the function that gives each of these siblings its role. */
function rolesAmong(points: readonly Point[]): (point: Point, index: number) => Role {
  const others = points.filter((point) => !isLabel(point) && !isCaption(point));
  const headings = others.filter(({ level }) => level > 0);
  // Headings of one level are all sections or all items.
  const areTopics = headings.some(
    (point) =>
      (point.children.every(isProse) && itemKind(point.text) === 'topic') ||
      (headings.length > 1 && (point.marker !== '' || point.isPlanned) && !takeHours(point.text).hours),
  );
  const hasList = ({ children }: Point): boolean => children.some(({ marker }) => marker !== '');
  const isIntroduction = (point: Point): boolean =>
    hasList(point) &&
    point.children.some(
      ({ indent, marker, isPlanned }) => indent < point.indent + 2 || isPlanned || /\d/.test(marker),
    );
  const isStructured = points.some(
    (point) => point.marker !== '' || point.level > 0 || isIntroduction(point),
  );
  const titles = others.filter((point) => point.level > 0 || point.marker !== '' || !isProse(point));
  const caption = points.findIndex(
    (point) => point.marker === '' && point.children.length > 0 && isCaption(point),
  );
  return (point, index) => {
    const { text, level, marker, children, isPlanned } = point;
    if (point.block) return 'note';
    if (isCaption(point) && (marker === '' ? index === 0 || index === caption : points.length === 1))
      return 'caption';
    if (isLabel(point)) return 'label';
    const hasPlan = children.filter((child) => child.isPlanned).length * 2 > children.length;
    if (level > 0) {
      if (readTime(text)) return children.some((child) => readTime(child.text)) ? 'section' : 'item';
      return children.length === 0 || (areTopics && !hasPlan) ? 'item' : 'section';
    }
    if (marker !== '') return 'item';
    const isHeading = text.endsWith(':') && /^[^:]{1,60}:?$/.test(takeHours(text).words);
    if (isPlanned && !(isHeading && takeHours(text).hours)) return 'item';
    if (isProse(point) && (isStructured || (ADDRESS.test(text) && titles.length > 0))) return 'note';
    // A name below "Thanks," signs a mail.
    if (isStructured && children.length === 0 && points[index - 1]?.text.endsWith(',')) return 'note';
    if (index < caption) return index === 0 ? 'section' : 'note';
    const isNumbered = children.some((child) => /\d/.test(child.marker) && child.indent < point.indent + 2);
    if (hasPlan || (isHeading && children.length === 0)) return 'section';
    return isIntroduction(point) && (isHeading || isNumbered || titles.length === 1) ? 'section' : 'item';
  };
}

function isCaption({ text }: Point): boolean {
  return text.length < 80 && zoneOf(text) === 'agenda' && !/^(?:schedule|program|timetable)\w*$/i.test(text);
}

function isLabel({ text, marker, children }: Point): boolean {
  const { words } = takeHours(text);
  const day = readDayLabel(words);
  // In a list, "12 May: summer party" and "Chair: report" are items.
  if (day) return marker === '' || day.number !== null || (day.title === '' && children.length > 0);
  const label = moderatorLabel(text);
  return !/[\p{L}\p{N}]/u.test(words) || (label > 0 && (marker === '' || isFullName(text.slice(label))));
}

function isProse({ text, marker, level, block, isPlanned, nodes }: Point): boolean {
  if (marker !== '' || level > 0 || isPlanned) return false;
  return block !== null || /[.,!]$|^.{100}|^(?:\S+ ){4}.*:$/.test(text) || textOf(linksIn(nodes)) === text;
}

function linksIn(nodes: readonly HtmlNode[]): HtmlElement[] {
  return nodes.flatMap((node) =>
    node.type === 'text' ? [] : node.tag === 'a' ? [node] : linksIn(node.children),
  );
}

/** A link's words stay in the title. A bare address is only in the notes, unless the title would be empty. */
function titleOf({ nodes, text }: Point): string {
  const strip = (node: HtmlNode): HtmlNode => {
    if (node.type === 'text') return node;
    const isAddress = node.tag === 'a' && ADDRESS.test(textOf([node]));
    return isAddress ? textNode('\0') : { ...node, children: node.children.map(strip) };
  };
  const words = textOf(nodes.map(strip));
  if (words.length > LONGEST_LINE) return text;
  const title = trimDividers(words.replace(/ ?[([][ \0,]*\0 ?[)\]]|(?: [-–—]|[:,])? ?\0/g, ''));
  return /\p{L}/u.test(readEntryLine(title, () => false).title) ? title : text;
}

function itemOf(point: Point, { report, accepts, readLine }: OutlineContext): ItemDraft {
  const { title: text, cancelled } = readTitle(titleOf(point));
  const { time, ...entry } = readEntryLine(withoutMarker(text), accepts);
  const { unclear = [], ...typed } = readLine(text, accepts) ?? {};
  for (const { typed: name, candidates } of unclear)
    report.find(
      'look-alike',
      point.line,
      name,
      message('import.finding.severalPeople', { names: candidates.join(', ') }),
    );
  const item = { ...plainItem('', point.line), ...entry, start: time?.start ?? null, ...typed };
  return {
    ...item,
    kind: item.kind === 'topic' ? itemKind(item.title) : item.kind,
    end: time?.end ?? null,
    halfless: time?.halfless,
    cancelled: cancelled || isStruck(point.nodes),
  };
}
