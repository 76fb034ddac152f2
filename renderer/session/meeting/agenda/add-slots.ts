import type * as Y from 'yjs';
import { addSlot } from '../../../../shared/doc/commands/items.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import type { ItemId, NewId } from '../../../../shared/domain/ids.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { BLANK_PERSON } from '../../../../shared/domain/people/blank-person.ts';
import { newPresenters, parseQuickEntry } from './quick-entry.ts';

/**
 * Typed lines become slots of a round, in one step to undo. Who is new in one line is known in the next. Returns the lines
 * that were left out, because a name in them could be several people's.
 */
export function addSlots(
  doc: Y.Doc,
  newId: NewId,
  round: ItemId,
  lines: readonly string[],
  people: readonly Person[],
  index?: number,
): readonly string[] {
  const known = [...people];
  const accepts = newPresenters({ people, days: readMeeting(doc).days });
  let at = index;
  return doc.transact(
    () =>
      lines.filter((line) => {
        const { newPeople, unclear, presenters, time, ...entry } = parseQuickEntry(line, known, accepts);
        if (unclear.length > 0) return true;
        const added = newPeople.map((name): Person => {
          const kind = 'attendee';
          return { ...BLANK_PERSON, id: addPerson(doc, newId, { name, kind }), name, kind };
        });
        known.push(...added);
        const all = [...presenters, ...added.map(({ id }) => id)];
        // A slot has no start of its own.
        const title = time?.end === null ? `${time.text} ${entry.title}`.trim() : entry.title;
        addSlot(
          doc,
          newId,
          round,
          { ...entry, title, start: null, presenters: all },
          at === undefined ? at : at++,
        );
        return false;
      }),
    LOCAL,
  );
}
