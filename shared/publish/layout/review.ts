// The tasks of earlier meetings, under the review item.

import { formatDate } from '../../domain/calendar/zones.ts';
import type { ItemId, PersonId } from '../../domain/ids.ts';
import { formatReference } from '../../domain/registers/references.ts';
import { isClosed } from '../../domain/registers/tasks.ts';
import type { ExportedTask, NamedPerson } from '../../domain/series/from-series.ts';
import type { CalendarDate } from '../../domain/time.ts';
import type { ActionItemNode } from '../../text/rich-text.ts';
import { isExtract } from '../publish-options.ts';
import { bold, joined, paragraph, spans, words } from './blocks.ts';
import type { Context } from './context.ts';
import { describeLine } from './lines.ts';
import type { Block } from './model.ts';
import type { PlacedLines } from './rich-text.ts';

export const namesIn = (people: readonly NamedPerson[]): string => people.map(({ name }) => name).join(', ');

export function referenceIn(task: ExportedTask, { locale, today }: Context): string {
  return formatReference(task, locale, today);
}

/** The lines below a reviewed action item: what happened since the last meeting, and what was noted in this one. */
export function notesOf(task: ExportedTask, { t, locale }: Context): readonly string[] {
  const { notes = [], status, closedOn, disputed, reworded } = task;
  const day = (date: CalendarDate): string => formatDate(date, 'long', locale);
  return [
    ...(closedOn ? [t(status === 'done' ? 'doneSince' : 'cancelledSince', day(closedOn))] : []),
    ...notes.map(({ text, date, by = '' }) => (date ? `${text} (${words(', ', by, day(date))})` : text)),
    ...(disputed ? [t('disputedDetails')] : []),
    ...(reworded ? [t('rewordedOn', day(reworded))] : []),
  ];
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

/** Adds the tasks to `lines`, where the open ones count for the list of action items. */
export function reviewBlocks(item: ItemId, context: Context, lines: PlacedLines): readonly Block[] {
  const { record, options, t } = context;
  if (record.review?.item !== item) return [];
  const boxes = record.review.tasks.map((task, index): Block => {
    const { id, due, status, text } = task;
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
    const line = describeLine(node, {
      context: { ...context, namesOf },
      room: () => '',
      inline: () => joined(' ', [bold(task.confidential ? `${t('confidential')}:` : ''), spans(text)]),
    });
    const [number, anchor] = [referenceIn(task, context), `review-${index + 1}`];
    lines.set(anchor, {
      ...{ ...line, number, anchor, rowAnchor: `review-row-${index + 1}`, item: context.referTo(item) },
      people: peopleOf(task, context),
      register: isClosed(task) && !isExtract(options.what) ? null : line.register,
    });
    const blocks = paragraph(joined(' ', [line.lead, bold(number), line.content]));
    const items = notesOf(task, context).map((note) => paragraph(note));
    const notes: readonly Block[] = items.length > 0 ? [{ type: 'list', start: null, items }] : [];
    return { type: 'box', style: line.style, anchor, blocks: [...blocks, ...notes] };
  });
  return [...boxes, ...paragraph(missingWords(context), 'small')];
}
