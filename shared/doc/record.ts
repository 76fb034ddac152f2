// A whole meeting with its texts, out of a document and into a fresh one. Ids are kept, so references hold, and a
// record written and read again is the same record. What this version does not know is not part of a record.

import * as Y from 'yjs';
import { labelDisputes } from '../domain/disputes.ts';
import type { ItemId } from '../domain/ids.ts';
import type { AgendaItem, MeetingRecord, Proposal, RecordItem, RecordProposal } from '../domain/meeting.ts';
import { asOverview } from '../domain/overview.ts';
import { readRichText } from '../text/crdt/read/read-rich-text.ts';
import { EMPTY_RICH_DOC, type RichDoc } from '../text/rich-text.ts';
import { readAnswers, writeAnswers } from './answers.ts';
import { closedItems } from './closed/closed-items.ts';
import { recordComments } from './comments/read-threads.ts';
import { writeComment } from './comments/write-comment.ts';
import { markLeftovers } from './confidential.ts';
import { resolveAliases } from './duplicates/resolve-aliases.ts';
import { addEntity, setMembers } from './entity.ts';
import { copyNoteMarks, withLaterNotes } from './follow-up/old-notes.ts';
import { readFollowUp, writeFollowUp } from './follow-up/review.ts';
import { requireEntries, requireFields } from './limits.ts';
import { keysFor } from './order-key.ts';
import { IMPORTED } from './origins.ts';
import { withListedFiles } from './pasted-files.ts';
import { readMeeting } from './read-meeting.ts';
import { readMinutes } from './read-minutes.ts';
import { markRemoved } from './removal.ts';
import {
  type Entity,
  type EntityRoot,
  metaOf,
  overviewOf,
  rootOf,
  runOf,
  SCHEMA_VERSION,
  SET_FIELDS,
} from './schema.ts';
import { readNumbers, writeNumbers } from './sent-numbers.ts';
import { proposalNotes, writeRichText } from './texts.ts';
import { withSettledVersions } from './versions/later-changes.ts';

export function readRecord(doc: Y.Doc): MeetingRecord {
  return readRecordToMove(doc, []);
}

/** Reads a record that gives `items` the lines that move into their closed session (moved-lines.ts). */
export function readRecordToMove(doc: Y.Doc, items: readonly ItemId[]): MeetingRecord {
  const meeting = withListedFiles(doc, readMeeting(doc));
  const closed = closedItems(meeting).filter((id) => !items.includes(id));
  const { prepOf, minutesOf, attachments } = readMinutes(doc, meeting, closed, items);
  const textOf = (text: Y.XmlFragment | null): RichDoc =>
    text?.length ? readRichText(text).doc : EMPTY_RICH_DOC;
  const withTexts = (item: AgendaItem): RecordItem => ({
    ...item,
    slots: item.slots.map(withTexts),
    prep: prepOf(item.id),
    minutes: minutesOf(item.id),
  });
  const withNotes = (proposal: Proposal): RecordProposal => ({
    ...proposal,
    notes: textOf(proposalNotes(doc, proposal.id)),
  });
  const days = meeting.days.map((day) => ({
    ...day,
    blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(withTexts) })),
  }));
  const [proposals, comments] = [meeting.proposals.map(withNotes), recordComments(doc, meeting)];
  const record = resolveAliases(
    withLaterNotes(doc, {
      ...meeting,
      ...asOverview(textOf(overviewOf(doc))),
      days,
      attachments,
      proposals,
      comments,
      ...readNumbers(doc),
      ...readFollowUp(doc, meeting),
    }),
  );
  return withSettledVersions(doc, markLeftovers(doc, { ...record, ...readAnswers(doc, record) }));
}

/**
 * Fills an empty document. A document that holds a meeting already is a mistake of the caller. A record has only one version
 * of a conflict, which is labelled as disputed.
 */
