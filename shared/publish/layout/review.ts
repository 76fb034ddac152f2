// The action items of earlier meetings. Minutes print each once: under the review item or, if many have no news or were
// finished before the meeting, in a list after the minutes.

import { formatDate } from '../../domain/calendar/zones.ts';
import type { ItemId, PersonId } from '../../domain/ids.ts';
import { findItem } from '../../domain/plan/find-item.ts';
import { formatReference } from '../../domain/registers/references.ts';
import { isFinished } from '../../domain/registers/tasks.ts';
import type { ExportedTask, NamedPerson } from '../../domain/series/from-series.ts';
import type { CalendarDate } from '../../domain/time.ts';
import type { ActionItemNode } from '../../text/rich-text.ts';
import { isExtract } from '../publish-options.ts';
import { bold, joined, paragraph, section, spans, words } from './blocks.ts';
import type { Context } from './context.ts';
import type { Line } from './line.ts';
import { describeLine } from './lines.ts';
import type { Block } from './model.ts';
import type { PlacedLines } from './rich-text.ts';

export const namesIn = (people: readonly NamedPerson[]): string => people.map(({ name }) => name).join(', ');

export function referenceIn(task: ExportedTask, { locale, today }: Context): string {
  return formatReference(task, locale, today);
}

/** The lines below a reviewed action item: what happened since the last meeting, and what was noted in this one. */
export function notesOf(task: ExportedTask, { t, locale }: Context): readonly string[] {
  const { notes = [], disputed, reworded } = task;
  const day = (date: CalendarDate): string => formatDate(date, 'long', locale);
  return [
    ...notes.map(({ text, date, by = '' }) => (date ? `${text} (${words(', ', by, day(date))})` : text)),
    ...(disputed ? [t('disputedDetails')] : []),
    ...(reworded ? [t('rewordedOn', day(reworded))] : []),
  ];
}

/** For each action item that was deleted since, the notes that this meeting made on it. */
export function notesOnDeletedTasks(context: Context): readonly (readonly string[])[] {
  const tasks = context.record.review?.tasks.filter(({ isDeleted, notes }) => isDeleted && notes?.length);
  return tasks?.map((task) => notesOf(task, context)) ?? [];
}

/** Who has the task, as people of this meeting. Somebody whose id it does not know is found by name. */
export function peopleOf({ assignees, helpers }: ExportedTask, { record }: Context): readonly PersonId[] {
  return [...assignees, ...helpers].flatMap(({ id, name }) =>
    record.people.some((each) => each.id === id)
      ? id
      : record.people.flatMap((each) => (each.name === name ? each.id : [])),
  );
}

export function missingWords({ record, t }: Context): string {
  return record.review?.missing ? t('unlistedTasks', record.review.missing) : '';
}

/** For the formats that do not end with all that was left out. */
export function unlistedWords(context: Context): readonly string[] {
  const { withheldTasks, t } = context;
  return [
    missingWords(context),
    withheldTasks > 0 ? t('leftOut', t('omitReviewed', withheldTasks)) : '',
  ].filter(Boolean);
}

/** Fewer action items of a kind than this stay under the review: the pointer to them would save no room. */
const MOVED_FROM = 4;
/** A review of at most this many leaves room for the discussion, and keeps its open ones. */
const SHORT_REVIEW = 6;

/** Whether it was finished before the meeting, which had nothing to say about it. */
function isSettled({ closedOn, disputed, notes = [] }: ExportedTask): boolean {
  return closedOn !== undefined && !disputed && notes.every(({ from }) => from === 'list');
}

function hasNoNews({ status, disputed, reworded, notes = [] }: ExportedTask): boolean {
  return status === 'open' && !disputed && !reworded && notes.length === 0;
}

interface MovedList {
  readonly title: string;
  readonly anchor: string;
  readonly tasks: readonly ExportedTask[];
}

