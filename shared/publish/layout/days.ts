// The body of the minutes and of the agenda. A one-day meeting has one section that names no day.

import type { Block as AgendaBlock, Day, RecordItem } from '../../domain/meeting.ts';
import { confidentialItems } from '../../domain/plan/confidential.ts';
import { formatDuration, formatEstimate, parseEstimate } from '../../domain/plan/estimate.ts';
import { agendaItems, agendaLines } from '../../domain/plan/find-item.ts';
import { placeholdersAfter } from '../placeholders.ts';
import { predates } from '../revisions.ts';
import {
  bold,
  type Column,
  cells,
  dim,
  heading,
  inBrackets,
  joined,
  paragraph,
  register,
  spans,
  words,
} from './blocks.ts';
import type { Context, ItemReference } from './context.ts';
import type { Block, HeadingBlock, Row, Span } from './model.ts';
import { isBreakNotTaken, isDayOver, missedItems, missedWords } from './reached.ts';
import { reviewBlocks } from './review.ts';
import { createTextLayout, type PlacedLines } from './rich-text.ts';
import { moderatorsOf } from './roles.ts';
import { approvedNotes } from './standing.ts';
import { ticketSpans } from './tickets.ts';
import { dayName, dayTimes, formatSpan, itemTimes } from './times.ts';

export function minutesOfDay(day: Day<RecordItem>, context: Context, lines: PlacedLines): readonly Block[] {
  const { run, t } = context;
  const isOver = isDayOver(day, context);
  const missed = missedItems(day, context);
  const withheld = (id: string): readonly Block[] =>
    placeholdersAfter(id, context.placeholders).map(({ number, isSlot }) => ({
      type: 'heading',
      level: isSlot ? 4 : 3,
      anchor: `item-${number}`,
      spans: spans(`${number} `, t('confidentialItem')),
      runningItem: `${number} ${t('confidentialItem')}`,
    }));

  const layOut = (item: RecordItem, level: number): readonly Block[] => {
    const times = itemTimes(item, plannedTime(item, day, context), day, context);
    const reference = context.referTo(item.id);
    if (reference === null) {
      const texts = textsOf(item, level - 1, context, lines);
      const title = titleOf(item, context);
      if (isBreakNotTaken(item, day, context))
        return texts.length === 0
          ? []
          : [
              ...paragraph(
                joined(' · ', [
                  title,
                  isOver && !missed.has(item.id) && !run.done.has(item.id) ? '' : missedWords(item, context),
                ]),
                'break',
              ),
              ...texts,
            ];
      const isTimed = context.options.actualTimes && run.done.has(item.id);
      const line = joined(' · ', [
        isOver && !run.done.has(item.id) ? '' : times,
        title,
        // Beside actual times, the planned length would read as the actual one.
        isTimed ? '' : lengthOf(item),
        cancellation(item, context),
      ]);
      // The day's hours say when it closed, and the line could end up alone on a page.
      const isPlainClose = item.kind === 'close' && ['', 'Close', t('close')].includes(item.title);
      // Without the line, its notes would read as those of the item above.
      const isSilent = isPlainClose && (texts.length === 0 || predates('dayEnds', context));
      return [...paragraph(isSilent ? '' : line, 'break'), ...texts];
    }
    const isMissed = missed.has(item.id);
    const facts = dim(words(' · ', isMissed ? '' : times, presentersOf(item, context)));
    const aside = joined(' · ', [
      bold(item.confidential ? t('confidential') : ''),
      bold(isMissed ? missedWords(item, context) : cancellation(item, context)),
      facts,
      ticketSpans(item.tickets, context.tracker),
    ]);
    return [
      {
        type: 'heading',
        level,
        anchor: reference.anchor,
        spans: spans(`${reference.label} `, titleOf(item, context)),
        aside,
        runningItem: runningItem(item, reference, context),
      },
      ...textsOf(item, level, context, lines),
    ];
  };
  const withSlots = (item: RecordItem, level: number): readonly Block[] => [
    ...layOut(item, level),
    ...withheld(item.id),
    ...(context.referTo(item.id) ? item.slots : []).flatMap((slot) => withSlots(slot, 4)),
  ];

  const hasOwnPages = context.record.days.length > 1;
  return [
    {
      ...dayHeading(day, t('minutes'), context),
      ...(hasOwnPages && { runningHead: dayName(day, context, 'short') }),
    },
    ...withheld(day.id),
    ...day.blocks.flatMap((block) => [
      ...paragraph(blockLine(block, context), 'section'),
      ...withheld(block.id),
      ...block.items.flatMap((item) => withSlots(item, 3)),
    ]),
  ];
}

