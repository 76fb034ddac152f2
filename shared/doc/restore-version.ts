// Makes a meeting read again as an older version of it did: an ordinary command that others get and that can be undone.
// What is written down is restored; what happened (presses, attendance, comments) is not (RULES.md, D100 ff.).

import * as Y from 'yjs';
import { entriesOf } from '../crdt/internals.ts';
import { SEED } from '../crdt/ranks.ts';
import { labelEnded } from '../domain/disputes.ts';
import { namesWhere } from '../domain/fields/field.ts';
import { MEETING } from '../domain/fields/tables.ts';
import { filesInTexts } from '../domain/files/text-files.ts';
import type { ItemId, NewId } from '../domain/ids.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { collectRegisters } from '../domain/registers/registers.ts';
import { deriveRun } from '../domain/run/run-state.ts';
import { reviewItemOf } from '../domain/series/standing.ts';
import { linesWithId, setLineAttrs } from '../text/crdt/lines.ts';
import { readRichText } from '../text/crdt/read/read-rich-text.ts';
import { EMPTY_RICH_DOC } from '../text/rich-text.ts';
import { restoreAttachments } from './commands/attachments.ts';
import { restoreAnchors } from './comments/restore-anchors.ts';
import { keepingConfidential } from './confidential.ts';
import { addEntity } from './entity.ts';
import { readUpdates, writeUpdates } from './follow-up/updates.ts';
import { dropSettledNotes, noteRemoval, notingDeletion } from './large-deletions/note.ts';
import { findItem, itemsOf } from './locate.ts';
import { readClaims } from './people/read-claims.ts';
import { readMeeting } from './read-meeting.ts';
import { readRecord } from './record.ts';
import { clearMark, isRemoved, markRemoved } from './removal.ts';
import { readMeta } from './rows.ts';
import {
  type Entity,
  type EntityRoot,
  entityOf,
  metaOf,
  NOTE_FIELD,
  overviewOf,
  rootOf,
  SET_FIELDS,
  textFieldsOf,
  updatesOf,
  VALUE_FIELDS,
} from './schema.ts';
import { allTexts, fragment, writeRichText } from './texts.ts';
import { fieldOf, membersIn, setField, writeMembers } from './values.ts';
import { clocksOf } from './written-since.ts';

const RESTORED = [
  ...['logistics', 'people', 'days', 'blocks', 'items', 'proposals', 'attachments', 'next'],
] as readonly EntityRoot[];
/** The meeting's fields that History shows, except the headcounts, which are attendance. */
const META = namesWhere(MEETING, ({ type, compared }) => compared !== false && type !== 'headcount');
/** Where an item stands, which restoring it alone leaves as it is. */
const PLACE = ['order', 'block', 'parent'];
/** The file of an entry. One that was only listed may have got it since. */
const FILE = ['type', 'size', 'sha256'];

/** All of the meeting, or its details and the entities of some `roots`. The overview is restored only with all of it. */
export function restoreVersion(doc: Y.Doc, version: Y.Doc, newId: NewId, roots = RESTORED): void {
  const shown = readMeeting(version);
  const there = new Set(itemsOf(shown).map(({ id }): string => id));
  for (const day of shown.days) for (const { id } of [day, ...day.blocks]) there.add(id);
  const joined = Object.values(readClaims(doc)).map(({ person }) => person);
  const stays = new Set([...spokenOf(readRecord(doc)), ...joined]);
  const clocks = clocksOf(doc);
  keepingConfidential(doc, () => {
    restoreValues(metaOf(doc), metaOf(version), META);
    restoreReview(doc, version);
    if (roots === RESTORED) restoreText(doc, overviewOf(doc), overviewOf(version));
    const texts = roots.flatMap((root) => {
      for (const id of rootOf(doc, root).keys()) {
        const entity = entityOf(version, root, id) ? null : entityOf(doc, root, id);
        if (!entity || isRemoved(entity) || stays.has(id) || root === 'attachments') continue;
        markRemoved(entity);
        if (root === 'items') noteRemoval(doc, id);
      }
      return [...rootOf(version, root).keys()].flatMap((id) => {
        const source = entityOf(version, root, id);
        if (!source) return [];
        const known = entityOf(doc, root, id);
        if (known && isRemoved(source) && stays.has(id)) return [];
        if (known && isRemoved(known) && isErased(root, source)) return [];
        // What is gone still says where the things stand that it held; a removed day that holds something is even shown.
        const isHidden = isRemoved(source) && !there.has(id);
        if (isHidden && known) restoreValues(known, source, VALUE_FIELDS[root]);
        const isListed = root === 'attachments' && !fieldOf(source, 'sha256');
        const written = isHidden ? [] : restoreEntity(doc, root, id, source, isListed ? FILE : []);
        const entity = entityOf(doc, root, id);
        if (isRemoved(source) && entity && !isRemoved(entity)) markRemoved(entity);
        return written;
      });
    });
    renewIds(doc, texts, newId);
    restoreAnchors(doc, version, texts, clocks);
    dropSettledNotes(doc);
  });
}

/** The review's ticks, dates and assignees are part of the minutes. Updates from between meetings are not. */
function restoreReview(doc: Y.Doc, version: Y.Doc): void {
  const onlyIn = (one: Y.Doc, other: Y.Doc) =>
    readUpdates(one).filter(({ id, inReview }) => inReview && !updatesOf(other).has(id));
  writeUpdates(doc, { add: onlyIn(version, doc), remove: onlyIn(doc, version) });
}

