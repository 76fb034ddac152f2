import type * as Y from 'yjs';
import type { Presence } from '../../domain/attendance/attendance.ts';
import type { AttendanceId, NewId, PersonId } from '../../domain/ids.ts';
import { addEntity, command, patchEntity } from '../entity.ts';
import { findEntity } from '../locate.ts';
import { keepSeeded, markRemoved } from '../removal.ts';

/**
 * Makes what is recorded of a person say `after` where it said `before`, by the fewest writes: what others record at the
 * same time stays. A presence without spans is new. `false` when the person is gone.
 */
export function recordAttendance(
  doc: Y.Doc,
  newId: NewId,
  person: PersonId,
  before: readonly Presence[],
  after: readonly Presence[],
): boolean {
  if (!findEntity(doc, 'people', person)) return false;
  command(doc, () => {
    if (after.length > 0) keepSeeded(findEntity(doc, 'people', person));
    const kept = new Set(after.map(({ spans }) => spans[0]));
    for (const { spans } of before) if (!kept.has(spans[0])) remove(doc, spans);
    for (const { from, to, left, note, spans } of after) {
      // An end that nobody recorded is derived, and stays so.
      const fields = { from, to: left ? to : null, note };
      const [first, ...others] = spans;
      if (first === undefined) {
        addEntity(doc, 'attendance', newId(), { person, ...fields });
        continue;
      }
      const old = before.find((presence) => presence.spans[0] === first);
      if (old && old.from === from && old.to === to && old.left === left && old.note === note) continue;
      const entity = findEntity(doc, 'attendance', first);
      if (entity) patchEntity(entity, fields);
      remove(doc, others);
    }
  });
  return true;
}

function remove(doc: Y.Doc, spans: readonly AttendanceId[]): void {
  for (const id of spans) {
    const entity = findEntity(doc, 'attendance', id);
    if (entity) markRemoved(entity);
  }
}
