// Turns somebody who joined by link into a guest, who is then no attendee on later days or in later meetings.

import type * as Y from 'yjs';
import type { ItemId, PersonId } from '../../domain/ids.ts';
import type { Person } from '../../domain/meeting.ts';
import { findPerson } from '../../domain/people/aliases.ts';
import type { Claims } from '../../domain/people/claim.ts';
import { editPerson, setGuestOf } from '../commands/people.ts';
import { command } from '../entity.ts';

/** Without any item, they are a guest of the whole meeting. */
export function makeGuest(doc: Y.Doc, { id, guestOf }: Person, items: readonly ItemId[]): void {
  command(doc, () => {
    editPerson(doc, id, { kind: 'guest' });
    setGuestOf(doc, id, [...new Set([...guestOf, ...items])]);
  });
}

/** The people who are listed only because they joined, by their user. Being mentioned before is not being listed. */
export function joinedUnlisted(people: readonly Person[], claims: Claims): ReadonlyMap<string, PersonId> {
  return new Map(
    Object.entries(claims).flatMap(([user, { person, was }]) => {
      const found = (!was || was.isMentioned) && findPerson(people, person);
      return found ? [[user, found.id] as const] : [];
    }),
  );
}
