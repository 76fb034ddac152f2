// What each point of a pasted outline is, judged among its siblings. The first of these that applies decides:
// 1. `framing`: it is no entry of the agenda, but a caption, a label, or what precedes the first day.
// 2. `marked`: a heading or a list's marker makes it an entry, and what is below it says whether that is a section.
// 3. `plain`: it is a bare line, which may be an entry or a remark.

import { itemKind } from '../../grammar/item-kind.ts';
import { isFullName } from '../../grammar/names.ts';
import { readTime, takeHours } from '../../grammar/times.ts';
import { readDayLabel } from '../recognise/dates/day-label.ts';
import { moderatorLabel, zoneOf } from '../recognise/vocabulary.ts';
import { textOf } from '../tree/html-text.ts';
import type { HtmlElement, HtmlNode } from '../tree/html-tree.ts';
import type { Point } from './outline.ts';

/**
 * A label is a day, hours, a moderator or a rule. A caption is the word "Agenda" over the items. A session is a line with the
 * hours of the items below it. A preface is a note together with all that is below it.
 */
type Role = 'caption' | 'label' | 'session' | 'section' | 'item' | 'note' | 'preface';
type Rule<Result> = (point: Point, index: number) => Result;

export const ADDRESS: RegExp = /^(?:https?:\/\/|www\.)\S+$/;

export function rolesAmong(points: readonly Point[], titleOf: (point: Point) => string): Rule<Role> {
  const others = points.filter((point) => !isLabel(point) && !isCaption(point));
  const headings = others.filter(({ level }) => level > 0);
  const hasSentences = ({ children }: Point): boolean =>
    children.length > 0 &&
    children.filter((child) => titleOf(child).length > 90).length * 2 >= children.length;
  /** Headings of one level are all sections or all items. */
  const areTopics = headings.some(
    (point) =>
      (itemKind(point.text) === 'topic' &&
        point.children.every((child) => isProse(child) && (headings.length > 1 || !hasList(child)))) ||
      (headings.length > 1 && hasSentences(point)) ||
      (headings.length > 1 && (point.marker !== '' || point.isPlanned) && !takeHours(point.text).hours),
  );
  const hasMarked = points.some(isMarked);
  const isStructured = hasMarked || points.some(isIntroduction);
  const titles = others.filter((point) => !isProse(point));
  const areGroups = titles.every(({ children, text }) => children.length > 0 || itemKind(text) !== 'topic');
  const caption = points.findIndex(
    (point) =>
      point.marker === '' &&
      (point.level > 0 ? point.children.length > 0 : isIntroduction(point)) &&
      isCaption(point),
  );
  const dated = points.findIndex(({ marker, text }) => marker === '' && readDayLabel(text)?.date);
  const firstDay = firstDayAmong(points);

  const framing: Rule<Role | null> = (point, index) => {
    if (point.block) return 'note';
    if (isCaption(point) && (point.marker === '' ? index === 0 || index === caption : points.length === 1))
      return 'caption';
    if (isLabel(point)) return 'label';
    if (index < firstDay && !point.isPlanned) return 'preface';
    // The meeting's title, above its days.
    return index === 0 && point.children.some(isDayHeading) ? 'note' : null;
  };
  const marked: Rule<Role> = (point) => {
    const { text, level, children } = point;
    if (level === 0) return isSession(point) ? 'session' : 'item';
    if (readTime(text)) return children.some((child) => readTime(child.text)) ? 'section' : 'item';
    return children.length === 0 || (areTopics && !hasPlan(point)) ? 'item' : 'section';
  };
  const isRemark: Rule<boolean> = (point, index) => {
    const isLeaf = point.children.length === 0;
    const mayBeLink = isLeaf ? hasMarked : titles.length === 1 && isIntroduction(point);
    // A name below "Thanks," signs a mail. A title and a place above the date would make a day of their own.
    const isLetter = points[index - 1]?.text.endsWith(',') === true || (index < dated && dated < 4);
    return (
      (isProse(point) && (isStructured || (ADDRESS.test(point.text) && titles.length > 0))) ||
      (mayBeLink && linksIn(point.nodes).length > 0) ||
      (isStructured && isLeaf && isLetter)
    );
  };
  const plain: Rule<Role> = (point, index) => {
    const { text, children } = point;
    const isHeading = text.endsWith(':') && /^[^:]{1,60}:?$/.test(takeHours(text).words);
    if (isSession(point) || (index === 0 && isHoursOfAll(points))) return 'session';
    if (point.isPlanned && !(isHeading && takeHours(text).hours)) return 'item';
    if (isRemark(point, index)) return 'note';
    if (index < caption) return index === 0 ? 'section' : 'note';
    if ((hasPlan(point) && (isHeading || areGroups)) || (isHeading && children.length === 0))
      return 'section';
    const isNumbered = children.some((child) => /\d/.test(child.marker) && child.indent < point.indent + 2);
    return isIntroduction(point) && (isHeading || isNumbered || titles.length === 1) ? 'section' : 'item';
  };
  return (point, index) => framing(point, index) ?? (isMarked(point) ? marked : plain)(point, index);
}

/** Where the days begin, if what is above them is no day itself; else 0. */
function firstDayAmong(points: readonly Point[]): number {
  const at = points.findIndex(isDayHeading);
  const isAfterPreface =
    at < points.findLastIndex(isDayHeading) ||
    points.slice(0, at).every(({ nodes }) => linksIn(nodes).length > 0);
  return at > 0 && isAfterPreface && readDayLabel(points[at]?.text ?? '')?.number !== 2 ? at : 0;
}

/** Whether the first line gives the hours of a whole agenda, whose first heading has only durations below it. */
function isHoursOfAll([first, ...rest]: readonly Point[]): boolean {
  const next = rest.find((point) => isMarked(point) || point.isPlanned);
  if (first?.children.length !== 0 || !next?.level || !readTime(first.text)?.end) return false;
  return next.children.some((child) => child.isPlanned && !readTime(child.text));
}

/** Whether most of what is below it has a time or a duration. */
function hasPlan({ children }: Point): boolean {
  const below = children.flatMap((child) => (isProse(child) ? child.children : child));
  return below.filter((child) => child.isPlanned).length * 2 > below.length;
}

/** Whether the list below a line is the agenda's, and not details of that line. */
const isIntroduction = (point: Point): boolean =>
  hasList(point) &&
  point.children.some(
    ({ indent, marker, isPlanned }) => indent < point.indent + 2 || isPlanned || /\d/.test(marker),
  );
const isSession = (point: Point): boolean =>
  hasPlan(point) && /^\(.*\)$/.test(readTime(point.text)?.rest ?? '');
const isMarked = ({ marker, level }: Point): boolean => marker !== '' || level > 0;
const hasList = ({ children }: Point): boolean => children.some(({ marker }) => marker !== '');
const isDayHeading = ({ level, text }: Point): boolean => level > 0 && readDayLabel(text) !== null;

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

export function linksIn(nodes: readonly HtmlNode[]): HtmlElement[] {
  return nodes.flatMap((node) =>
    node.type === 'text' ? [] : node.tag === 'a' ? [node] : linksIn(node.children),
  );
}
