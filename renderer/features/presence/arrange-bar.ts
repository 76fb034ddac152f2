// Who has an avatar in the top bar and who is only counted. Pure.

import { type Seated, seatPeople } from '../../session/meeting/people/seat-people.ts';
import type { PersonHere } from '../../session/sync-types.ts';

/** Seats in the bar; one of them becomes "+4" when there are more people. */
const SEATS = 6;

/** People present, in the order given. */
export function arrangeBar(people: readonly PersonHere[]): Seated {
  const here = people.filter(({ liveness }) => liveness !== 'away');
  return seatPeople(here, SEATS);
}
