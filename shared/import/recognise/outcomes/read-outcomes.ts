// Action items and decisions that a page keeps in sections of their own, apart from the agenda. The record holds them inside
// texts, so they come into an item named like their section; those that repeat what an item has already are left out.

import { BLANK_RECORD_ITEM } from '../../../domain/fields/tables.ts';
import type { ItemId } from '../../../domain/ids.ts';
import type { Day, RecordItem } from '../../../domain/meeting.ts';
import { agendaItems } from '../../../domain/plan/find-item.ts';
import { linesIn, plainText } from '../../../domain/registers/registers.ts';
import { IMPLIED_DECISION, isDecisionLabel, markerOf } from '../../../grammar/markers.ts';
import { message } from '../../../i18n/message.ts';
import { EMPTY_RICH_DOC, type LineNode, type RichBlock } from '../../../text/rich-text.ts';
import type { DefaultTitles } from '../../default-titles.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import type { TextContext } from '../../rich-text/action-node.ts';
import { cleanText } from '../../rich-text/clean-text.ts';
import { richBlocks } from '../../rich-text/rich-blocks.ts';
import { cleanNodes, OPEN_MARK, taskItem } from '../../tree/clean-nodes.ts';
import { firstLine } from '../../tree/first-line.ts';
import { isElement, isList, textOf } from '../../tree/html-text.ts';
import { element, type HtmlNode } from '../../tree/html-tree.ts';
import { hasRole, type LineRoles, textFor } from '../../tree/line-ids.ts';
import { joinLines, linesWithin, type NodeLine } from '../../tree/lines.ts';
import type { PageTable, PageText } from '../../tree/page.ts';
import { type BodyPart, bodyLines, numberedLines, partText } from '../../tree/sections.ts';
import { paragraphNode } from '../agenda/agenda-draft.ts';
import { type Columns, dataRows, findHeader, zoneOfTable } from '../columns.ts';
import { labelKey } from '../label-key.ts';
import { footerStart } from '../outline/footer.ts';
import type { Placed } from '../placed-part.ts';
import { CLOSING, zoneOf } from '../vocabulary.ts';
import { outcomeRow } from './outcome-row.ts';
import { absorb, repeatsOf } from './repeated-outcomes.ts';

const MARKS = { actions: `${OPEN_MARK} `, decisions: IMPLIED_DECISION } as const;

const DERIVED =
  /^(?:looking good, no incomplete tasks|no incomplete tasks|there are no (?:incomplete )?tasks|task report)\b.{0,40}$/i;

const SUMMARY =
  /^(?:(?:executive |short |quick )?(?:summary|recap|overview)|tl;? ?dr|highlights|(?:key )?(?:outcomes|takeaways)|key points|zusammenfassung|resumen?)$/;

/** Makes a filter that drops the blocks which repeat an outcome of `items`, and adds their details to it. */
function newBeside(items: readonly RecordItem[], context: TextContext) {
  const lines = items.flatMap(({ prep, minutes }) => [...linesIn(prep), ...linesIn(minutes)]);
  const repeated = repeatsOf(lines, context);
  return (blocks: readonly RichBlock[], line: number): RichBlock[] =>
    blocks.filter((block) => {
      const earlier = repeated(block);
      if (!earlier) return true;
      if (earlier.type === 'actionItem' && block.type === 'actionItem') absorb(earlier, block);
      context.report.read(line, plainText([block]), 'repeated outcome');
      context.report.repeat((block as LineNode).attrs.id, earlier.attrs.id);
      return false;
    });
}

/** An item such as "Summary" keeps only the outcomes that no topic has. If nothing is left of it, it goes. */
export function withoutRepeats(
  days: readonly Day<RecordItem>[],
  parts: readonly Placed[],
  context: TextContext,
): readonly Day<RecordItem>[] {
  const isSummary = ({ title }: RecordItem): boolean => SUMMARY.test(labelKey(title));
  const line = parts.find(({ part }) => part.kind === 'heading' && SUMMARY.test(labelKey(part.text)))?.part
    .line;
  if (line === undefined || context.printed) return days;
  const onlyNew = newBeside(
    agendaItems(days).filter((item) => !isSummary(item)),
    context,
  );
  const shorten = (items: readonly RecordItem[]): RecordItem[] => {
    let opening: RecordItem['start'] = null;
    return items.flatMap((item) => {
      const content = isSummary(item) ? onlyNew(item.minutes.content, line) : item.minutes.content;
      const start = item.start ?? opening;
      const isSpent =
        content.length + item.presenters.length === 0 && !item.duration && !plainText(item.prep);
      opening = isSpent ? start : null;
      if (isSpent) context.report.read(line, item.title, 'section');
      const minutes = content.length > 0 ? { ...item.minutes, content } : EMPTY_RICH_DOC;
      return isSpent ? [] : { ...item, start, minutes };
    });
  };
  return days.map((day) => ({
    ...day,
    blocks: day.blocks.map((block) => ({ ...block, items: shorten(block.items) })),
  }));
}

export function readOutcomes(
  parts: readonly Placed[],
  days: readonly Day<RecordItem>[],
  context: TextContext,
  titles: DefaultTitles,
  roles?: LineRoles,
): RecordItem[] {
  const onlyNew = newBeside(agendaItems(days), context);
  return (['decisions', 'actions'] as const).flatMap((zone) => {
    const own = parts.flatMap((placed) => (placed.zone === zone && 'under' in placed ? placed : []));
    const sections = [...Map.groupBy(own, ({ under }) => under).values()].map((one) =>
      one.map(({ part }) => part),
    );
    const nodes = sections.flatMap((body) => outcomeNodes(body, zone, context.report, roles));
    const [first] = own;
    if (nodes.length === 0 || first === undefined) return [];
    const line = first.part.line;
    const blocks = onlyNew(richBlocks(cleanText(nodes, line, context.report).nodes, line, context), line);
    if (blocks.length === 0) return [];
    const title = titles[zone];
    const reason = message('import.finding.separateOutcomes', { title });
    context.report.find('action', line, title, reason);
    return [outcomeItem(title, blocks, context)];
  });
}