/** The lists that follow the minutes. Confidential action items stay under their item, whose mark an import needs. */
function movedLists({ record: { review, days }, options, t }: Context): readonly MovedList[] {
  if (!review || options.what !== 'minutes' || !options.summary) return [];
  if (findItem(days, review.item)?.item.confidential !== false) return [];
  const many = (isMoved: (task: ExportedTask) => boolean): readonly ExportedTask[] => {
    const tasks = review.tasks.filter((task) => isMoved(task) && !task.confidential && !task.isDeleted);
    return tasks.length < MOVED_FROM ? [] : tasks;
  };
  const settled = many(isSettled);
  const open = review.tasks.length - settled.length > SHORT_REVIEW ? many(hasNoNews) : [];
  return [
    { title: t('stillOpen'), anchor: 'unfinished', tasks: open },
    { title: t('finishedSince'), anchor: 'finished', tasks: settled },
  ].filter(({ tasks }) => tasks.length > 0);
}

const anchorOf = (task: ExportedTask, { record }: Context, prefix = 'review'): string =>
  `${prefix}-${(record.review?.tasks.indexOf(task) ?? 0) + 1}`;

function lineOf(task: ExportedTask, context: Context): Line {
  const { id, due, status, text, closedOn } = task;
  const everybody = [...task.assignees, ...task.helpers];
  const [assignees = [], helpers = []] = [task.assignees, task.helpers].map((all) =>
    all.map((each) => each.id),
  );
  const node: ActionItemNode = {
    type: 'actionItem',
    attrs: { id, due, status, assignees, helpers, deferredTo: null, carriedFrom: null },
    content: [{ type: 'paragraph' }],
  };
  const namesOf: Context['namesOf'] = (ids) =>
    ids
      .flatMap((id) => everybody.find((each) => each.id === id) ?? [])
      .map(context.distinct)
      .join(', ');
  const mark = bold(task.confidential && !context.options.partOf ? `${context.t('confidential')}:` : '');
  const line = describeLine(node, {
    context: { ...context, namesOf },
    closedOn,
    room: () => '',
    inline: () => joined(' ', [mark, spans(text)]),
  });
  return { ...line, number: referenceIn(task, context) };
}

function boxOf(task: ExportedTask, context: Context): Block {
  const { lead, number, content, style } = lineOf(task, context);
  const blocks = paragraph(joined(' ', [lead, bold(number), content]));
  const items = notesOf(task, context).map((note) => paragraph(note));
  const notes: readonly Block[] = items.length > 0 ? [{ type: 'list', start: null, items }] : [];
  return { type: 'box', style, anchor: anchorOf(task, context), blocks: [...blocks, ...notes] };
}

/** Prints the settled action items last. Adds all to `lines`, where the open ones count for an email's list of action items. */
export function reviewBlocks(item: ItemId, context: Context, lines: PlacedLines): readonly Block[] {
  const { record, options, t } = context;
  if (record.review?.item !== item) return [];
  const tasks = record.review.tasks.filter(({ isDeleted }) => !isDeleted);
  for (const task of tasks) {
    const [line, anchor] = [lineOf(task, context), anchorOf(task, context)];
    lines.set(anchor, {
      ...{ ...line, anchor, rowAnchor: anchorOf(task, context, 'review-row'), item: context.referTo(item) },
      people: peopleOf(task, context),
      register: isFinished(task) && !isExtract(options.what) ? null : line.register,
      isReviewed: true,
    });
  }
  const lists = movedLists(context);
  const moved = new Set(lists.flatMap((list) => list.tasks));
  return [
    ...tasks
      .filter((task) => !moved.has(task))
      .sort((a, b) => Number(isSettled(a)) - Number(isSettled(b)))
      .map((task) => boxOf(task, context)),
    ...notesOnDeletedTasks(context).flatMap((notes): readonly Block[] => [
      ...paragraph(bold(t('deletedTask'))),
      { type: 'list', start: null, items: notes.map((note) => paragraph(note)) },
    ]),
    ...lists.flatMap((list) =>
      paragraph({ text: t('listAfter', list.title, list.tasks.length), to: list.anchor, withPage: true }),
    ),
    ...paragraph(missingWords(context), 'small'),
  ];
}

export function movedSections(context: Context): readonly Block[] {
  return movedLists(context).flatMap(({ title, anchor, tasks }) => {
    const boxes = tasks.map((task) => boxOf(task, context));
    return section(title, anchor, boxes);
  });
}
