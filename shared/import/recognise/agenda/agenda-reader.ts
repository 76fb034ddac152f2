// Reads the agenda and the minutes of a page as one stream of headings, rows and lines. A topic that repeats the title of a
// listed item holds the minutes of that item.

import { listOf } from '../../../grammar/numbering.ts';
import { message } from '../../../i18n/message.ts';
import { ENGLISH_TITLES } from '../../default-titles.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { firstLine } from '../../tree/first-line.ts';
import { isBlank, isElement, textOf } from '../../tree/html-text.ts';
import { element, type HtmlNode } from '../../tree/html-tree.ts';
import { hasRole, idsOf, type LineRoles, nodesOfPart } from '../../tree/line-ids.ts';
import { joinLines, linesWithin, type NodeLine } from '../../tree/lines.ts';
import type { PageHeading, PageRow } from '../../tree/page.ts';
import { type BodyPart, partText } from '../../tree/sections.ts';
import { type Columns, zoneOfTable } from '../columns.ts';
import { readDayLabel } from '../dates/day-label.ts';
import { isTimeboxed } from '../outline/section-kinds.ts';
import type { AgendaRole, Placed } from '../placed-part.ts';
import { visibleLines } from '../read-logistics.ts';
import { titleKey } from '../title-key.ts';
import { createAgendaBuilder } from './agenda-builder.ts';
import { type DayDraft, type ItemDraft, paragraphNode, textNode } from './agenda-draft.ts';
import { createTableReader } from './agenda-table.ts';
import { isPlanned, topicKey } from './item-line.ts';
import { rowText } from './item-row.ts';
import { itemFromTitle, listOfLines } from './item-title.ts';
import { type AgendaLineKind, agendaLineKind } from './line-kind.ts';
import { contentOf } from './part-content.ts';
import { hasOutcome } from './split-notes.ts';

export interface AgendaReaderContext {
  readonly report: ReportDraft;
  /** Whether a name at the end of a line is that of a person. */
  accepts(name: string): boolean;
  /** Once lines have their roles, those say which are topics. */
  readonly roles?: LineRoles | undefined;
  /** Quorum prints an item as a heading or a row, never as a line. */
  readonly isOwn?: boolean | undefined;
}

/** Longer text above an item is no introduction to it, but an item of its own. */
const LONGEST_INTRO = 600;
const ITEM_LABEL = /^(?:(?:re|ad|zu) )?(?:(?:agenda )?item|top|point|punto) ?(\d\d?)(?: ?[:–—)]|\.? -|\. )/i;
const PRINTED_NUMBER = /^(\d+(?:\.\d+)*[a-z]?)\.? /;

