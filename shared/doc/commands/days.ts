import type * as Y from 'yjs';
import { storedDefaults } from '../../domain/fields/field.ts';
import { DAY } from '../../domain/fields/tables.ts';
import type { DayId, NewId } from '../../domain/ids.ts';
import type { Day } from '../../domain/meeting.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { editEntity } from '../change.ts';
import { additionFields, canonicalId, editCopies } from '../duplicates/copies.ts';
import { addEntity, command } from '../entity.ts';
import { findDay, findEntity } from '../locate.ts';
import { readMeeting } from '../read-meeting.ts';
import { markRemoved } from '../removal.ts';
import { markBlockRemoved } from './blocks.ts';

export function addDay(
  doc: Y.Doc,
  newId: NewId,
  fields: { readonly date: CalendarDate; readonly title?: string },
): DayId {
  const id = newId() as DayId;
  const addition = additionFields(doc, 'days', fields.date);
  command(doc, () => addEntity(doc, 'days', id, { ...storedDefaults(DAY), ...fields, ...addition }));
  return id;
}

export function editDay(doc: Y.Doc, id: DayId, patch: Partial<Omit<Day, 'id' | 'blocks'>>): boolean {
  const isDated = patch.date && findDay(readMeeting(doc), canonicalId(doc, 'days', id))?.undated;
  return editEntity(doc, 'days', id, isDated ? { undated: false, ...patch } : patch);
}

/** Removes the day with all that is shown in it. */
export function removeDay(doc: Y.Doc, id: DayId): boolean {
  const day = findDay(readMeeting(doc), canonicalId(doc, 'days', id));
  if (!day || !findEntity(doc, 'days', id)) return false;
  command(doc, () => {
    for (const block of day.blocks) markBlockRemoved(doc, block);
    editCopies(doc, 'days', id, markRemoved);
  });
  return true;
}
