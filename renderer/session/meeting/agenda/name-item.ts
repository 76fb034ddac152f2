import type * as Y from 'yjs';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { setPresenters } from '../../../../shared/doc/commands/people.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { readMeta } from '../../../../shared/doc/rows.ts';
import type { Reader } from '../../../../shared/domain/calendar/time-format.ts';
import { timeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { ItemId, NewId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import type { User } from '../../../../shared/domain/people/known-people.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { addTyped } from '../people/add-typed.ts';
import { followOn } from './follow-on.ts';
import { newPresenters, parseQuickEntry, splitLength } from './quick-entry.ts';
import { moveDay, typedStart } from './typed-start.ts';

/**
 * The first title of an item is read as the line that adds one: "10m Loans @tomo". A later one is taken as it stands. So a
 * field must not autosave the first, or half a name would become a person. Returns why its start cannot be stored, and
 * then changes nothing.
 */
export function nameItem(
  doc: Y.Doc,
  newId: NewId,
  item: AgendaItem,
  line: string,
  reader: Reader,
  writer?: User,
  setDuration: (id: ItemId, text: string) => unknown = (id, duration) => editItem(doc, id, { duration }),
): string | null {
  // A closed session has no times of its own.
  if (item.title !== '' || readMeta(doc).kind === 'closed') {
    editItem(doc, item.id, { title: line });
    return null;
  }
  const meeting = readMeeting(doc);
  const { people, days, meta } = meeting;
  const entry = parseQuickEntry(line, people, newPresenters(meeting));
  if (entry.unclear.length > 0) {
    // The names stay in the title, where they can be seen and corrected.
    const { title, duration } = splitLength(line);
    doc.transact(() => {
      editItem(doc, item.id, { title });
      if (duration) setDuration(item.id, duration);
    }, LOCAL);
    return null;
  }
  const day = findItem(days, item.id)?.day;
  const times = timeFormat(reader, meta.timeZone);
  const typed = day && entry.start !== null ? typedStart(meeting, times, day, item.id, entry.start) : null;
  if (typed && !typed.ok) return typed.error;
  doc.transact(() => {
    if (day && typed) moveDay(doc, day, typed.value.date);
    const added = entry.newPeople.map((name) => addTyped(doc, newId, { name, kind: 'attendee' }, writer));
    editItem(doc, item.id, {
      title: entry.title,
      kind: item.kind === 'topic' ? entry.kind : item.kind,
      start: typed?.value.start ?? item.start,
      presenterNote: entry.presenterNote ?? item.presenterNote,
      tickets: [...item.tickets, ...entry.tickets],
    });
    if (entry.duration) setDuration(item.id, entry.duration);
    setPresenters(doc, item.id, [...item.presenters, ...entry.presenters, ...added]);
    if (typed && item.start === null) followOn(doc, item.id);
  }, LOCAL);
  return null;
}