export function readAgenda(
  parts: readonly Placed[],
  { report, accepts, roles: given, isOwn }: AgendaReaderContext,
  notesTitle: string = ENGLISH_TITLES.notes,
): DayDraft[] {
  const builder = createAgendaBuilder(report);
  /** The roles of the lines still to come. What runs on after a topic's name is its text. */
  const roles = given && new Map(given);
  const readTable = createTableReader(
    { ...builder, addItem: list },
    report,
    { accepts, isOwn },
    roles && keepRow,
  );
  /** Listed items that have no minutes yet, by `topicKey`. */
  const listed = new Map<string, ItemDraft>();
  /** The rows of Quorum's own agenda, by number or, without one, by title. Their notes follow the table. */
  const rows = new Map<string, ItemDraft>();
  /** Topics of the notes that the agenda does not list, since the last one that it does. */
  const unlisted: ItemDraft[] = [];
  /** The texts of the listed items by their numbers, for paragraphs that name one. */
  const numbered = new Map<number, HtmlNode[]>();
  /** The text of the item that a heading opened; it takes everything up to the next heading. */
  let open: HtmlNode[] | null = null;
  /** The text of the last list entry; it takes the prose that follows. */
  let last: HtmlNode[] | null = null;
  /** The text of the newest item, for what a correction took out of its row. */
  let newest: HtmlNode[] | null = null;
  /** Prose above the first item of a section. */
  let intro: HtmlNode[] = [];
  let section: { readonly role: AgendaRole; readonly part: PageHeading } | null = null;
  let blockLevel = 0;
  let inMinutes = false;
  /** That of the heading "Agenda" while under it, where subheadings may be its entries; else 0. */
  let listingLevel = 0;
  let isNumbered = false;
  /** While the numbers only rise, an entry that repeats a title is an item of its own. */
  let isRising = false;
  let highest = 0;
  /** One or two paragraphs with a time may only state the hours of a list. */
  const isTimed =
    parts.filter(
      ({ zone, part }) =>
        zone === 'agenda' &&
        part.kind === 'text' &&
        isElement(part.nodes[0], 'p') &&
        isPlanned(textOf(part.nodes)),
    ).length > 2;
  const written = parts.flatMap(({ zone, part }) => (zone === 'agenda' ? part : []));
  const headings = listOf(() => written.flatMap((part) => (part.kind === 'heading' ? part.text : [])));
  const paragraphs = listOfLines(() =>
    written.flatMap((part) =>
      part.kind === 'text' ? linesWithin(part.nodes, part.line).filter((line) => !line.listed) : [],
    ),
  );
  /** The list that the line at hand is in. */
  let siblings = headings;

  for (const placed of parts) {
    // "Date: 8 May" below "Day 2".
    const day = builder.days.at(-1);
    if (placed.zone === 'date' && day?.label?.date === null && day.blocks.length === 0)
      day.label = { ...day.label, date: readDayLabel(partText(placed.part))?.date ?? null };
    if (placed.zone !== 'agenda') continue;
    if ('role' in placed) heading(placed.part, placed.role);
    else body(placed.part);
  }
  flushIntro();
  return builder.days.filter((day) => day.blocks.length > 0 || day.label !== null);

  function list(item: ItemDraft, moderators?: readonly string[]): void {
    if (isSubstantial(intro)) flushIntro();
    item.prep.unshift(...intro.splice(0));
    builder.addItem(item, moderators);
    newest = item.minutes.length > 0 ? item.minutes : item.notes;
    if (isOwn && item.cell) rows.set(item.number || item.title, item);
    if (!inMinutes && item.kind === 'topic') listed.set(topicKey(item.title), item);
  }

  function flushIntro(): void {
    const notes = intro;
    intro = [];
    if (isBlank(notes)) return;
    const line = notes.find((node) => isElement(node))?.line ?? section?.part.line ?? 1;
    if (isSubstantial(notes) || !builder.days.at(-1)?.blocks.at(-1)?.items.length)
      builder.addItem({ ...itemOf([textNode(notesTitle)], line), notes });
    else
      for (const text of visibleLines(notes, line, report))
        report.find('leftover', line, text, message('import.finding.notAnItem'));
  }

  /** Opens a new item, or the minutes of a listed one. Gives the place for its text. */
  function topic(nodes: readonly HtmlNode[], line: number, isHeading: boolean, minute = ''): HtmlNode[] {
    const named = itemOf(nodes, line);
    for (const id of idsOf(nodes)) roles?.delete(id);
    const text = textOf(nodes);
    const [prefix = '', number] = (isOwn && PRINTED_NUMBER.exec(text)) || [];
    const title = text.slice(prefix.length);
    const row = isHeading ? rows.get(number ?? title) : undefined;
    if (row?.title.startsWith(title)) {
      row.heading = title;
      report.assign('topic', named.ids ?? []);
      report.read(line, text, 'item');
      return row.prep;
    }
    const item = { ...named, number, title: minute + named.title };
    const key = topicKey(named.title);
    const isRenumbered =
      isNumbered && !isRising && blockLevel === 0 && item.duration === '' && builder.days.length === 1;
    const same = isHeading || inMinutes || isRenumbered ? listed.get(key) : undefined;
    if (same && (item.start === null || item.start === same.start)) {
      listed.delete(key);
      report.assign('topic', item.ids ?? []);
      builder.follow(same, unlisted.splice(0));
      same.prep.push(
        ...intro.splice(0),
        ...item.prep.filter((link) => !textOf(same.prep).includes(textOf([link]))),
      );
      if (
        titleKey(item.title) === titleKey(same.title) &&
        item.presenters.every((name) => same.presenters.includes(name))
      )
        report.read(line, item.title, 'item');
      else same.minutes.push(paragraphNode([textNode(minute), ...nodes], line));
      same.minutes.push(...item.notes);
      return same.minutes;
    }
    if (listed.size > 0 && (inMinutes || (isHeading && listingLevel === 0))) unlisted.push(item);
    list(item);
    // Two headings of one name are two items, unless the second is under "Minutes".
    if (isHeading && section?.role !== 'listing') listed.delete(key);
    return item.notes;
  }

  function heading(part: PageHeading, role: AgendaRole): void {
    const { line, level, text, nodes } = part;
    if (role === 'inside') {
      keep([element(`h${Math.min(level, 6)}`, nodes, line)]);
      return;
    }
    [open, last, newest, isNumbered] = [null, null, null, false];
    if (role === 'listing' || level <= listingLevel) listingLevel = role === 'listing' ? level : 0;
    if (role === 'item') {
      if (level <= blockLevel && !listed.has(topicKey(text))) {
        builder.startBlock(line, '');
        blockLevel = 0;
      }
      siblings = headings;
      open = topic(nodes, line, true, part.minute);
      return;
    }
    if (role === 'day' ? builder.days.length > 0 : isSubstantial(intro)) flushIntro();
    section = { role, part };
    for (const id of idsOf(nodes)) roles?.delete(id);
    report.assign('heading', idsOf(nodes));
    if (role === 'day') {
      builder.addDay(readDayLabel(text), line);
      blockLevel = 0;
      if (!inMinutes) listed.clear();
    } else if (role === 'moderators') builder.startModerators(nodes, line);
    else if (role === 'block') {
      builder.startBlock(line, text);
      blockLevel = level;
    } else {
      inMinutes = role === 'minutes';
      if (blockLevel > 0) blockLevel = Number.POSITIVE_INFINITY;
      report.read(line, text, 'section');
    }
  }

  function itemOf(nodes: readonly HtmlNode[], line: number): ItemDraft {
    return { ...itemFromTitle(nodes, line, report, { accepts, list: siblings }), isMinuted: inMinutes };
  }

  function keep(nodes: readonly HtmlNode[], fallback: HtmlNode[] | null = null): void {
    for (const node of nodes) {
      const lines = !open && numbered.size > 0 && isElement(node, 'p') ? linesWithin([node], node.line) : [];
      const named = lines.map(({ nodes }) => numbered.get(Number(ITEM_LABEL.exec(textOf(nodes))?.[1])));
      const pieces = named.some(Boolean) ? joinLines(lines) : [node];
      pieces.forEach((piece, i) => {
        last = named[i] ?? last;
        (open ?? last ?? fallback ?? intro).push(piece);
      });
    }
  }

  function isText(nodes: readonly HtmlNode[]): boolean {
    return roles !== undefined && !hasRole(roles, nodes, ['topic', 'heading']);
  }

  function keepRow(row: PageRow, columns: Columns): boolean {
    const isKept = isText(row.cells.flatMap(({ nodes }) => nodes));
    if (isKept) keep(rowText(row, columns, report), newest);
    else last = null;
    return isKept;
  }

  function body(part: BodyPart): void {
    const holdsTopics = roles !== undefined && !part.corrected && !isText(nodesOfPart(part));
    if (holdsTopics) [last, open] = [open ?? last, null];
    if (part.corrected) keep(contentOf(part), newest);
    else if (open || (roles && !holdsTopics)) keep(contentOf(part));
    else if (part.kind === 'table') {
      if (!holdsTopics && last && zoneOfTable(part, null) !== 'agenda') keep(contentOf(part));
      else readTable(part);
    } else {
      const lines = linesWithin(part.nodes, part.line);
      const isOrdered = part.nodes.some((node) => isElement(node, 'ol'));
      // Bullets after a numbered or timed entry are its notes, even where they are not indented.
      const isNote =
        ((isNumbered || (isTimed && last)) && !isOrdered && !isTimeboxed([part]) && lines[0]?.listed) ||
        part.nodes.some((node) => isElement(node, 'blockquote'));
      isNumbered ||= isOrdered;
      siblings = lines[0]?.listed ? listOfLines(() => lines) : paragraphs;
      if ((isNote && !holdsTopics) || lines.every((line) => kindOf(line) === 'prose')) keep(part.nodes);
      else for (const line of lines) if (!readLine(line)) keep(joinLines([line]));
    }
  }

  function kindOf(line: NodeLine): AgendaLineKind {
    const { nodes } = firstLine(line.nodes).first;
    if (isText(nodes)) return 'prose';
    if (roles && hasRole(roles, nodes, ['topic'])) return 'item';
    if (isOwn) return 'prose';
    const isListing = section?.role === 'listing' && !isNumbered;
    return agendaLineKind(line, isListing && last === null, isListing ? paragraphs : null);
  }

  function isSubstantial(nodes: readonly HtmlNode[]): boolean {
    const isTold = roles && hasRole(roles, nodes, ['action', 'decision', 'motion']);
    return isTold || nodes.length > 100 || textOf(nodes).length > LONGEST_INTRO || hasOutcome(nodes);
  }

  /** False for prose. */
  function readLine(entry: NodeLine): boolean {
    const { line } = entry;
    const { first, rest } = firstLine(entry.nodes);
    const kind = kindOf(entry);
    if (kind === 'moderators' || kind === 'day') report.assign('heading', idsOf(first.nodes));
    if (kind === 'moderators') builder.startModerators(first.nodes, line);
    else if (kind === 'day') builder.addDay(readDayLabel(first.text), line);
    else if (kind === 'item') {
      const number = Number(/^\d\d?(?=[.)]?(?: |$))/.exec(entry.label || first.text)?.[0]);
      isRising = number > highest;
      if (number) highest = isRising ? number : Number.POSITIVE_INFINITY;
      const text = topic(first.nodes, line, false);
      for (const node of rest) text.push(node);
      if (number) numbered.set(number, text);
      last = entry.listed || /\d/.test(first.text) ? text : null;
    }
    return kind !== 'prose';
  }
}
