// Days, blocks and items of Quorum's own Markdown.

import { BLANK_RECORD_ITEM } from '../../../domain/fields/tables.ts';
import type { BlockId, DayId, ItemId } from '../../../domain/ids.ts';
import type { Block, Day, ItemKind, RecordItem } from '../../../domain/meeting.ts';
import { parseClock } from '../../../domain/plan/plan-times.ts';
import type { CalendarDate, Instant } from '../../../domain/time.ts';
import { oneLine } from '../../tree/html-text.ts';
import {
  blockText,
  confidentialMark,
  type Fields,
  field,
  fieldsOf,
  type MarkdownSection,
  sectionsOf,
} from './meeting-markdown-fields.ts';
import { hasSecretTask, withoutTicks } from './meeting-markdown-review.ts';
import { type MarkdownTextContext, markdownText, namesIn } from './meeting-markdown-text.ts';
import { type MarkdownBlock, unmask } from './meeting-markdown-tree.ts';

export interface MarkdownDayContext extends MarkdownTextContext {
  /** Item by its number in the file ("1.4"); filled while days are read. */
  readonly items: Map<string, ItemId>;
  readonly isReviewWritten: boolean;
  readonly isMinutes: boolean;
}

interface ItemContext extends MarkdownDayContext {
  readonly addedMark: (facts: Fields) => Pick<RecordItem, 'addedAfter'>;
}

type DayHead = Pick<Day, 'date' | 'undated' | 'title'>;

/** "Day 1: 2026-03-10, Title", or "Day 1, Title" for a day that is `undated`; `null` for any other heading. */
export function dayHeading(heading: string, undated: Omit<DayHead, 'title'>): DayHead | null {
  const match = /^Day \d+(?:: (\d{4}-\d{2}-\d{2}))?(?:, (.*))?$/.exec(unmask(heading));
  return match && { ...(match[1] ? { date: match[1] as CalendarDate } : undated), title: match[2] ?? '' };
}

export function readMarkdownDay(
  head: DayHead,
  section: MarkdownSection,
  context: MarkdownDayContext,
): Day<RecordItem> {
  const id = context.newId() as DayId;
  const { intro, sections } = sectionsOf(section.blocks.map(headingForMark), 3);
  const mark = confidentialMark(fieldsOf(intro[0]));
  for (const block of intro.slice(mark.confidential ? 1 : 0)) context.lost(block.line, blockText(block));
  let isTimed = false;
  // An item to which timed minutes give no planned time counts as added on its day, so it gains none.
  const addedMark: ItemContext['addedMark'] = (facts) => {
    isTimed ||= facts.has('start');
    const isUnplanned = context.isMinutes && isTimed && !facts.has('planned') && !facts.has('cancelled');
    const noon = Date.parse(`${head.date}T12:00Z`) as Instant;
    return isUnplanned && noon >= 0 ? { addedAfter: noon } : {};
  };
  return {
    id,
    ...head,
    ...mark,
    blocks: sections.map((block) => readBlock(block, { ...context, addedMark })),
  };
}

/** In a one-day meeting, a comment starts a block that has no title. */
function headingForMark(block: MarkdownBlock): MarkdownBlock {
  if (block.kind !== 'html' || block.text.trim() !== '<!-- section -->') return block;
  return { kind: 'heading', line: block.line, level: 3, inline: { nodes: [], comments: [], image: null } };
}

function readBlock(section: MarkdownSection, context: ItemContext): Block<RecordItem> {
  const id = context.newId() as BlockId;
  const { intro, sections } = sectionsOf(section.blocks, 4);
  const [facts, ...others] = intro;
  const fields = fieldsOf(facts);
  for (const block of fields.has('moderators') || fields.has('confidential') ? others : intro)
    context.lost(block.line, blockText(block));
  const title = unmask(section.heading);
  return {
    id,
    title: title === 'Block' ? '' : title,
    moderators: namesIn(fields.get('moderators') ?? '').map(context.person),
    ...confidentialMark(fields),
    items: nestSlots(sections.map((item) => readItem(item, context))),
  };
}

interface Numbered {
  readonly number: string;
  readonly item: RecordItem;
}

/** "1.2.1" is a slot of the round "1.2", which stands before it. */
function nestSlots(list: readonly Numbered[]): RecordItem[] {
  const slotsOf = new Map<string, RecordItem[]>();
  const tops: RecordItem[] = [];
  for (const { number, item } of list) {
    const slots: RecordItem[] = [];
    (slotsOf.get(number.replace(/\.?\d+$/, '')) ?? tops).push({ ...item, slots });
    // Of two items with one number the first has the slots.
    if (number !== '' && !slotsOf.has(number)) slotsOf.set(number, slots);
  }
  return tops;
}

const FACTS = [
  'planned',
  'start',
  'duration',
  'presenters',
  'presenter note',
  'tickets',
  'cancelled',
  'confidential',
];

function readItem(section: MarkdownSection, context: ItemContext): Numbered {
  const { number, kind, title } = itemHeading(section.heading);
  const { intro, sections } = sectionsOf(section.blocks, 5);
  const known = fieldsOf(intro[0]);
  const hasFacts = [...known.keys()].some((key) => FACTS.includes(key));
  const fields = hasFacts ? known : new Map<string, string>();
  const id = context.newId() as ItemId;
  if (number !== '') context.items.set(number, id);
  // Text that somebody wrote right below the heading belongs to the preparation.
  const texts = { prep: intro.slice(hasFacts ? 1 : 0), minutes: [] as MarkdownBlock[] };
  const review = sections.find(({ heading }) => heading === 'Review' && context.isReviewWritten);
  for (const part of sections) {
    if (part.heading === 'Preparation') texts.prep.push(...part.blocks);
    else if (part.heading === 'Minutes') texts.minutes.push(...part.blocks);
    else if (part === review) texts.minutes.push(...part.blocks.map(withoutTicks));
    else {
      context.lost(part.line, unmask(part.heading));
      // An agenda takes its review from the series.
      if (part.heading !== 'Review') texts.minutes.push(...part.blocks);
      else for (const block of part.blocks) context.lost(block.line, blockText(block));
    }
  }
  const item: RecordItem = {
    id,
    ...BLANK_RECORD_ITEM,
    kind,
    title,
    presenters: namesIn(fields.get('presenters') ?? '').map(context.person),
    presenterNote: field(fields, 'presenter note'),
    start: fields.has('start') ? parseClock(field(fields, 'start')) : null,
    duration: field(fields, 'duration'),
    cancelled: fields.has('cancelled') ? field(fields, 'cancelled') : section.isStruck ? '' : null,
    ...confidentialMark(fields),
    ...(review?.blocks.some(hasSecretTask) && { confidential: true }),
    tickets: namesIn(fields.get('tickets') ?? ''),
    ...context.addedMark(fields),
    prep: markdownText(texts.prep, context),
    minutes: markdownText(texts.minutes, context),
  };
  return { number, item };
}

/** "1.2 Round: Title", "Break: Title". An escaped colon is still masked, and so part of the title. */
function itemHeading(heading: string): { number: string; kind: ItemKind; title: string } {
  const number = /^\d{1,6}(?:\.\d{1,6}){0,6}(?=\s|$)/.exec(heading)?.[0] ?? '';
  const rest = oneLine(heading.slice(number.length));
  const [word = '', name = 'topic'] = (number === '' ? /^(Break|Close):/ : /^(Round):/).exec(rest) ?? [];
  return { number, kind: name.toLowerCase() as ItemKind, title: oneLine(unmask(rest.slice(word.length))) };
}
