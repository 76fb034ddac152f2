// Collects days, blocks and items in reading order.

import { message } from '../../../i18n/message.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { textOf } from '../../tree/html-text.ts';
import { type HtmlNode, TooComplex } from '../../tree/html-tree.ts';
import { withoutHead } from '../../tree/lines.ts';
import { type DayLabel, mergeLabels } from '../dates/day-label.ts';
import { namesOf } from '../people/linked-names.ts';
import { moderatorLabel } from '../vocabulary.ts';
import type { BlockDraft, DayDraft, ItemDraft } from './agenda-draft.ts';

const MOST_ITEMS = 5000;

export interface AgendaBuilder {
  readonly days: DayDraft[];
  addDay(label: DayLabel | null, line: number): DayDraft;
  startDay(label: DayLabel, line: number): void;
  startBlock(line: number, title: string): void;
  /** The names may follow a label such as "Chair:". */
  startModerators(nodes: readonly HtmlNode[], line: number): void;
  addItem(item: ItemDraft, moderators?: readonly string[]): void;
  /** The notes have come to a listed item. `unlisted` are their topics since the one before, which the agenda lacks. */
  follow(item: ItemDraft, unlisted: readonly ItemDraft[]): void;
}

export function createAgendaBuilder(report: ReportDraft): AgendaBuilder {
  const days: DayDraft[] = [];
  let items = 0;
  let noted: ItemDraft | undefined;
  return { days, addDay, startDay, startBlock, startModerators, addItem, follow };

  function follow(item: ItemDraft, unlisted: readonly ItemDraft[]): void {
    const blocks = days.at(-1)?.blocks ?? [];
    const [own, last] = [blocks.find((block) => block.items.includes(item)), blocks.at(-1)];
    const before = noted;
    noted = item;
    if (!own || !last) return;
    // Topics under a title of their own stay there, and so do their neighbours.
    const isFree = (own === last || last.title === '') && unlisted.every((one) => last.items.includes(one));
    const moved = isFree ? unlisted : [];
    for (const one of moved) last.items.splice(last.items.indexOf(one), 1);
    if (last.items.length === 0 && moved.length > 0) blocks.pop();
    // Items with starts keep their order.
    const after = before && own.items.every(({ start }) => start === null) ? own.items.indexOf(before) : -1;
    const at = own.items.indexOf(item);
    own.items.splice(at, 1);
    own.items.splice(Math.max(at, after), 0, ...moved, item);
  }

  function addDay(label: DayLabel | null, line: number): DayDraft {
    report.read(line, label?.read ?? '', 'day');
    // What stands above the first dated heading belongs to that day, and two sessions on one date are one day.
    const last = days.at(-1);
    const both =
      last?.label && (last.label.date || last.blocks.length === 0) && label?.date
        ? mergeLabels(last.label, label)
        : null;
    if (last && (last.label === null ? (label?.number ?? 1) === 1 : both)) {
      last.label = both ? { ...both, read: label?.read ?? '' } : label;
      return last;
    }
    if (days.length >= MOST_ITEMS) throw new TooComplex('days', MOST_ITEMS);
    const day: DayDraft = { line, label, blocks: [] };
    days.push(day);
    return day;
  }

  /** A day that a column names in every row is one day. */
  function startDay(label: DayLabel, line: number): void {
    if (days.at(-1)?.label?.read !== label.read) addDay(label, line);
    else report.read(line, label.read, 'day');
  }

  /** The last block if it `fits`, else a new one. */
  function blockAt(line: number, fits: (last: BlockDraft) => boolean): BlockDraft {
    const { blocks } = days.at(-1) ?? addDay(null, line);
    const last = blocks.at(-1);
    if (last && fits(last)) return last;
    const block: BlockDraft = { line, title: '', moderators: [], items: [] };
    blocks.push(block);
    return block;
  }

  function startBlock(line: number, title: string): void {
    blockAt(line, (last) => last.items.length === 0 && last.title === '').title = title;
  }

  function startModerators(nodes: readonly HtmlNode[], line: number): void {
    const label = textOf(nodes).slice(0, moderatorLabel(textOf(nodes)));
    const { names, notes, rest } = namesOf(withoutHead(nodes, label));
    blockAt(line, isUnused).moderators = names;
    report.read(line, label + names.join(', '), 'moderator');
    for (const words of [...notes, ...rest]) {
      report.find('leftover', line, words, message('import.finding.besideModerator'));
    }
  }

  function addItem(item: ItemDraft, moderators: readonly string[] = []): void {
    items += 1;
    if (items > MOST_ITEMS) throw new TooComplex('items', MOST_ITEMS);
    const fits = (last: BlockDraft): boolean =>
      moderators.length === 0 || last.moderators.join() === moderators.join() || isUnused(last);
    const block = blockAt(item.line, fits);
    if (moderators.length > 0) block.moderators = [...moderators];
    block.items.push(item);
  }
}

const isUnused = ({ items, moderators }: BlockDraft): boolean => items.length + moderators.length === 0;
