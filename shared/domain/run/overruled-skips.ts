// One person skips the live item, and another, who cannot see that, leaves it with Next, Back or End. The second shows that the
// item was discussed after all (R19 of run-state.ts).

import type { EventId } from '../ids.ts';
import type { PressSource } from './overruled-ends.ts';
import type { RunEvent } from './run-event.ts';
import { itemBegunBy } from './run-log.ts';
import { deriveRun } from './run-state.ts';

/**
 * Marks each skip that such a press follows, even one that was undone since. The skip stands if only that press was made
 * offline, or if more items were timed from the skip on than from that press.
 */
export function markOverruledSkips(
  events: readonly RunEvent[],
  sources: ReadonlyMap<EventId, PressSource>,
): readonly RunEvent[] {
  let log = events;
  for (const skip of events) {
    const source = sources.get(skip.id);
    if (skip.type !== 'skip-to' || !source) continue;
    const later = events.filter(({ at }) => at >= skip.at).sort((a, b) => a.at - b.at);
    const back = later.findIndex((press) =>
      press.type === 'undo'
        ? press.event === skip.id
        : (press.type === 'split' ? press.to : itemBegunBy(press)) === skip.from,
    );
    const isLeftUnseen = (back < 0 ? later : later.slice(0, back)).some(
      (press) =>
        (press.type === 'next' || press.type === 'back' || press.type === 'end') &&
        press.from === skip.from &&
        (source.wasOffline || !sources.get(press.id)?.wasOffline),
    );
    if (!isLeftUnseen) continue;
    const marked = log.map((press): RunEvent => (press === skip ? { ...skip, overruled: true } : press));
    if (finishedStays(marked) >= finishedStays(log)) log = marked;
  }
  return log;
}

function finishedStays(events: readonly RunEvent[]): number {
  return deriveRun(events).stays.filter(({ end }) => end !== null).length;
}