export function writeRecord(doc: Y.Doc, source: MeetingRecord): void {
  if (metaOf(doc).size > 0) throw new Error('writeRecord needs an empty document');
  const record = labelDisputes(source);
  requireFields(doc, record.meta);
  requireEntries(record.run.length);
  doc.transact(() => {
    const meta = metaOf(doc);
    for (const [name, value] of Object.entries({ schema: SCHEMA_VERSION, ...record.meta }))
      meta.set(name, value);
    if (record.overview) writeRichText(overviewOf(doc), record.overview);
    addAll(doc, 'logistics', record.logistics);
    addAll(doc, 'people', record.people);
    writeDays(doc, record);
    for (const [i, entity] of addAll(doc, 'proposals', record.proposals).entries()) {
      writeText(entity, 'notes', record.proposals[i]?.notes);
    }
    for (const comment of record.comments) writeComment(doc, comment);
    addAll(doc, 'attendance', record.attendance);
    addAll(doc, 'attachments', record.attachments);
    addAll(doc, 'next', record.next);
    addAll(doc, 'publications', record.publications);
    const { withdrawnVersion: number } = record;
    if (number) markRemoved(addEntity(doc, 'publications', `withdrawn-${number}`, { number }));
    writeNumbers(doc, record.numbers ?? []);
    writeFollowUp(doc, record);
    copyNoteMarks(doc, record);
    runOf(doc).push(record.run.map((event) => ({ ...event })));
  }, IMPORTED);
}

/** For a meeting from a file. Another meeting that is made from a record asks its doubts anew. */
export function writeWithAnswers(doc: Y.Doc, record: MeetingRecord): void {
  writeRecord(doc, record);
  if (record.answers) doc.transact(() => writeAnswers(doc, record.answers ?? []), IMPORTED);
}

function writeDays(doc: Y.Doc, { days }: MeetingRecord): void {
  addAll(doc, 'days', days);
  for (const day of days) {
    addAll(doc, 'blocks', day.blocks, { day: day.id });
    for (const block of day.blocks) {
      writeItems(doc, block.items, { block: block.id, parent: null });
      for (const item of block.items) {
        writeItems(doc, item.slots.flatMap(withSlots), { block: block.id, parent: item.id });
      }
    }
  }
}

/** Slots have one level: what is under a slot follows it. */
function withSlots(slot: RecordItem): readonly RecordItem[] {
  return [slot, ...slot.slots.flatMap(withSlots)];
}

function writeItems(doc: Y.Doc, items: readonly RecordItem[], place: object): void {
  for (const [i, entity] of addAll(doc, 'items', items, place).entries()) {
    writeText(entity, 'prep', items[i]?.prep);
    writeText(entity, 'minutes', items[i]?.minutes);
  }
}

/** Sorted by a date or a moment of their own. */
const UNORDERED: readonly EntityRoot[] = ['days', 'attendance', 'publications'];

const INNER: readonly string[] = ['id', 'blocks', 'items', 'slots', 'prep', 'minutes', 'notes'];

function addAll(
  doc: Y.Doc,
  root: EntityRoot,
  list: readonly { readonly id: string }[],
  place: object = {},
): Entity[] {
  const keys = keysFor(list.map(({ id }) => id));
  return list.map((source, i) => {
    if (rootOf(doc, root).has(source.id))
      throw new Error(`The record has the id "${source.id}" twice in ${root}`);
    const fields: Readonly<Record<string, unknown>> = { ...source };
    const sets = SET_FIELDS[root];
    const values = Object.entries(fields).filter(([name]) => !INNER.includes(name) && !sets.includes(name));
    const order = UNORDERED.includes(root) ? {} : { order: keys[i] };
    const entity = addEntity(doc, root, source.id, { ...Object.fromEntries(values), ...place, ...order });
    for (const name of sets) setMembers(entity, name, fields[name] as readonly string[]);
    return entity;
  });
}

function writeText(entity: Entity, name: string, content: RichDoc | undefined): void {
  const text = entity.get(name);
  if (content && text instanceof Y.XmlFragment) writeRichText(text, content);
}
