// The roll that a later day of a meeting can start from. Knows no clock.

import type { Person } from '../meeting.ts';
import type { Attendance, Stretch } from './attendance.ts';
import { isEarly } from './attended.ts';

export interface EarlierRoll {
  readonly sitting: Stretch;
  /** The people present at the end of that sitting, except guests. */
  readonly people: readonly Person[];
}

/** The last sitting before `current` in which anybody but guests was ticked. `null` too if none of them stayed to the end. */
export function rollBefore(
  { sittings, presences }: Attendance,
  people: readonly Person[],
  current: Stretch,
): EarlierRoll | null {
  for (const sitting of sittings.toReversed()) {
    const end = sitting.to;
    if (end === null || end > current.from) continue;
    const within = ({ id, kind }: Person): readonly Stretch[] =>
      kind === 'guest'
        ? []
        : (presences.get(id) ?? []).filter(
            ({ from, to }) => from < end && (to === null || to > sitting.from),
          );
    if (people.every((person) => within(person).length === 0)) continue;
    const stayed = people.filter((person) => within(person).some((one) => !isEarly(one, sitting)));
    return stayed.length > 0 ? { sitting, people: stayed } : null;
  }
  return null;
}
