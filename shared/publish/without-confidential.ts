// Removes confidential items, and everything that is in the meeting only because of them. Part of redact.ts.

import { reset } from '../domain/fields/field.ts';
import { BLANK_BLOCK, DAY } from '../domain/fields/tables.ts';
import { coversMeeting } from '../domain/files/import-source.ts';
import { filesInTexts } from '../domain/files/text-files.ts';
import { publicReviewNotes } from '../domain/follow-up/notes.ts';
import type { Day, Markable, Meeting, MeetingRecord, Person, RecordItem } from '../domain/meeting.ts';
import {
  confidentialItems,
  isConfidentialDay,
  isConfidentialSection,
  marked,
  withOwnMarks,
} from '../domain/plan/confidential.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { type DayPlan, planDay } from '../domain/plan/plan-times.ts';
import { statedPlan } from '../domain/plan/stated-plan.ts';
import { namesOfLines } from '../domain/registers/registers.ts';
import { DAY_MINUTES, type TimeOfDay } from '../domain/time.ts';

/**
 * A marked file or person is kept only where the public part shows them. Returns the same record where nothing is
 * confidential.
 */
export function withoutConfidential(
  meeting: MeetingRecord,
  plan: typeof statedPlan = statedPlan,
): MeetingRecord {
  if (countConfidential(meeting) === 0) return meeting;
  const record = withOwnMarks(meeting);
  const hidden = confidentialItems(record.days);
  const days = record.days.map((day) => openPart(day, plan(day, record.meta.timeZone)));
  const open = new Set(record.proposals.flatMap(({ id, confidential }) => (confidential ? [] : id)));
  const proposals = record.proposals
    .filter(({ id }) => open.has(id))
    .map((each) =>
      each.splitFrom === null || open.has(each.splitFrom) ? each : { ...each, splitFrom: null },
    );
  const remaining = JSON.stringify([days, proposals]);
  const people = record.people.flatMap((each) => {
    const person = { ...each, guestOf: each.guestOf.filter((id) => !hidden.has(id)) };
    if (!cameForSecret(person)) return [unmarked(person)];
    return remaining.includes(`"${person.id}"`) ? [{ ...unmarked(person), kind: 'named' as const }] : [];
  });
  const { review, followUp: _, updates: __, ...rest } = record;
  const tasks = (review?.tasks ?? []).flatMap(({ notes, ...task }) =>
    task.confidential ? [] : { ...task, ...(notes && review && !hidden.has(review.item) && { notes }) },
  );
  const listed = new Set(people.map(({ id }) => id));
  const shown = filesInTexts({ ...record, days, proposals });
  return {
    ...rest,
    ...(review && { review: { ...review, tasks } }),
    ...(record.reviewNotes && { reviewNotes: publicReviewNotes(record) }),
    days,
    people,
    proposals,
    comments: record.comments.filter(({ proposal }) => proposal !== null && open.has(proposal)),
    attendance: record.attendance.filter(({ person }) => listed.has(person)),
    attachments: record.attachments
      .map((file) => marked(file, coversMeeting(file)))
      .filter(({ id, item, confidential }) => !confidential || (shown.has(id) && !(item && hidden.has(item))))
      .map(unmarked),
  };
}

function cameForSecret({ confidential, kind, guestOf }: Person): boolean {
  return confidential === true && (kind === 'named' || (kind === 'guest' && guestOf.length === 0));
}

function unmarked<T extends Markable>({ confidential: _, ...part }: T): T {
  return part as T;
}

/** Names of the lines in confidential items, and of those that were published there and have gone since. */
export function hiddenLines(record: MeetingRecord): readonly string[] {
  const days = record.days.map((day) => openPart(day, planDay(day, record.meta.timeZone)));
  const seen = new Set(namesOfLines({ ...record, days }));
  const known = [...record.publications.flatMap(({ hidden }) => hidden), ...namesOfLines(record)];
  return [...new Set(known)].filter((name) => !seen.has(name));
}

/** How many items, sub-slots and other parts are marked confidential. */
export function countConfidential({
  days,
  proposals = [],
  attachments = [],
  people = [],
  review,
}: Pick<Meeting, 'days'> & Partial<Meeting> & Pick<MeetingRecord, 'review'>): number {
  const sessions = [
    ...days.filter(isConfidentialDay),
    ...days.flatMap(({ blocks }) => blocks.filter(isConfidentialSection)),
  ];
  const parts = [
    ...agendaItems(days),
    ...proposals,
    ...attachments,
    ...people.filter(cameForSecret),
    ...sessions,
    ...(review?.tasks ?? []),
  ];
  return parts.filter(({ confidential }) => confidential).length;
}

/** Whether a JSON or Quorum file has anything confidential. Unlike a copy, it also has the notes that its minutes do not print. */
export function holdsConfidential(record: MeetingRecord): boolean {
  return (
    countConfidential(record) > 0 ||
    (record.laterNotes ?? []).some(({ confidential }) => confidential) ||
    publicReviewNotes(record).length < (record.reviewNotes?.length ?? 0)
  );
}

/** An item that followed a confidential one gets a pinned start, so that it keeps its time. */
function openPart(day: Day<RecordItem>, { slots }: DayPlan): Day<RecordItem> {
  let followsGap = false;
  const open = (item: RecordItem): readonly RecordItem[] => {
    if (item.confidential) {
      followsGap = true;
      return [];
    }
    const planned = slots.get(item.id)?.start ?? null;
    const pin = followsGap && item.cancelled === null && planned !== null;
    if (pin) followsGap = false;
    const start = item.start ?? (pin ? ((planned % DAY_MINUTES) as TimeOfDay) : null);
    const openSlots = item.slots.flatMap(open);
    // A round may be as long as its sub-slots together.
    if (openSlots.length < item.slots.length) followsGap = true;
    return [{ ...item, start, slots: openSlots }];
  };
  const blocks = day.blocks.flatMap((block) => {
    const items = block.items.flatMap(open);
    if (!isConfidentialSection(block)) return [{ ...unmarked(block), items }];
    return items.length === 0 ? [] : [{ id: block.id, ...BLANK_BLOCK, items }];
  });
  return { ...unmarked(isConfidentialDay(day) ? reset(DAY, day, ({ typed }) => typed) : day), blocks };
}
