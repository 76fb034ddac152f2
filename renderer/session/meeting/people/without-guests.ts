import type * as Y from 'yjs';
import { personOfUser } from '../../../../shared/doc/people/read-claims.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import { findByName } from '../../../../shared/domain/people/person-search.ts';
import type { Member } from '../../sync-types.ts';

/** Somebody who is listed as a guest is meant to have only this meeting. Until they have a claim, their name counts. */
export function withoutGuests(
  doc: Y.Doc,
  people: Meeting['people'],
  members: readonly Member[],
): readonly Member[] {
  return members.filter(
    ({ user, name }) => (personOfUser(doc, people, user) ?? findByName(people, name))?.kind !== 'guest',
  );
}
