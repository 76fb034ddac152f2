// The people of Quorum's own Markdown; texts and items refer to them by name.

import { isTimeZone } from '../../../domain/calendar/zones.ts';
import type { ItemId, NewId, PersonId } from '../../../domain/ids.ts';
import type { Person, PersonKind } from '../../../domain/meeting.ts';
import { BLANK_PERSON } from '../../../domain/people/blank-person.ts';
import { withoutNumbers } from '../../../domain/people/namesakes.ts';
import { nameKey } from '../../../grammar/names.ts';
import {
  blockText,
  confidentialMark,
  dottedFields,
  field,
  type Lost,
  listLines,
  type MarkdownSection,
  sectionsOf,
} from './meeting-markdown-fields.ts';
import { namesIn } from './meeting-markdown-text.ts';

export interface MarkdownPeople {
  /** Id of the person with this name; one who is on no list is added. */
  named(name: string): PersonId;
  /** Those who are listed with `votes: no`. */
  readonly nonVoting: readonly PersonId[];
  /** All people, with the items that guests come for. */
  finish(items: ReadonlyMap<string, ItemId>): Person[];
}

const LISTS: Readonly<Record<string, PersonKind>> = {
  Attendees: 'attendee',
  Invited: 'attendee',
  Guests: 'guest',
  Absent: 'absent',
  Named: 'named',
};

export function readMarkdownPeople(
  sections: readonly MarkdownSection[],
  newId: NewId,
  lost: Lost,
): MarkdownPeople {
  const people: Person[] = [];
  const ids = new Map<string, PersonId>();
  const nonVoting: PersonId[] = [];
  const guestNumbers = new Map<PersonId, string[]>();

  const add = (name: string, kind: PersonKind, fields: Partial<Person>): PersonId => {
    const id = newId() as PersonId;
    people.push({ id, kind, name, ...BLANK_PERSON, ...fields });
    // Of two people with one name the first is meant.
    if (!ids.has(nameKey(name))) ids.set(nameKey(name), id);
    return id;
  };

  const { intro, sections: lists } = sectionsOf(
    sections.flatMap(({ blocks }) => blocks),
    3,
  );
  for (const block of intro) lost(block.line, blockText(block));
  for (const { heading, line, blocks } of lists) {
    const kind = LISTS[heading];
    if (kind === undefined) lost(line, [heading, ...blocks.map(blockText)].join(' '));
    else for (const text of listLines(blocks, lost)) read(text, kind, heading === 'Invited');
  }

  function read(text: string, listed: PersonKind, invited: boolean): void {
    const { name, fields } = dottedFields(text);
    // The ticks are not restored, so the list must say who came.
    const present = field(fields, 'present');
    const kind = present === 'no' ? 'absent' : present && listed === 'absent' ? 'attendee' : listed;
    const zone = field(fields, 'time zone');
    const id = add(name, kind, {
      ...(fields.has('short name') && { shortName: field(fields, 'short name') }),
      email: field(fields, 'email'),
      organisation: field(fields, 'organisation'),
      role: field(fields, 'role'),
      remark: field(fields, 'remark'),
      apology: fields.has('apology') ? field(fields, 'apology') : null,
      timeZone: isTimeZone(zone) ? zone : null,
      ...(invited && { invited }),
      ...confidentialMark(fields),
    });
    if (field(fields, 'votes') === 'no') nonVoting.push(id);
    guestNumbers.set(id, namesIn(fields.get('guest of') ?? ''));
  }

  return {
    nonVoting,
    named: (name) => ids.get(nameKey(name)) ?? add(name, 'named', {}),
    finish: (items) =>
      withoutNumbers(people).map((person) => ({
        ...person,
        guestOf: (guestNumbers.get(person.id) ?? []).flatMap((number) => items.get(number) ?? []),
      })),
  };
}
