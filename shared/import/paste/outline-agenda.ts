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

/**
 * A label is a day, hours, a moderator or a rule. A caption is the word "Agenda" over the items. A session is a line with the
 * hours of the items below it. A preface is a note together with all that is below it.
 */
type Role = 'caption' | 'label' | 'session' | 'section' | 'item' | 'note' | 'preface';

const ADDRESS = /^(?:https?:\/\/|www\.)\S+$/;
/** A link with these words is no part of a title. */
const MATERIAL = /^(?:slides|link)$/i;

export function readOutlineAgenda(outline: readonly Point[], context: OutlineContext): DayDraft[] {
  const lines: AgendaLine[] = [];
  /** Notes that stand above the first item of their section go to that item. */
  const waiting: HtmlNode[] = [];
  let hours: AgendaLine | null = null;
  const visit = (points: readonly Point[]): void => {
    const roleOf = rolesAmong(points);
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
      (itemKind(point.text) === 'topic' &&
        point.children.every((child) => isProse(child) && (headings.length > 1 || !hasList(child)))) ||
      (headings.length > 1 && hasSentences(point)) ||
      (headings.length > 1 && (point.marker !== '' || point.isPlanned) && !takeHours(point.text).hours),
  );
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
    (point) =>
      point.marker === '' &&
      (point.level > 0 ? point.children.length > 0 : isIntroduction(point)) &&
      isCaption(point),
  );
  const areGroups = titles.every(({ children, text }) => children.length > 0 || itemKind(text) !== 'topic');
  const dated = points.findIndex(({ marker, text }) => marker === '' && readDayLabel(text)?.date);
  const days = points.filter(isDayHeading);
  const firstDay =
    days.length > 0 &&
    (days.length > 1 ||
      points.slice(0, points.findIndex(isDayHeading)).every(({ nodes }) => linksIn(nodes).length > 0)) &&
    readDayLabel(days[0]?.text ?? '')?.number !== 2
      ? points.findIndex(isDayHeading)
      : 0;
  const hasMarked = points.some(({ marker, level }) => marker !== '' || level > 0);
  return (point, index) => {
    const { text, level, marker, children, isPlanned } = point;
    if (point.block) return 'note';
    if (isCaption(point) && (marker === '' ? index === 0 || index === caption : points.length === 1))
      return 'caption';
    if (isLabel(point)) return 'label';
    if (index < firstDay && !isPlanned) return 'preface';
    if (index === 0 && children.some(isDayHeading)) return 'note';
    const below = children.flatMap((child) => (isProse(child) ? child.children : child));
    const hasPlan = below.filter((child) => child.isPlanned).length * 2 > below.length;
    if (level > 0) {
      if (readTime(text)) return children.some((child) => readTime(child.text)) ? 'section' : 'item';
      return children.length === 0 || (areTopics && !hasPlan) ? 'item' : 'section';
    }
    if (hasPlan && /^\(.*\)$/.test(readTime(text)?.rest ?? '')) return 'session';
    if (marker !== '') return 'item';
    const isHeading = text.endsWith(':') && /^[^:]{1,60}:?$/.test(takeHours(text).words);
    const next =
      index === 0
        ? points.find(
            (other) => other !== point && (other.level > 0 || other.marker !== '' || other.isPlanned),
          )
        : undefined;
    if (
      children.length === 0 &&
      next?.level &&
      readTime(text)?.end &&
      next.children.some((child) => child.isPlanned && !readTime(child.text))
    )
      return 'session';
    if (isPlanned && !(isHeading && takeHours(text).hours)) return 'item';
    if (isProse(point) && (isStructured || (ADDRESS.test(text) && titles.length > 0))) return 'note';
    if (
      (children.length === 0 ? hasMarked : titles.length === 1 && isIntroduction(point)) &&
      linksIn(point.nodes).length > 0
    )
      return 'note';
    // A name below "Thanks," signs a mail.
    if (isStructured && children.length === 0 && points[index - 1]?.text.endsWith(',')) return 'note';
    // A title and a place above the date would make a day of their own.
    if (index < dated && isStructured && children.length === 0 && dated < 4) return 'note';
    if (index < caption) return index === 0 ? 'section' : 'note';
    const isNumbered = children.some((child) => /\d/.test(child.marker) && child.indent < point.indent + 2);
    if ((hasPlan && (isHeading || areGroups)) || (isHeading && children.length === 0)) return 'section';
    return isIntroduction(point) && (isHeading || isNumbered || titles.length === 1) ? 'section' : 'item';
  };
}

const hasList = ({ children }: Point): boolean => children.some(({ marker }) => marker !== '');
const isDayHeading = ({ level, text }: Point): boolean => level > 0 && readDayLabel(text) !== null;

/** Whether half of what is below a heading is too long for titles. */
function hasSentences({ children }: Point): boolean {
  return (
    children.length > 0 &&
    children.filter((child) => titleOf(child).length > 90).length * 2 >= children.length
  );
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

function isProse({ text, marker, level, block, isPlanned, nodes, children }: Point): boolean {
  if (marker !== '' || level > 0 || isPlanned) return false;
  return (
    block !== null ||
    /[,!]$|^(?:Thanks|Thank you)\.$|^\S+ \S+ .*\.$|^.{100}|^See |^(?:By|(?:Presented|Led) by) [A-Z]|^(?:\S+ ){4}.*:$/.test(
      text,
    ) ||
    (children.length === 0 && textOf(linksIn(nodes)) === text)
  );
}

function linksIn(nodes: readonly HtmlNode[]): HtmlElement[] {
  return nodes.flatMap((node) =>
    node.type === 'text' ? [] : node.tag === 'a' ? [node] : linksIn(node.children),
  );
}

/** Returns `null` if no title stands. */
function withoutStruck(point: Point): Point | null {
  const strip = (nodes: readonly HtmlNode[]): HtmlNode[] =>
    nodes.flatMap((node): HtmlNode[] =>
      node.type === 'text' ? [node] : node.tag === 's' ? [] : [{ ...node, children: strip(node.children) }],
    );
  const nodes = strip(point.nodes);
  const text = textOf(nodes);
  if (text === point.text) return point;
  const { title } = readEntryLine(withoutMarker(text), () => true);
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
  return /\p{L}/u.test(readEntryLine(title, () => false).title) ? title : text;
}

function itemOf(point: Point, { report, accepts, readLine }: OutlineContext): ItemDraft {
  const { title: text, cancelled } = readTitle(titleOf(point));
  const line = point.marker ? `- ${text}` : text;
  const { time, ...entry } = readEntryLine(withoutMarker(line), accepts);
  const { unclear = [], ...typed } = readLine(line, accepts) ?? {};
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
    title: item.title.replace(/`([@#][^`]*)`/g, '$1'),
    kind: item.kind === 'topic' ? itemKind(item.title) : item.kind,
    end: time?.end ?? null,
    halfless: item.start !== null && /^[1-6]\.\d\d /.test(text) ? [item.start] : time?.halfless,
    cancelled,
  };
}
