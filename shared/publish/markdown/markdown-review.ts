// The review as Markdown.

import { formatDate } from '../../domain/calendar/zones.ts';
import { words } from '../layout/blocks.ts';
import type { Context } from '../layout/context.ts';
import { namesIn, notesOf, notesOnDeletedTasks, referenceIn, unlistedWords } from '../layout/review.ts';
import { joinParts } from './markdown-days.ts';
import { escapeLineStart, fieldText, linkedText } from './markdown-text.ts';

export function renderReview(context: Context): string {
  const noteLine = (text: string): string => `\n  - ${escapeLineStart(linkedText(text, context.tracker))}`;
  const tasks = context.record.review?.tasks.filter(({ isDeleted }) => !isDeleted) ?? [];
  const lines = tasks.map((task) => {
    const facts = words(
      '; ',
      task.due ? `due ${task.due}` : '',
      task.status.replace('-', ' '),
      task.helpers.length > 0 ? `helpers: ${namesIn(task.helpers)}` : '',
      task.confidential ? 'confidential' : '',
    );
    const head = words(' ', referenceIn(task, context), namesIn(task.assignees));
    const label = task.status === 'done' ? 'doneSince' : 'cancelledSince';
    const closing = task.closedOn
      ? [context.t(label, formatDate(task.closedOn, 'long', context.locale))]
      : [];
    const notes = [...closing, ...notesOf(task, context)].map(noteLine);
    return `- [${task.status === 'done' ? 'x' : ' '}] ${escapeLineStart(fieldText(head))} — ${linkedText(task.text, context.tracker)} (${fieldText(facts)})${notes.join('')}`;
  });
  const deleted = notesOnDeletedTasks(context).map(
    (notes) => `- ${context.t('deletedTask')}${notes.map(noteLine).join('')}`,
  );
  const body = joinParts([[...lines, ...deleted].join('\n'), ...unlistedWords(context)]);
  return body && `##### Review\n\n${body}`;
}
