// Changes of an agenda that come from its series.

import * as Y from 'yjs';
import { pick } from '../../domain/fields/field.ts';
import { ITEM } from '../../domain/fields/tables.ts';
import type { DayId, ItemId, NewId, PersonId } from '../../domain/ids.ts';
import type { Block, MeetingRecord, Person, RecordItem } from '../../domain/meeting.ts';
import { findPerson } from '../../domain/people/aliases.ts';
import { isClosedSession } from '../../domain/plan/confidential.ts';
import { freePlace } from '../../domain/plan/free-time.ts';
import type { InboxTopic } from '../../domain/series/inbox.ts';
import { derivedIds } from '../../domain/series/next-id.ts';
import { mapBlocks } from '../../text/map-blocks.ts';
import { EMPTY_RICH_DOC, type RichDoc } from '../../text/rich-text.ts';
import { editEntity } from '../change.ts';
import { addItem } from '../commands/items.ts';
import { addPerson } from '../commands/people.ts';
import { writeDerived } from '../derived-writes.ts';
import { command, patchEntity } from '../entity.ts';
import { findItem } from '../locate.ts';
import { readMeeting } from '../read-meeting.ts';
import { restoreVersion } from '../restore-version.ts';
import { type EntityRoot, entityOf, metaOf } from '../schema.ts';
import { entityIn, seedEntity, seedRecord } from '../seed-record.ts';
import { itemText, writeRichText } from '../texts.ts';
import { newestRevision, noteSeed, printsOf } from './rival-seeds.ts';

const PLAN: readonly EntityRoot[] = ['logistics', 'people', 'days', 'blocks', 'items', 'attachments'];

function restorePlan(doc: Y.Doc, record: MeetingRecord, roots = PLAN): void {
  const version = new Y.Doc();
  seedRecord(version, record);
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
    PLAN.filter((root) => root !== 'people'),
  );
}

interface Standing {
  readonly revision: number;
  /** The entries that the series has merged into others. */
  readonly merged: readonly (Person & { readonly mergedInto: PersonId })[];
}

/** Brings an untouched occurrence up to what its series gives now. `version` stands for `record`. */
export function followStandingAgenda(
  doc: Y.Doc,
  record: MeetingRecord,
  version: string,
  series?: Standing,
): void {
  if (metaOf(doc).get('standing') === version) return;
  // A colleague's device knew more of the series than this one does.
  if (series && series.revision < newestRevision(doc)) return;
  const { language, seriesLanguage } = record.meta;
  const isNew = metaOf(doc).size === 0;
  // A device that has missed a merge lists the entry again. It then reads as the person into whom it was merged.
  const merged = series?.merged.filter(({ mergedInto }) => findPerson(record.people, mergedInto)) ?? [];
  seedRecord(doc, record);
  for (const { id, name, kind, mergedInto } of merged)
    if (!entityOf(doc, 'people', id)) seedEntity(doc, 'people', id, { name, kind, mergedInto });
  const prints = series && printsOf(record);
  writeDerived(doc, (to) => {
    for (const { id, mergedInto } of merged) patchEntity(entityIn(to, 'people', id), { mergedInto });
    if (!isNew) restorePlan(to, record);
    if (series && prints) noteSeed(to, series.revision, prints);
    if (!isNew) patchEntity(metaOf(to), { language, seriesLanguage });
    metaOf(to).set('standing', version);
  });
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
  // A public item would make the title and moderators of a closed session public.
  const isAllowed = (each: Block): boolean => topic.confidential || !isClosedSession(each);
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
      confidential: topic.confidential || isClosedSession(block),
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
