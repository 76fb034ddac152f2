// Changes of an agenda that come from its series.

import * as Y from 'yjs';
import { pick } from '../../domain/fields/field.ts';
import { ITEM } from '../../domain/fields/tables.ts';
import type { DayId, ItemId, NewId } from '../../domain/ids.ts';
import type { Block, MeetingRecord, RecordItem } from '../../domain/meeting.ts';
import { isConfidentialSection } from '../../domain/plan/confidential.ts';
import { freePlace } from '../../domain/plan/free-time.ts';
import type { InboxTopic } from '../../domain/series/inbox.ts';
import { derivedIds } from '../../domain/series/next-id.ts';
import { mapBlocks } from '../../text/map-blocks.ts';
import { EMPTY_RICH_DOC, type RichDoc } from '../../text/rich-text.ts';
import { editEntity } from '../change.ts';
import { addItem } from '../commands/items.ts';
import { addPerson } from '../commands/people.ts';
import { writeDerived } from '../derived-writes.ts';
import { command } from '../entity.ts';
import { findItem } from '../locate.ts';
import { readMeeting } from '../read-meeting.ts';
import { restoreVersion } from '../restore-version.ts';
import { type EntityRoot, entityOf, PLAN_ROOTS } from '../schema.ts';
import { seedRecord } from '../seed-record.ts';
import { itemText, writeRichText } from '../texts.ts';
import { keepOrderKeys, readOrderKeys } from './order.ts';

function restorePlan(doc: Y.Doc, record: MeetingRecord, roots: readonly EntityRoot[] = PLAN_ROOTS): void {
  const version = new Y.Doc();
  seedRecord(version, record);
  keepOrderKeys(version, readOrderKeys(doc));
  restoreVersion(doc, version, derivedIds('plan'), roots);
  version.destroy();
}

/** Gives a series document the agenda, people and details of `record`. Its inbox stays. */
export function setStandingAgenda(doc: Y.Doc, record: MeetingRecord): true {
  seedRecord(doc, { ...record, proposals: [], comments: [] });
  restorePlan(doc, record);
  return true;
}

/** Gives a series document the agenda and details of `record`. Its people and its inbox stay. */
export function setStandingItems(doc: Y.Doc, record: MeetingRecord): void {
  seedRecord(doc, { ...record, people: [], proposals: [], comments: [] });
  restorePlan(
    doc,
    record,
    PLAN_ROOTS.filter((root) => root !== 'people'),
  );
}

/** Marks items, proposals, days and blocks as confidential, and the items that were scheduled from them. */
export function applyLateMarks(doc: Y.Doc, ids: readonly string[]): void {
  writeDerived(doc, (to) => {
    const scheduled = readMeeting(to).proposals.flatMap(({ id, state, item }) =>
      ids.includes(id) && state === 'scheduled' && item ? item : [],
    );
    for (const root of ['items', 'proposals', 'days', 'blocks'] as const)
      for (const id of [...ids, ...scheduled]) editEntity(to, root, id, { confidential: true });
  });
}

/**
 * Puts a topic of the inbox on `day` or the last one: into free time, or else before the close. `source` is where it was
 * written, if that can be read.
 */
export function addTopicItem(
  doc: Y.Doc,
  newId: NewId,
  topic: InboxTopic,
  source: MeetingRecord | null,
  day: DayId | null = null,
): ItemId | null {
  const meeting = readMeeting(doc);
  const target = meeting.days.find(({ id }) => id === day) ?? meeting.days.at(-1);
  const blocks = target?.blocks ?? [];
  // A public item would make the title and moderators of a confidential section public.
  const isAllowed = (each: Block): boolean => topic.confidential || !isConfidentialSection(each);
  const free = target && freePlace(meeting, target, { duration: topic.estimate ?? '' }, { isAllowed });
  const block = blocks.find(({ id }) => id === free?.block) ?? blocks.findLast(isAllowed) ?? blocks.at(-1);
  if (!block) return null;
  const item = source && (findItem(source, topic.entity as ItemId) as RecordItem | null);
  const proposal = source?.proposals.find(({ id }) => id === topic.entity);
  const people =
    item?.presenters ?? (proposal?.presenters.length ? proposal.presenters : proposal?.requestedBy);
  return command(doc, () => {
    const presenters = (source?.people ?? [])
      .filter(({ id }) => people?.includes(id))
      .map(({ id, name }) =>
        meeting.people.some((known) => known.id === id)
          ? id
          : addPerson(doc, () => id, { name, kind: 'named' }),
      );
    const fields = {
      ...(item && pick(ITEM, item, ({ typed, carried }) => typed && carried)),
      title: topic.title,
      duration: topic.estimate ?? '',
      confidential: topic.confidential || isConfidentialSection(block),
      presenters,
    };
    const index = free?.index ?? block.items.findLastIndex(({ kind }) => kind !== 'close') + 1;
    const id = addItem(doc, newId, block.id, fields, index);
    const prep = id && itemText(doc, id, 'prep');
    if (!id || !prep) return null;
    entityOf(doc, 'items', id)?.set('topic', topic.id);
    writeRichText(prep, withoutLines(item?.prep ?? proposal?.notes ?? EMPTY_RICH_DOC));
    return id;
  });
}

/** Tasks, decisions and remarks stay where they were written. */
function withoutLines(text: RichDoc): RichDoc {
  return mapBlocks(text, (block) =>
    'attrs' in block && 'id' in block.attrs ? { type: 'paragraph' } : block,
  );
}
