// Quorum's own exports print facts beside a title and between items: moderators, presenters, tickets, a cancellation.
// This takes them out of the words that they were read as. Times stay text in minutes, where they may be measured ones.

import { itemKind } from '../../../grammar/item-kind.ts';
import { isPersonal, splitNames } from '../../../grammar/names.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { contains, isElement, textOf } from '../../tree/html-text.ts';
import type { HtmlNode } from '../../tree/html-tree.ts';
import { idsOf, textFor } from '../../tree/line-ids.ts';
import { type BlockDraft, type DayDraft, type ItemDraft, paragraphNode, textNode } from './agenda-draft.ts';
import { linksOf } from './item-title.ts';

interface Context {
  readonly report: ReportDraft;
  /** The moderators that the title block names. */
  readonly moderators: readonly string[];
  isKnown(name: string): boolean;
}

const DOT = ' · ';
const MODERATORS = /^(?:(.+) · )?(?:Moderators?|Moderation|Animation|Moderación) ?: (.+)$/;
const CANCELLED = '(?:Cancelled|Gestrichen|Annulé|Cancelado)';
const CANCELLATION = new RegExp(`^${CANCELLED}(?: ?: (.*))?$`);
const TICKET = '(?:[A-Z][A-Z0-9_]{1,15}-|[\\w./-]{0,80}[#!])\\d{1,7}';
const TICKETS = new RegExp(`(?:^| )(${TICKET}(?:, ${TICKET}){0,50})$`);
const CANCELLED_IN_CELL = new RegExp(` ${CANCELLED}(?: ?: |$| ${TICKET})`);
const TIMES = /^(?:\p{L}+ ){0,3}(?:\d\d? \S+ )?\d\d?:\d\d/u;
const HOURS = /^\d\d?:\d\d(?:[ap]m)?(?:–\d\d?:\d\d(?:[ap]m)?)?$/;
const STATE =
  /^(?:Confidential|Vertraulich|Confidentiel|Confidencial|Not reached|Nicht behandelt|Non abordé|No tratado|Not discussed|Nicht besprochen|Non discuté|No debatido)$/;

export function withPrintedFacts(days: readonly DayDraft[], context: Context): DayDraft[] {
  return days.map((day) => ({
    ...day,
    blocks: moderatedBlocks(day.blocks, context).map((block) => ({
      ...block,
      items: block.items.map((item) =>
        item.cell ? withCellFacts(item, context) : item.number ? withAside(item, context) : item,
      ),
    })),
  }));
}

const hasBold = (nodes: readonly HtmlNode[]): boolean =>
  nodes.some((node) => contains(node, (one) => isElement(one, 'b', 'strong')));

/** The words of a paragraph that the user has not corrected; '' for anything else. */
function wordsOf(node: HtmlNode | undefined): string {
  const isPlain = isElement(node, 'p') && !contains(node, ({ corrected }) => corrected !== undefined);
  return isPlain ? textOf([node]) : '';
}

/** The line of a block's moderators was read as its title, as the end of the item above, or as the start of the day. */
function moderatedBlocks(blocks: readonly BlockDraft[], { report, moderators }: Context): BlockDraft[] {
  const read = (text: string, line: number): BlockDraft | null => {
    const [, title = '', list = ''] = MODERATORS.exec(text) ?? [];
    const names = list.split(', ');
    if (!names.every((name) => moderators.includes(name))) return null;
    report.read(line, text.slice(title.length), 'moderator');
    return { line, title, moderators: names, items: [] };
  };
  const take = (nodes: HtmlNode[]): BlockDraft | null => {
    // A block may begin with a break, whose line stays text.
    const isBreak = (text: string): boolean => text.split(DOT).some((part) => itemKind(part) === 'break');
    const at = nodes.findLastIndex((node) => !isBreak(wordsOf(node)));
    const node = nodes[at];
    const block = isElement(node) ? read(wordsOf(node), node.line) : null;
    if (block) report.assign('heading', idsOf(nodes.splice(at, 1)));
    return block;
  };
  const result: BlockDraft[] = [];
  let above: ItemDraft | undefined;
  for (const block of blocks) {
    result.push(read(block.title, block.line) ?? { ...block, items: [] });
    for (const item of block.items) {
      const next = item.cell ? null : take(above ? above.notes : item.prep);
      const last = result.at(-1);
      if (next && last?.items.length === 0 && last.title === '') result.pop();
      if (next) result.push(next);
      result.at(-1)?.items.push(item);
      above = item;
    }
  }
  return result;
}

