// A whole meeting as JSON, in the form of docs/formats.md. The same meeting gives the same bytes: fields are written in
// the order of their table, or of their list below.

import { placeAnswers } from '../domain/doubts/answers.ts';
import { type AnyTable, pick, valueIn } from '../domain/fields/field.ts';
import { TABLES } from '../domain/fields/tables.ts';
import { MEETING_JSON_VERSION } from '../domain/files/format-numbers.ts';
import { withCurrentValues } from '../domain/follow-up/current-values.ts';
import type { ItemId } from '../domain/ids.ts';
import type { Comment, Day, MeetingRecord, Publication, RecordItem, SentNumber } from '../domain/meeting.ts';
import { formatClock, type PlannedSlot } from '../domain/plan/plan-times.ts';
import { statedPlan } from '../domain/plan/stated-plan.ts';
import { storedDay } from '../domain/plan/stored-plan.ts';
import { motionsIn } from '../domain/registers/registers.ts';
import { countingPlan } from '../domain/run/counting-plan.ts';
import type { RunEvent } from '../domain/run/run-event.ts';
import { deriveRun, type RunState } from '../domain/run/run-state.ts';
import type { TimeZone } from '../domain/time.ts';
import type { DecisionNode, RichDoc } from '../text/rich-text.ts';
import { orderRichDoc } from './order-rich-doc.ts';
import { type FieldOrder, ordered } from './ordered-fields.ts';

export function writeMeetingJson(meeting: MeetingRecord): string {
  const record = withCurrentValues(meeting);
  const run = deriveRun(record.run);
  const file = {
    format: 'quorum.meeting',
    version: MEETING_JSON_VERSION,
    meta: fieldsOf(record.meta, TABLES.meta),
    overview: record.overview && orderRichDoc(record.overview),
    logistics: record.logistics.map((way) => fieldsOf(way, TABLES.logistics)),
    people: record.people.map((person) => fieldsOf(person, TABLES.people)),
    days: record.days.map((day) => dayFields(day, run, record.meta.timeZone)),
    proposals: record.proposals.map((proposal) => ({
      ...fieldsOf(proposal, TABLES.proposals),
      notes: orderRichDoc(proposal.notes),
    })),
    comments: record.comments.map((comment) => ordered(comment, COMMENT)),
    run: record.run.map((event) => ordered(event, RUN_EVENT)),
    attendance: record.attendance.map((span) => fieldsOf(span, TABLES.attendance)),
    attachments: record.attachments.map((attachment) => fieldsOf(attachment, TABLES.attachments)),
    next: record.next.map((next) => fieldsOf(next, TABLES.next)),
    publications: record.publications.map((each) => ordered(each, PUBLICATION)),
    withdrawnVersion: record.withdrawnVersion,
    numbers: record.numbers?.map((each) => ordered(each, NUMBER)),
    review: record.review,
    isReviewWritten: record.isReviewWritten,
    schedule: record.schedule,
    lateMarks: record.lateMarks,
    approved: record.approved,
    leftRoom: record.leftRoom,
    withheldTasks: record.withheldTasks,
    laterNotes: record.laterNotes?.map(({ review: _, isDoubtful: __, ...note }) => note),
    updates: record.updates,
    reviewNotes: record.reviewNotes?.map((note) => ({ ...note, text: orderRichDoc(note.text) })),
    seenUpdates: record.seenUpdates,
    followUp: record.followUp,
  };
  const answers = placeAnswers(record, record.answers);
  return `${JSON.stringify({ ...file, ...(answers.length > 0 && { answers }) }, null, 2)}\n`;
}

function dayFields(day: Day<RecordItem>, run: RunState, zone: TimeZone | null): object {
  const stored = countingPlan(day, run, zone);
  const { slots } = statedPlan(stored ? storedDay(stored, day, zone) : day, zone, true);
  return {
    ...fieldsOf(day, TABLES.days),
    blocks: day.blocks.map((block) => ({
      ...fieldsOf(block, TABLES.blocks),
      items: block.items.map((item) => itemFields(item, slots)),
    })),
  };
}

function itemFields(item: RecordItem, slots: ReadonlyMap<ItemId, PlannedSlot>): object {
  const planned = slots.get(item.id);
  const clock = (minutes: number | null | undefined): string | null =>
    minutes === null || minutes === undefined ? null : formatClock(minutes);
  const { prep, minutes, slots: subSlots } = item;
  const carried = [prep, minutes].flatMap(carriedIn);
  return {
    ...fieldsOf(item, TABLES.items),
    planned: { start: clock(planned?.start), end: clock(planned?.end) },
    prep: orderRichDoc(prep),
    minutes: orderRichDoc(minutes),
    carried: carried.length > 0 ? orderRichDoc({ type: 'doc', content: carried }) : undefined,
    slots: subSlots.map((slot) => itemFields(slot, slots)),
  };
}

/** As decision lines, so that a script need not count votes or apply amendments. */
function carriedIn(text: RichDoc): readonly DecisionNode[] {
  return motionsIn(text).flatMap(({ motion, worded: { content }, isDecision }) =>
    isDecision
      ? { type: 'decision', attrs: { id: motion.attrs.id, replaces: null }, ...(content && { content }) }
      : [],
  );
}

/** The entity's id, then the fields of its table that a file holds. */
function fieldsOf(entity: object, table: AnyTable): object {
  return { id: valueIn(entity, 'id'), ...pick(table, entity, ({ internal }) => !internal) };
}

const COMMENT: FieldOrder<Comment> = {
  id: 1,
  proposal: 1,
  by: 1,
  at: 1,
  text: 1,
  author: 1,
  mentions: 1,
  parent: 1,
  action: 1,
  seen: 1,
  replacement: 1,
  passage: 1,
};
const RUN_EVENT: FieldOrder<RunEvent> = {
  id: 1,
  at: 1,
  by: 1,
  type: 1,
  day: 1,
  item: 1,
  since: 1,
  from: 1,
  to: 1,
  minutes: 1,
  after: 1,
  changes: 1,
  role: 1,
  person: 1,
  event: 1,
  turn: 1,
  afterGap: 1,
  interrupts: 1,
  reset: 1,
  overruled: 1,
  plan: 1,
};
const NUMBER: FieldOrder<SentNumber> = { line: 1, number: 1, at: 1, day: 1 };
const PUBLICATION: FieldOrder<Publication> = {
  id: 1,
  at: 1,
  by: 1,
  seal: 1,
  lines: 1,
  hidden: 1,
  number: 1,
  approval: 1,
  withheld: 1,
  answers: 1,
  frozen: 1,
};
