// Reads and writes the updates of action items that a meeting or list stores. Each is one plain value in the map `updates`.

import type * as Y from 'yjs';
import { compare } from '../../base/sorted.ts';
import {
  type ActionUpdate,
  type FieldChange,
  ROLES,
  type UpdateWrite,
} from '../../domain/follow-up/updates.ts';
import { DATE, isCalendarDate, STATUS } from '../../text/rich-text-attrs.ts';
import { MAX_ENTRIES } from '../check-document.ts';
import { addEntity, command, lastKey } from '../entity.ts';
import { instant } from '../read-fields.ts';
import { entityOf, isEntityId, updatesOf } from '../schema.ts';

const isId = (value: unknown): boolean => typeof value === 'string' && isEntityId(value);
const isText = (value: unknown): boolean => typeof value === 'string';

const CHECKS: Readonly<Record<FieldChange['field'], (to: unknown) => boolean>> = {
  status: STATUS.check,
  due: DATE.check,
  deferredTo: (to) => to === null || isText(to),
  person: (to) => to === null || ROLES.some((role) => role === to),
  note: isText,
  wording: (to) => to === null,
};

function readUpdate(id: string, value: unknown): readonly ActionUpdate[] {
  const { field, to, person, task, meeting, by, date, at, replaces, inReview, forReview, copyOf, asOf } =
    Object(value);
  const isValid =
    typeof field === 'string' &&
    Object.hasOwn(CHECKS, field) &&
    CHECKS[field as FieldChange['field']](to) &&
    Array.isArray(replaces) &&
    replaces.length <= MAX_ENTRIES &&
    [id, task, meeting, ...replaces, ...(field === 'person' ? [person] : [])].every(isId) &&
    isText(by) &&
    isCalendarDate(date) &&
    instant(at) === at &&
    at !== null;
  if (!isValid) return [];
  const update = {
    ...{ id, task, meeting, by, date, at, replaces },
    ...(inReview === true && field !== 'note' && { inReview }),
    ...(isId(forReview) && { forReview }),
    ...(isId(copyOf) && { copyOf }),
    ...(isCalendarDate(asOf) && { asOf }),
    ...{ field, ...(field === 'person' && { person }), to },
  };
  return [update as ActionUpdate];
}

/** The valid updates, in the same order on every device. */
export function readUpdates(doc: Y.Doc): readonly ActionUpdate[] {
  return [...updatesOf(doc)]
    .flatMap(([id, value]) => readUpdate(id, value))
    .sort((a, b) => a.at - b.at || compare(a.id, b.id));
}

export function writeUpdates(doc: Y.Doc, { add, remove = [], people = [] }: UpdateWrite): true {
  command(doc, () => {
    for (const { id, name } of people)
      if (!entityOf(doc, 'people', id))
        addEntity(doc, 'people', id, { kind: 'named', name, order: lastKey(doc, 'people', id) });
    for (const { id } of remove) updatesOf(doc).delete(id);
    for (const { id, ...update } of add) updatesOf(doc).set(id, update);
  });
  return true;
}
