// Two lists of people that were written apart, such as those of two series that merge, give one person two ids.

import type * as Y from 'yjs';
import type { PersonId } from '../../domain/ids.ts';
import type { MergedPerson } from '../../domain/people/aliases.ts';
import type { Claims } from '../../domain/people/claim.ts';
import { findIndividuals } from '../../domain/people/same-people.ts';
import { editEntity, removeEntity } from '../change.ts';
import { addPerson } from '../commands/people.ts';
import { command } from '../entity.ts';
import { findEntity } from '../locate.ts';
import { readMeeting } from '../read-meeting.ts';
import { readClaims, readRoster } from './read-claims.ts';

export interface PeopleList {
  readonly people: readonly MergedPerson[];
  readonly claims?: Claims;
}

export function readPeopleList(doc: Y.Doc): PeopleList {
  return { people: readMeeting(doc).people, claims: readClaims(doc) };
}

/**
 * Gives everybody who is on both lists the id from `other` as a merged entry. With `addsMissing`, its other attendees are
 * listed too. Returns the ids of the new entries.
 */
export function joinLists(doc: Y.Doc, other: PeopleList, addsMissing: boolean): readonly PersonId[] {
  const own = readRoster(doc);
  const known = new Map<PersonId, PersonId | undefined>();
  for (const { entries } of findIndividuals([own, other])) {
    const listed = entries.find(({ of }) => of === own)?.person.id;
    for (const { of, person } of entries) if (of === other) known.set(person.id, listed);
  }
  return command(doc, () =>
    other.people.flatMap(({ id, name, shortName, email, organisation, role, timeZone, kind }) => {
      const same = known.get(id);
      const isWanted = addsMissing && (kind === 'attendee' || kind === 'absent');
      if (findEntity(doc, 'people', id) || !(same || isWanted)) return [];
      const details = { email, organisation, role, timeZone, ...(shortName && { shortName }) };
      addPerson(doc, () => id, same ? { name, kind: 'named' } : { name, ...details });
      if (same) editEntity(doc, 'people', id, { mergedInto: same });
      return id;
    }),
  );
}

/** Takes back `joinLists`, given the ids that it returned. */
export function separateLists(doc: Y.Doc, added: readonly PersonId[]): true {
  command(doc, () => {
    for (const id of added) {
      editEntity(doc, 'people', id, { mergedInto: null });
      removeEntity(doc, 'people', id);
    }
  });
  return true;
}