/** One item with the slots and files it had, where it stands now. `false` where the version does not have it. */
export function restoreItemOf(doc: Y.Doc, version: Y.Doc, item: ItemId, newId: NewId): boolean {
  const found = findItem(readMeeting(version), item);
  if (!found) return false;
  const clocks = clocksOf(doc);
  keepingConfidential(doc, () => {
    if (reviewItemOf(itemsOf(readMeeting(version)))?.id === item) restoreReview(doc, version);
    const texts = [found, ...found.slots].flatMap(({ id }) => {
      const source = entityOf(version, 'items', id);
      return source ? restoreEntity(doc, 'items', id, source, PLACE) : [];
    });
    const record = readRecord(version);
    const isOwn = (id: string | null): boolean => [found, ...found.slots].some((each) => each.id === id);
    for (const { id, item: place } of record.attachments) {
      const [known, source] = [entityOf(doc, 'attachments', id), entityOf(version, 'attachments', id)];
      if (isOwn(place) && source && known && isRemoved(known) && !isErased('attachments', known))
        restoreEntity(doc, 'attachments', id, source, fieldOf(source, 'sha256') ? [] : FILE);
    }
    const pictures = filesInTexts(record, isOwn);
    restoreAttachments(
      doc,
      record.attachments.map(({ id }) => id).filter((id) => pictures.has(id)),
    );
    renewIds(doc, texts, newId);
    restoreAnchors(doc, version, texts, clocks);
    dropSettledNotes(doc);
  });
  return true;
}

/**
 * Items that have had time and people who were there or had a role: the record of the day names them. So do those items:
 * who presented them, and who took on something there.
 */
function spokenOf(record: MeetingRecord): ReadonlySet<string> {
  const { stays, chair, noteTaker } = deriveRun(record.run);
  const held = new Set(stays.map(({ item }) => item));
  const { actions } = collectRegisters(record);
  return new Set<string>([
    ...held,
    ...record.attendance.map(({ person }) => person),
    ...[chair ?? '', noteTaker ?? ''],
    ...agendaItems(record.days).flatMap(({ id, presenters }) => (held.has(id) ? presenters : [])),
    ...actions.flatMap(({ item, action: { attrs } }) =>
      held.has(item) ? [...attrs.assignees, ...attrs.helpers] : [],
    ),
  ]);
}

/** Nothing of it is left to bring back. A day or block may still hold something. */
function isErased(root: EntityRoot, entity: Entity): boolean {
  const isDeleted = (name: string): boolean =>
    fieldOf(entity, name) === undefined &&
    [name, SEED + name].some((key) => entriesOf(entity).get(key)?.deleted);
  return root !== 'days' && root !== 'blocks' && ['title', 'name', 'value'].some(isDeleted);
}

/** Gives the texts that were written. */
function restoreEntity(
  doc: Y.Doc,
  root: EntityRoot,
  id: string,
  source: Entity,
  except: readonly string[] = [],
): readonly Y.XmlFragment[] {
  const known = entityOf(doc, root, id);
  const entity = known ?? addEntity(doc, root, id, {});
  const wasRemoved = known !== null && isRemoved(known);
  restoreValues(
    entity,
    source,
    VALUE_FIELDS[root].filter((field) => known === null || !except.includes(field)),
  );
  for (const field of SET_FIELDS[root]) writeMembers(entity, field, membersIn(source, field));
  const texts = textFieldsOf(root, entity).flatMap((field) => {
    const [text, then] = [fragment(entity.get(field)), fragment(source.get(field))];
    if (text && then) restoreText(doc, text, then);
    else if (text && field.startsWith(NOTE_FIELD)) writeRichText(text, EMPTY_RICH_DOC);
    return text ?? [];
  });
  if (wasRemoved && !isRemoved(source)) clearMark(entity);
  return texts;
}

function restoreText(doc: Y.Doc, text: Y.XmlFragment, then: Y.XmlFragment): void {
  if (text.length + then.length === 0) return;
  const content = labelEnded(readRichText(then).doc, readRichText(text).doc, readMeta(doc).language ?? 'en');
  notingDeletion(text, () => writeRichText(text, content));
}

function restoreValues(map: Y.Map<unknown>, source: Y.Map<unknown>, fields: readonly string[]): void {
  for (const field of fields) {
    const value = fieldOf(source, field);
    if (value !== fieldOf(map, field) && !(value instanceof Y.AbstractType)) setField(map, field, value);
  }
}

/** What has moved to another text since stays one thing there: here it is a copy. */
function renewIds(doc: Y.Doc, restored: readonly Y.XmlFragment[], newId: NewId): void {
  const own = new Set(restored);
  const others = allTexts(doc).filter(
    ({ root, entity, text }) => root === 'items' && !own.has(text) && !isRemoved(entity),
  );
  const taken = new Set(others.flatMap(({ text }) => linesWithId(text).map(({ id }) => id)));
  for (const text of restored) {
    const lines = linesWithId(text);
    const ids = new Map<unknown, string>(lines.flatMap(({ id }) => (taken.has(id) ? [[id, newId()]] : [])));
    for (const ref of lines) {
      const [id, amends] = [ids.get(ref.id), ids.get(ref.line.fields.amends)];
      if (id || amends) setLineAttrs(ref, { ...(id && { id }), ...(amends && { amends }) });
    }
  }
}