/** The hours above a day's table only sum up its rows. */
function withoutDayHours(item: ItemDraft, report: ReportDraft): ItemDraft {
  const [above, ...prep] = item.prep;
  if (!isElement(above) || above.line > item.line || !HOURS.test(wordsOf(above))) return item;
  report.read(above.line, wordsOf(above), 'day');
  report.assign('heading', idsOf([above]));
  return { ...item, prep };
}

/** An agenda's cell has the title, the cancellation and the tickets. A struck title has been parted from the rest already. */
function withCellFacts(row: ItemDraft, { report }: Context): ItemDraft {
  const item = withoutDayHours(row, report);
  const struck = item.cancelled ? wordsOf(item.notes[0]) : '';
  const isParted = ` ${struck}`.search(CANCELLED_IN_CELL) === 0;
  const cell = isParted ? `${item.title} ${struck}` : item.title;
  const cancelledAt = hasBold(item.cell ?? []) ? cell.search(CANCELLED_IN_CELL) : -1;
  const ticketsAt = cell.search(TICKETS);
  // One key may be the end of the title, as in "Update on COVID-19". The heading of the item's notes settles it.
  const areTickets = ticketsAt > 0 && cell.includes(',', ticketsAt);
  const guessed = cancelledAt > 0 ? cancelledAt : areTickets ? ticketsAt : cell.length;
  const title = item.heading ?? (isParted ? item.title : cell.slice(0, guessed));
  const rest = cell.slice(title.length).trim();
  const [tail = '', keys = ''] = TICKETS.exec(rest) ?? [];
  const words = rest.slice(0, rest.length - tail.length);
  const cancellation = CANCELLATION.exec(words);
  if (rest === '' || (words !== '' && !cancellation)) return item;
  report.read(item.line, rest, 'item');
  return {
    ...item,
    title,
    tickets: keys.split(', ').filter(Boolean),
    notes: item.notes.slice(isParted ? 1 : 0),
    ...(cancellation && { cancelled: true, reason: cancellation[1] ?? '' }),
  };
}

/** In minutes, the line below a title has the state, the times, the presenters and the tickets, in this order. */
function withAside(item: ItemDraft, { report, isKnown }: Context): ItemDraft {
  const [aside, ...notes] = item.notes;
  if (!isElement(aside) || wordsOf(aside) === '') return item;
  const parts = wordsOf(aside).split(DOT);
  const take = (pattern: RegExp): string => (pattern.test(parts[0] ?? '') ? (parts.shift() ?? '') : '');
  const [state, cancellation] = [take(STATE), take(CANCELLATION)];
  const kept = [state, take(STATE), take(TIMES)].filter(Boolean);
  const last = parts.at(-1) ?? '';
  const tickets = TICKETS.exec(last)?.[1] === last ? last.split(', ') : [];
  const [people = '', more] = tickets.length > 0 ? parts.slice(0, -1) : parts;
  const { names, notes: remarks, rest } = splitNames(people);
  // Nothing else tells this line from the first of the minutes.
  const isSure = kept.length > 0 || cancellation !== '';
  const arePeople =
    rest.length === 0 &&
    names.length > 0 &&
    names.every((name) => isKnown(name) || (isSure && isPersonal(name)));
  if (more !== undefined || (cancellation && !hasBold([aside])) || (people && !arePeople && !isSure))
    return item;
  if (!cancellation && !arePeople && tickets.length === 0) return item;
  if (people && !arePeople) kept.push(people);
  report.read(aside.line, [cancellation, arePeople ? people : '', ...tickets].join(' '), 'item');
  const left = [
    ...(kept.length > 0 ? [textFor([aside], kept.join(DOT))] : []),
    ...linksOf(aside).flatMap((link) => [textNode(' '), link]),
  ];
  if (left.length === 0) report.assign('heading', idsOf([aside]));
  return {
    ...item,
    tickets,
    notes: left.length > 0 ? [paragraphNode(left, aside.line), ...notes] : notes,
    ...(arePeople && { presenters: names, presenterNote: remarks.join('; ') }),
    ...(cancellation && { cancelled: true, reason: CANCELLATION.exec(cancellation)?.[1] ?? '' }),
  };
}
