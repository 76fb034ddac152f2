import { reset } from '../domain/fields/field.ts';
import { ATTACHMENT } from '../domain/fields/tables.ts';
import type { MeetingRecord, Person } from '../domain/meeting.ts';
import { BLANK_PERSON } from '../domain/people/blank-person.ts';
import { createContext } from './layout/context.ts';
import { hasMinutes } from './publish-options.ts';
import type { Copy } from './redact.ts';

/** The meeting as a web page or a PDF carries it: without the fields and people that those do not print. */
export function embeddedRecord(copy: Copy): MeetingRecord {
  const { leftRoom: _, ...record } = copy.record;
  const { pictures, hasAllItems, options } = copy;
  // The logs cover all days and items.
  const run = hasAllItems ? record.run.map((event) => ({ ...event, by: '' })) : [];
  const attendance = run.length > 0 ? record.attendance : [];
  const mentioned = JSON.stringify([record.days, record.proposals, run, attendance]);
  const lacksLog = attendance.length < record.attendance.length;
  const people = (lacksLog ? asAttended(copy) : record.people).flatMap((person) => {
    if (person.kind !== 'named' || person.apology !== null) return [{ ...person, timeZone: null }];
    const nameOnly = { ...person, ...BLANK_PERSON, guestOf: person.guestOf };
    return mentioned.includes(`"${person.id}"`) ? [nameOnly] : [];
  });
  const unlisted = pictures
    .filter((file) => !record.attachments.includes(file))
    .map((file) => ({ ...reset(ATTACHMENT, file, ({ typed }) => typed), name: file.name, date: null }));
  const publications = hasMinutes(options.what)
    ? record.publications.map((each) => ({ ...each, by: '', hidden: [] }))
    : [];
  return {
    ...record,
    ...(lacksLog && { meta: { ...record.meta, importedAs: 'minutes' } }),
    people,
    run,
    attendance,
    attachments: [...record.attachments, ...unlisted],
    publications,
  };
}

/** Without the log of attendance, the list of people must say who came. */
function asAttended(copy: Copy): readonly Person[] {
  const { attendanceOf, isOnlyInvited } = createContext(copy);
  return copy.record.people.map((person): Person => {
    if (isOnlyInvited(person)) return { ...person, invited: true };
    const attended = attendanceOf(person);
    if (!attended || person.kind === (attended.came ? 'guest' : 'named')) return person;
    return { ...person, kind: attended.came ? 'attendee' : 'absent' };
  });
}
