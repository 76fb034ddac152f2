// A review's notes as plain lines, for lists, search and exports.

import type { RichBlock, RichDoc, RichInline } from '../../text/rich-text.ts';
import { statedWords, struckIn } from '../../text/struck.ts';
import type { ActionId, MeetingId } from '../ids.ts';
import type { Language } from '../language.ts';
import type { AgendaItem, Meeting, MeetingRecord } from '../meeting.ts';
import { confidentialItems } from '../plan/confidential.ts';
import { agendaItems } from '../plan/find-item.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import { plainText } from '../registers/registers.ts';
import { datesOfItems } from '../run/held-dates.ts';
import { reviewItemOf } from '../series/standing.ts';
import type { Instant } from '../time.ts';
import type { ListedUpdate, ReviewNote, StoredFollowUp } from './updates.ts';

/** One line for each that has words. A numbered line keeps its number, and a link its address. */
export function noteText({ content }: RichDoc, language: Language = 'en'): string {
  const wordsOf = (inline: readonly RichInline[] = []): string => {
    const words = statedWords(inline, struckIn(language));
    const marks = inline.flatMap((node) => (node.type === 'text' && node.marks) || []);
    const links = marks.flatMap((mark) => ('attrs' in mark ? mark.attrs.href : []));
    const isShown = (href: string): boolean => words.includes(href.replace(/^\w+:(\/\/)?|\/$/g, ''));
    return [words, ...new Set(links.filter((href) => !isShown(href)))].join(' ');
  };
  const linesOf = (block: RichBlock): readonly string[] => {
    if (block.type === 'paragraph' || block.type === 'heading') return [wordsOf(block.content)];
    if (block.type === 'blockquote') return block.content.flatMap(linesOf);
    if (block.type !== 'bulletList' && block.type !== 'orderedList') return plainText(block).split('\n');
    return block.content.flatMap((entry, index) => {
      const [first = '', ...rest] = entry.content.flatMap(linesOf);
      return [
        first && block.type === 'orderedList' ? `${block.attrs.start + index}. ${first}` : first,
        ...rest,
      ];
    });
  };
  return content
    .flatMap(linesOf)
    .filter((line) => line.trim() !== '')
    .join('\n');
}

/** The updates that a meeting stores, with its review's notes. Those of the review get the day on which it was held. */
export function listedUpdates(
  meeting: MeetingId,
  record: MeetingRecord,
  reviewItem?: ReviewNote['item'],
): readonly ListedUpdate[] {
  const { updates = [], reviewNotes = [], meta, days } = record;
  const [firstDay] = days;
  if (!firstDay || (reviewNotes.length === 0 && !updates.some(({ inReview }) => inReview))) return updates;
  const date = (reviewItem && datesOfItems(record).get(reviewItem)?.()) ?? firstDay.date;
  const hidden = confidentialItems(days);
  return [
    ...updates.map((update) => (update.inReview ? { ...update, date } : update)),
    ...reviewNotes.map(
      ({ task, item, text }): ListedUpdate => ({
        ...{
          field: 'note',
          to: noteText(text, meta.language),
          id: `${meeting} ${item} ${task}`,
          inReview: true,
        },
        ...{ task, meeting, item, date, by: '', at: 0 as Instant, replaces: [] },
        ...(hidden.has(item) && { confidential: true }),
      }),
    ),
  ];
}

/** The notes that are known to be public. A note on an action item that the review does not list may be confidential. */
export function publicReviewNotes({ reviewNotes = [], review, days }: MeetingRecord): readonly ReviewNote[] {
  const hidden = confidentialItems(days);
  const open = new Set(review?.tasks.flatMap(({ id, confidential }) => (confidential ? [] : id)));
  return reviewNotes.filter(({ task, item }) => open.has(task) && !hidden.has(item));
}

/** The meetings and lists that keep notes on action items that were deleted from `home`, with the ids of those. */
export function notesOnDeleted(
  home: MeetingRegister,
  registers: readonly MeetingRegister[],
): ReadonlyMap<MeetingId, readonly ActionId[]> {
  const all = [home, ...registers.filter(({ meeting }) => meeting !== home.meeting)];
  const kept = new Set(all.flatMap(({ actions }) => actions.map(({ id }) => id)));
  return new Map(
    all.flatMap(({ meeting: holder, updates = [], review }) => {
      const tasks = updates.flatMap(({ field, task, meeting, inReview }) =>
        field === 'note' && !kept.has(task) && (inReview ? review?.[task]?.meeting : meeting) === home.meeting
          ? task
          : [],
      );
      return tasks.length > 0 ? [[holder, tasks] as const] : [];
    }),
  );
}

export function hasReviewWork({ reviewNotes, updates = [] }: StoredFollowUp): boolean {
  return reviewNotes !== undefined || updates.some(({ inReview }) => inReview);
}

/** A review item that was cancelled or renamed still shows and prints what was done in it. */
export function formerReviewItem(days: Meeting['days'], stored: StoredFollowUp): AgendaItem | undefined {
  if (!hasReviewWork(stored)) return undefined;
  const items = agendaItems(days);
  return (
    items.find(({ id }) => id === stored.reviewNotes?.[0]?.item) ??
    reviewItemOf(items.map((item) => ({ ...item, cancelled: null })))
  );
}
