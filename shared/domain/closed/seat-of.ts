// Matches the list of a closed session's readers with the meeting's people. A *seat* is one entry of that list.

import type { PersonId } from '../ids.ts';
import { claimIn, lineOf, type Roster } from '../people/claims.ts';
import { foldName } from '../people/person-search.ts';
import type { Seat } from './entries.ts';

/** Whether a seat is that of a person of `roster`. The name decides for a member who has not said who they are. */
export function isSeatOf({ id, role, user, name }: Seat, person: string, roster: Roster): boolean {
  const line = lineOf(roster, person as PersonId);
  const seated = role ? claimIn(roster, user)?.person : (id as PersonId);
  if (seated) return seated === person || (line !== undefined && lineOf(roster, seated) === line);
  return name !== '' && foldName(name) === foldName(line?.name ?? '');
}
