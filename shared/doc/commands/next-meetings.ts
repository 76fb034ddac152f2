import type * as Y from 'yjs';
import { storedDefaults } from '../../domain/fields/field.ts';
import { NEXT_MEETING } from '../../domain/fields/tables.ts';
import type { NewId, NextMeetingId } from '../../domain/ids.ts';
import type { NextMeeting } from '../../domain/meeting.ts';
import { foldName } from '../../domain/people/person-search.ts';
import { addListed, editEntity, removeEntity } from '../change.ts';
import { additionFields } from '../duplicates/copies.ts';

export type NextMeetingFields = Partial<Omit<NextMeeting, 'id'>>;

export function addNextMeeting(doc: Y.Doc, newId: NewId, fields: NextMeetingFields): NextMeetingId {
  const id = newId() as NextMeetingId;
  const addition = additionFields(doc, 'next', foldName(fields.dates || fields.title || ''));
  addListed(doc, 'next', id, { ...storedDefaults(NEXT_MEETING), ...fields, ...addition });
  return id;
}

export function editNextMeeting(doc: Y.Doc, id: NextMeetingId, patch: NextMeetingFields): boolean {
  return editEntity(doc, 'next', id, patch);
}

export function removeNextMeeting(doc: Y.Doc, id: NextMeetingId): boolean {
  return removeEntity(doc, 'next', id);
}