/** A table of the day, then the preparation notes of its items. */
export function agendaOfDay(day: Day<RecordItem>, context: Context): readonly Block[] {
  const { t } = context;
  const notes = new Map(agendaItems([day]).map((item) => [item, textsOf(item, 3, context, new Map())]));
  const row = (item: RecordItem): Row => {
    const reference = context.referTo(item.id);
    const hasNotes = (notes.get(item)?.length ?? 0) > 0;
    const title = { ...titleOf(item, context), ...(reference && hasNotes && { to: reference.anchor }) };
    return {
      shaded: reference === null,
      // Links to an item arrive at its notes, or else at its row.
      ...(reference && !hasNotes && { anchor: reference.anchor }),
      cells: cells(
        plannedTime(item, day, context),
        reference?.number ?? '',
        joined(' ', [title, bold(cancellation(item, context)), ticketSpans(item.tickets, context.tracker)]),
        presentersOf(item, context),
        lengthOf(item),
      ),
    };
  };
  const withheld = (id: string): readonly Row[] =>
    placeholdersAfter(id, context.placeholders).map(({ number }) => ({
      cells: cells('', number, t('confidentialItem'), '', ''),
    }));
  const rows = day.blocks.flatMap((block) => [
    ...paragraph(blockLine(block, context)).map((line) => ({ cells: [[line]] })),
    ...withheld(block.id),
    ...agendaLines(block).flatMap((item) => [row(item), ...withheld(item.id)]),
  ]);
  const timeWidth = context.hours === '12' ? 20 : 15;
  const columns: readonly Column[] = [
    [t('time'), timeWidth],
    [t('number'), 8],
    [t('title'), 57 - timeWidth],
    [t('presenter'), 23],
    [t('length'), 12],
  ];
  return [
    dayHeading(day, t('agenda'), context),
    ...register(columns, [...withheld(day.id), ...rows]),
    ...[...notes].flatMap(([item, blocks]): readonly Block[] => {
      const reference = context.referTo(item.id);
      const title = joined(' ', [reference?.label ?? '', titleOf(item, context)]);
      return blocks.length === 0
        ? []
        : [
            {
              type: 'heading',
              level: 3,
              spans: title,
              ...(reference && {
                anchor: reference.anchor,
                runningItem: runningItem(item, reference, context),
              }),
            },
            ...blocks,
          ];
    }),
  ];
}

/** One line for each item, for a mail or a calendar entry. */
export function agendaList(day: Day<RecordItem>, context: Context): readonly (readonly Span[])[] {
  const withheld = (id: string): readonly (readonly Span[])[] =>
    placeholdersAfter(id, context.placeholders).map(() => spans(context.t('confidentialItem')));
  const lines = (item: RecordItem): readonly (readonly Span[])[] => {
    const isListed = item.cancelled === null && !isBreakNotTaken(item, day, context);
    const line = joined(' ', [
      plannedTime(item, day, context),
      wholeTitleOf(item, context),
      dim(inBrackets(context.namesOf(item.presenters))),
    ]);
    return [...(isListed ? [line] : []), ...withheld(item.id)];
  };
  return [
    ...withheld(day.id),
    ...day.blocks.flatMap((block) => [...withheld(block.id), ...agendaLines(block).flatMap(lines)]),
  ];
}

export function dayHeading(day: Day, oneDayTitle: string, context: Context): HeadingBlock {
  if (context.days.size === 1) return heading(oneDayTitle, 'items');
  const title = words(': ', dayName(day, context, 'weekday'), day.title);
  return {
    ...heading(title, `day-${context.days.get(day.id)?.number}`),
    aside: spans(dim(dayTimes(day, context))),
  };
}

function blockLine({ title, moderators }: AgendaBlock, context: Context): readonly Span[] {
  // The title block names a meeting's only moderator.
  const names = moderatorsOf(context).length > 1 ? context.namesOf(moderators) : '';
  const label = context.t(moderators.length === 1 ? 'moderator' : 'moderators');
  return joined(' · ', [bold(title), dim(names && `${label}: ${names}`)]);
}

function textsOf(item: RecordItem, level: number, context: Context, lines: PlacedLines): readonly Block[] {
  const { t, listedFiles, options } = context;
  const text = createTextLayout(context, lines, item, level);
  const preparation = text.blocks(item.prep);
  const review = [
    ...reviewBlocks(item.id, context, lines),
    ...approvedNotes(item.id, context).flatMap((note) => paragraph(note)),
  ];
  const minutes = text.blocks(item.minutes);
  const files = listedFiles.filter((file) => file.item === item.id).map(({ name }) => name);
  const boxed: Block = {
    type: 'box',
    style: 'preparation',
    blocks: [...paragraph(t('preparation'), 'label'), ...preparation],
  };
  return [
    ...(options.what === 'minutes' && preparation.length > 0 ? [boxed] : preparation),
    ...review,
    ...minutes,
    ...paragraph(
      files.length === 0 ? '' : `${t(files.length === 1 ? 'file' : 'files')}: ${files.join(', ')}`,
      'small',
    ),
    ...text.linkNotes(),
  ];
}

function plannedTime({ id }: RecordItem, day: Day, { days, hours }: Context): string {
  const slot = days.get(day.id)?.plan.slots.get(id);
  return formatSpan(slot?.start, slot?.end, hours);
}

/** The head of a page is read at a glance, also by others than its reader, so it never has a confidential title. */
function runningItem({ id }: RecordItem, { label, title }: ItemReference, { record, t }: Context): string {
  const isSecret = record.meta.kind === 'closed' || confidentialItems(record.days).has(id);
  return `${label} ${isSecret ? t('confidentialItem') : title}`;
}

/** The title as it stands beside the item's number. */
export function titleOf(item: RecordItem, context: Context): Span {
  return wholeTitleOf({ ...item, title: context.referTo(item.id)?.title ?? item.title }, context);
}

function wholeTitleOf({ title, kind, cancelled }: RecordItem, { t }: Context): Span {
  const text = title.trim() || t(kind === 'break' || kind === 'close' ? kind : 'untitledItem');
  return cancelled === null ? { text } : { text, strike: true };
}

export function cancellation({ cancelled }: Pick<RecordItem, 'cancelled'>, { t }: Context): string {
  return cancelled === null ? '' : words(': ', t('cancelled'), cancelled);
}

function presentersOf({ presenters, presenterNote }: RecordItem, { namesOf }: Context): string {
  const names = namesOf(presenters);
  return names === '' ? presenterNote : words(' ', names, inBrackets(presenterNote));
}

/** In one spelling where it is certain, as written where it is not: "1 hour?" stays a question. */
function lengthOf({ duration }: RecordItem): string {
  const estimate = parseEstimate(duration);
  if (!estimate?.sure) return duration.trim();
  return estimate.low === estimate.high ? formatDuration(estimate.low) : formatEstimate(estimate);
}