export function outcomeItem(
  title: string,
  blocks: readonly RichBlock[],
  context: Pick<TextContext, 'newId'>,
): RecordItem {
  return {
    id: context.newId() as ItemId,
    ...BLANK_RECORD_ITEM,
    title,
    minutes: { type: 'doc', content: blocks },
  };
}

/** The entries of such a section are outcomes even without a tick or label. Without a list or table, its lines are. */
function outcomeNodes(
  body: readonly BodyPart[],
  zone: keyof typeof MARKS,
  report: ReportDraft,
  roles?: LineRoles,
): HtmlNode[] {
  const hasEntries = body.some((part) => part.kind === 'table' || part.nodes.some(isList));
  let hasEnded = false;
  return body.flatMap((part) => {
    if (part.kind === 'table') return markTable(part, zone === 'actions', report);
    const text = partText(part);
    hasEnded ||= CLOSING.test(text) && !part.nodes.some(isList);
    if (part.corrected || hasEnded) return part.nodes;
    const isProse = roles ? !hasRole(roles, part.nodes, ['action', 'decision']) : hasEntries;
    if (!DERIVED.test(text)) return markLines(bodyLines([part]), MARKS[zone], isProse);
    report.find('furniture', part.line, text, message('import.finding.taskReport'));
    return [];
  });
}

const NOTHING =
  /^\W*(?:none|n\/a|nothing|no (?:new )?(?:actions?|decisions?))\b.{0,30}$|:$|^next meeting\S*:/i;

/** What a template says about filling in the section. */
const INSTRUCTION =
  /^(?:please )?(?:add|copy|enter|list|note|put|record|write|ensure|make sure)\b.{0,40}\baction items?\b/i;

function markLines(lines: readonly NodeLine[], mark: string, isProse = false): HtmlNode[] {
  return lines.flatMap(({ nodes: written, line, listed, label }) => {
    const { first, rest } = firstLine(written);
    const nodes = [...first.nodes, ...rest];
    const hasMark = markerOf(textOf(cleanNodes(nodes, line).nodes)) !== null;
    if (
      NOTHING.test(textOf(nodes)) ||
      (!listed && (isProse || first.text.length > 200 || INSTRUCTION.test(first.text)))
    )
      return element('div', nodes, line);
    return joinLines([
      { nodes: hasMark ? nodes : [textFor(nodes, mark), ...nodes], line, listed: true, label },
    ]);
  });
}

function outcomesUnder(label: string): keyof typeof MARKS | null {
  const zone = isDecisionLabel(label) ? 'decisions' : zoneOf(label);
  return zone === 'actions' || zone === 'decisions' ? zone : null;
}

/** Without a colon, such a point says what was talked about. */
const SUBJECT = /^(?:next steps|follow[- ]?ups?|tasks)$/i;

/** Marks the sub-points of a point such as "Decision:". The `topics` outer levels of a list are no such points. */
export function markSubPoints(part: PageText, topics: number): PageText {
  const mark = (node: HtmlNode, depth: number): HtmlNode => {
    if (!isElement(node, 'ul', 'ol', 'li')) return node;
    const text = node.tag === 'li' ? firstLine(taskItem(node, node.children)).first.text : '';
    const zone = depth >= topics && !SUBJECT.test(text) && outcomesUnder(text);
    // What stands below an action item is its notes.
    if (!zone && markerOf(text)?.kind === 'action') return node;
    const children = node.children.flatMap((child) =>
      zone && isList(child)
        ? markLines(linesWithin([child], node.line), MARKS[zone])
        : mark(child, depth + Number(node.tag === 'li')),
    );
    return { ...node, children };
  };
  return part.nodes.some(isList) ? { ...part, nodes: part.nodes.map((node) => mark(node, 0)) } : part;
}

/** Within an item: marks the list or table under "Action items" or "Decisions", and any table of actions. */
export function markOutcomes(body: readonly BodyPart[], heading: string): BodyPart[] {
  const end = footerStart(body);
  return body.map((part, index) => {
    const above = body[index - 1];
    const label = above ? (numberedLines(above).at(-1)?.text ?? '') : heading;
    const listed = outcomesUnder(label);
    if (part.kind === 'text')
      return listed && index < end && part.nodes.every(isList)
        ? { ...part, nodes: markLines(bodyLines([part]), MARKS[listed]) }
        : markSubPoints(part, 0);
    const own = findHeader(part) && zoneOfTable(part, listed);
    return own === 'actions' || own === 'decisions' ? { ...part, lists: own } : part;
  });
}

/** A table that `markOutcomes` has marked, as its lines. */
export function withTableLines(placed: Placed, report: ReportDraft): Placed {
  if ('role' in placed || placed.part.kind !== 'table' || !placed.part.lists) return placed;
  const { part } = placed;
  return {
    ...placed,
    part: { kind: 'text', line: part.line, nodes: markTable(part, part.lists === 'actions', report) },
  };
}

/** Each row as an action item, or as a decision. `columns` are for a table without known headings. */
export function markTable(
  table: PageTable,
  isAction: boolean,
  report: ReportDraft,
  columns: Columns = [],
): HtmlNode[] {
  const header = findHeader(table) ?? columns;
  return dataRows(table, report).map((row) =>
    paragraphNode(outcomeRow(row, header, isAction, report), row.line),
  );
}
