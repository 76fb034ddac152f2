// Skip for now on the running item. No press says that, so it is made of presses that every release reads: the move into the
// item is undone, the item is skipped, and the move is made again to the following one. The wait is a pause, and counts for no item.
//
// The new move is dated right after the old one, and the ids are derived from that one's. So two people who skip the same item,
// at once or apart, make the same presses, and what a colleague has done from the following item since still counts.

import type { EventId, ItemId } from '../ids.ts';
import { derivedIds } from '../series/next-id.ts';
import type { Instant } from '../time.ts';
import type { RunEvent } from './run-event.ts';
import { pressTime, standingActs } from './run-log.ts';
import { deriveRun } from './run-state.ts';

export interface LiveSkip {
  /** What comes next. After the day's last item, the one before it is live again. */
  readonly to: ItemId | null;
  readonly now: Instant;
  readonly by: string;
  /** For the one press that each person makes for themselves: of two, the earlier ends the wait. */
  readonly id: EventId;
  /** The timer was left running for hours: the sitting ended when the item began, and `to` starts a new one. */
  readonly isAfterGap?: boolean;
}

/** The presses to append as one step. `null` if the live item has had time before, or nothing could take its place. */
export function liveSkipPresses(events: readonly RunEvent[], skip: LiveSkip): readonly RunEvent[] | null {
  const { item, startEvent, startedAt } = deriveRun(events);
  const entry = events.find(({ id }) => id === startEvent);
  if (item === null || startedAt === null || !isMove(entry)) return null;
  const before = entry.type === 'start' ? null : entry.from;
  const live = skip.to ?? before;
  if (live === null) return null;

  const attempt = events.filter((press) => press.type === 'undo' && press.event === entry.id).length;
  const stamp = (role: string, at: number) => ({
    id: derivedIds(`skip/${entry.id}/${attempt}/${role}`)() as EventId,
    at: at as Instant,
    by: skip.by,
  });
  const time = pressTime(events, skip.now);
  const presses: RunEvent[] = [
    { ...stamp('skip', time), type: 'skip', item },
    // As early as possible, because an undo takes along the same move if a colleague made it again before then (R6).
    { ...stamp('undo', pressTime(events, entry.at)), type: 'undo', event: entry.id },
  ];
  // Its pauses would count again if another skip came back to it.
  for (const act of standingActs(events))
    if ((act.type === 'pause' || act.type === 'resume') && act.from === item && act.at >= startedAt)
      presses.push({ ...stamp(`undo/${act.id}`, time), type: 'undo', event: act.id });
  if (skip.isAfterGap && live !== before) {
    const end = stamp('end', time + 1);
    if (before !== null)
      presses.push(
        { ...end, type: 'end', from: before },
        { ...stamp('ended', time + 2), type: 'backdate', event: end.id, to: startedAt },
      );
    presses.push({ ...stamp('start', time + 3), type: 'start', item: live });
  } else {
    // An earlier skip that was undone has used the first moments after the move.
    let at: number = entry.at;
    while (events.some((press) => press.at === at + 1)) at += 1;
    const move = stamp('move', at + 2);
    if (live !== before)
      presses.push(
        // This press moves nothing. It parts the two moves in the log, or undoing the new one would take the old one along (R6).
        { ...stamp('between', at + 1), type: 'next', from: item, to: item },
        entry.type === 'start' ? { ...entry, ...move, item: live } : { ...entry, ...move, to: live },
      );
    const isCorrected = startedAt !== entry.at;
    if (live !== before && isCorrected)
      presses.push({ ...stamp('moved', time), type: 'backdate', event: move.id, to: startedAt });
    const since = isCorrected ? startedAt + 3 : at + 3;
    presses.push(
      { ...stamp('wait', since), type: 'pause', from: live },
      { ...stamp('', Math.max(time, since) + 1), id: skip.id, type: 'resume', from: live },
    );
  }
  const after = deriveRun([...events, ...presses]);
  return after.item === live && after.skipped.has(item) ? presses : null;
}

/** A repaired Next is none: it has moved lines into the item. */
function isMove(
  press: RunEvent | undefined,
): press is Extract<RunEvent, { type: 'start' | 'next' | 'back' }> {
  return press?.type === 'start' || press?.type === 'next' || press?.type === 'back';
}
