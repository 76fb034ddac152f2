// The version that a meeting's JSON or Markdown declares: the lowest that can hold it, so that older releases open every
// file that they read correctly, and ask for an update otherwise.

import { isTranscript } from '../domain/files/transcript.ts';
import type { Markable, MeetingRecord } from '../domain/meeting.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { hasUnplannedFields } from '../domain/plan/unplanned.ts';
import { numberText } from '../domain/registers/line-numbers.ts';
import { numbersOfLines } from '../domain/registers/registers.ts';
import { isNewRule, parseRecurrence } from '../domain/series/recurrence.ts';
import { thaw } from '../domain/versions/frozen.ts';
import { RESULT_SINCE_3 } from '../text/result-attr.ts';

const TYPES_SINCE_2: ReadonlySet<unknown> = new Set([
  'underline',
  'highlight',
  'superscript',
  'subscript',
  'disputed',
  'motion',
]);

/** Readers of version 1 would make confidential parts public, and drop voting rules and the section of details. */
export function markdownFormatVersion(record: MeetingRecord, hasDetails = false): 1 | 2 | 3 | 4 {
  if (hasFieldsSince4(record)) return 4;
  if (hasVotesSince3(record)) return 3;
  const parts = [...agendaItems(record.days), ...record.proposals, ...markableSince2(record)];
  const isNew = hasDetails || record.meta.voting || parts.some(({ confidential }) => confidential);
  return isNew ? 2 : textFormatVersion(record);
}

function markableSince2({ people, attachments, days }: MeetingRecord): readonly Markable[] {
  return [...people, ...attachments, ...days, ...days.flatMap(({ blocks }) => blocks)];
}

export function textFormatVersion({ days, proposals }: MeetingRecord): 1 | 2 {
  return hasPart([days, proposals], (part) => 'type' in part && TYPES_SINCE_2.has(part.type)) ? 2 : 1;
}

/**
 * JSON also holds the run log. Readers of version 1 take a reset for an undo, ignore a correction to a later time, and know
 * the confidential mark on items and proposals only. They know no review, stored numbers, moved agenda, tracker or threads.
 * Readers of version 2 take a rule that they do not know for damage, and a transcript in a document for a paper to publish.
 * Readers of version 3 drop the notes that were written in a review, or print them in the wrong minutes.
 * Readers of version 4 know no `split` and no overruled `end` in the run log.
 */
export function jsonFormatVersion(record: MeetingRecord): 1 | 2 | 3 | 4 | 5 {
  if (record.run.some((press) => press.type === 'split' || 'overruled' in press)) return 5;
  // Readers of version 4 would print planned times that nobody planned.
  if (hasUnplannedFields(record.days)) return 5;
  // Readers of version 4 drop updates, and print an action item's current values as the agreed ones.
  if (record.updates || record.reviewNotes || record.seenUpdates || record.followUp) return 5;
  if (hasFieldsSince4(record) || record.laterNotes || record.review?.tasks.some(({ notes }) => notes?.length))
    return 4;
  const rules = [record.meta, ...(record.schedule?.rules ?? [])];
  if (rules.some(({ repeat }) => isNewRule(parseRecurrence(repeat)))) return 3;
  if (record.attachments.some(({ name, transcript }) => transcript && !isTranscript({ name }))) return 3;
  const versions = record.publications.flatMap((each) => thaw(each)?.record ?? []);
  if ([record, ...versions].some(hasVotesSince3)) return 3;
  const pressedAt = new Map(record.run.map(({ id, at }) => [id, at]));
  const hasNewEvent = record.run.some((event) =>
    event.type === 'backdate'
      ? event.to > (pressedAt.get(event.event) ?? event.to)
      : event.type === 'shift' || (event.type === 'undo' && event.reset),
  );
  const parts = markableSince2(record);
  const hasThreads = record.comments.some(({ parent, passage }) => parent ?? passage);
  const isNew =
    hasThreads ||
    hasNewEvent ||
    record.review !== undefined ||
    Boolean(record.meta.tracker) ||
    Boolean(record.meta.voting) ||
    hasOwnNumbers(record);
  return isNew || parts.some(({ confidential }) => confidential) ? 2 : textFormatVersion(record);
}

function hasOwnNumbers(record: MeetingRecord): boolean {
  const shown = (of: MeetingRecord): string => [...numbersOfLines(of).values()].map(numberText).join();
  return record.numbers !== undefined && shown(record) !== shown({ ...record, numbers: [] });
}

/** Readers of version 2 know no entered numbers, and would count these votes otherwise. */
function hasVotesSince3({ meta, days, proposals }: MeetingRecord): boolean {
  const isNew = (part: object): boolean =>
    'ballots' in part && Object.keys(RESULT_SINCE_3).some((name) => name in part);
  return typeof (meta.membersPresent ?? meta.proxies) === 'number' || hasPart([days, proposals], isNew);
}

/** Readers of version 3 would drop people's short names. */
function hasFieldsSince4({ people }: MeetingRecord): boolean {
  return people.some(({ shortName }) => shortName);
}

function hasPart(value: unknown, test: (part: object) => boolean): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return test(value) || Object.values(value).some((part) => hasPart(part, test));
}
