// An action item that was carried over is the same one in several meetings. It counts where it stands now: in the latest that
// has it. The meetings before only say where it went.

import type { ActionId } from '../ids.ts';
import type { ActionLine, MeetingRegister } from './register-lines.ts';

export interface ActionPlace {
  readonly of: MeetingRegister;
  readonly line: ActionLine;
}

/** Where an action item of a meeting goes on, by all `registers`; `null` where it counts in that meeting itself. */
export function laterPlaces(
  registers: readonly MeetingRegister[],
): (place: ActionPlace) => ActionPlace | null {
  const latest = new Map<ActionId, ActionPlace>();
  for (const of of registers) {
    for (const line of of.actions) {
      const known = latest.get(line.id);
      const place = { of, line };
      if (line.carriedFrom !== null && (!known || isLater(place, known))) latest.set(line.id, place);
    }
  }
  return (place) => {
    const found = latest.get(place.line.id);
    return found && isLater(found, place) ? found : null;
  };
}

/** The next meeting may be on the same day: it is the one that took over. */
function isLater(a: ActionPlace, b: ActionPlace): boolean {
  const [first, second] = [a.of.firstDay ?? '', b.of.firstDay ?? ''];
  return first === second ? a.line.carriedFrom !== null && b.line.carriedFrom === null : first > second;
}
