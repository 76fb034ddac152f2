// The days of a meeting as Markdown: a section a day, a block, an item, with its facts as a list and its texts below.

import type { PersonId } from '../../domain/ids.ts';
import type { Block, Day, ItemKind, Markable, RecordItem } from '../../domain/meeting.ts';
import { type DayPlan, formatClock } from '../../domain/plan/plan-times.ts';
import { hrefOfTicket } from '../../domain/tickets/mentions.ts';
import type { CalendarDate } from '../../domain/time.ts';
import type { RichDoc } from '../../text/rich-text.ts';
import { isEmptyText } from '../cut-record.ts';
import { formatSpan } from '../layout/times.ts';
import { type MarkdownNames, renderRichMarkdown } from './markdown-rich.ts';
import { fieldText, linkedText, ticketLink } from './markdown-text.ts';

export interface MarkdownScene extends MarkdownNames {
  readonly isOneDay: boolean;
  readonly planOf: (day: Day) => DayPlan;
  readonly reviewOf?: (item: RecordItem) => string;
  readonly numberOf: (item: RecordItem) => string;
  /** The date on which a day was held, or else is planned; none if nobody stated it. */
  readonly dateOf: (day: Day) => CalendarDate | undefined;
  readonly actualTimesOf: (item: RecordItem, day: Day) => string;
}

interface ItemTimes {
  readonly planned: string;
  readonly actual: string;
}

export function renderDayMarkdown(day: Day<RecordItem>, number: number, scene: MarkdownScene): string {
  const title = day.title === '' ? '' : `, ${fieldText(day.title)}`;
  const { slots } = scene.planOf(day);
  const timesOf = (item: RecordItem): ItemTimes => {
    const slot = slots.get(item.id);
    return { planned: formatSpan(slot?.start, slot?.end), actual: scene.actualTimesOf(item, day) };
  };
  return joinParts([
    scene.isOneDay
      ? '## Agenda'
      : `## Day ${[number, scene.dateOf(day)].filter((part) => part !== undefined).join(': ')}${title}`,
    fieldList([['Confidential', confidentialWord(day)]]),
    ...day.blocks.map((block) => renderBlock(block, timesOf, scene)),
  ]);
}

function renderBlock(
  block: Block<RecordItem>,
  timesOf: (item: RecordItem) => ItemTimes,
  scene: MarkdownScene,
): string {
  return joinParts([
    scene.isOneDay && block.title === ''
      ? '<!-- section -->'
      : `### ${block.title === '' ? 'Block' : fieldText(block.title)}`,
    fieldList([
      ['Moderators', people(block.moderators, scene)],
      ['Confidential', confidentialWord(block)],
    ]),
    ...block.items.flatMap(withSlots).map((item) => renderItem(item, timesOf(item), scene)),
  ]);
}

function withSlots(item: RecordItem): readonly RecordItem[] {
  return [item, ...item.slots.flatMap(withSlots)];
}

const KIND_WORDS: Readonly<Record<ItemKind, string>> = {
  topic: '',
  round: 'Round: ',
  break: 'Break: ',
  close: 'Close: ',
};

function renderItem(item: RecordItem, { planned, actual }: ItemTimes, scene: MarkdownScene): string {
  const number = scene.numberOf(item);
  // A title that begins like the prefix of a kind must not be read as one.
  const title = linkedText(item.title, scene.tracker).replace(/^(Round|Break|Close):/u, '$1\\:');
  const struck = item.cancelled === null || title === '' ? title : `~~${title}~~`;
  const facts = fieldList([
    ['Confidential', confidentialWord(item)],
    ['Planned', planned],
    ['Actual', actual],
    ['Start', item.start === null ? '' : formatClock(item.start)],
    ['Duration', fieldText(item.duration)],
    ['Presenters', people(item.presenters, scene)],
    ['Presenter note', fieldText(item.presenterNote)],
    [
      'Tickets',
      item.tickets
        .map((ticket) => ticketLink(fieldText(ticket, ','), hrefOfTicket(ticket, scene.tracker ?? null)))
        .join(', '),
    ],
  ]);
  // Earlier readers take a list without a key that they know for preparation notes.
  const known = facts === `- Actual: ${actual}` ? `${facts}\n- Duration:` : facts;
  const reason = fieldText(item.cancelled ?? '');
  const cancelled = item.cancelled === null ? '' : reason === '' ? '- Cancelled' : `- Cancelled: ${reason}`;
  return joinParts([
    `#### ${number === '' ? '' : `${number} `}${KIND_WORDS[item.kind]}${struck}`.trimEnd(),
    [known, cancelled].filter((part) => part !== '').join('\n'),
    section('Preparation', item.prep, scene),
    scene.reviewOf?.(item) ?? '',
    section('Minutes', item.minutes, scene),
  ]);
}

function section(title: string, doc: RichDoc, scene: MarkdownScene): string {
  return isEmptyText(doc) ? '' : `##### ${title}\n\n${renderRichMarkdown(doc.content, scene)}`;
}

export function people(ids: readonly PersonId[], { nameOf }: Pick<MarkdownScene, 'nameOf'>): string {
  return ids
    .map((id) => fieldText(nameOf(id), ','))
    .filter((name) => name !== '')
    .join(', ');
}

export const confidentialWord = ({ confidential }: Markable): string => (confidential ? 'yes' : '');

/** `- Key: value` for each value there is. */
export function fieldList(fields: readonly (readonly [key: string, value: string])[]): string {
  return fields.flatMap(([key, value]) => (value === '' ? [] : [`- ${key}: ${value}`])).join('\n');
}

export function joinParts(parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join('\n\n');
}
