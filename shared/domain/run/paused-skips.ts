// Logs of 0.9.0 have no `skip-to`. They store Skip for now as a move into the following item, dated like the move into the
// skipped one, and a pause for the wait. This reads such a pause as a `skip-to` from the following item to itself.

import type { EventId, ItemId } from '../ids.ts';
import type { RunEvent } from './run-event.ts';

type Act = Exclude<RunEvent, { readonly type: 'undo' }>;

/** The pause begins within this many milliseconds of the move, which no person can do. */
const AT_ONCE = 100;

/**
 * The id under which the move before such a pause is corrected. A correction under its own id is one that 0.9.0 stored, and
 * parts the move from the pause.
 */
export function waitStartId(move: EventId): EventId {
  return `${move}-wait` as EventId;
}

/** `acts` is a timeline. `turnOf` leads from the ids that corrections name to the presses that they move. */
export function withPausedSkips(acts: readonly Act[]): {
  readonly acts: readonly Act[];
  readonly turnOf: ReadonlyMap<EventId, EventId>;
} {
  const result: Act[] = [];
  const turnOf = new Map<EventId, EventId>();
  let move: { readonly id: EventId; readonly at: number; readonly item: ItemId } | null = null;
  let pause: Act | null = null;
  for (const act of acts) {
    const isOfLive = move !== null && ('from' in act ? (act.from ?? move.item) : move.item) === move.item;
    const isTurn = ['start', 'next', 'back', 'skip-to', 'end'].includes(act.type);
    if (move && pause && (isTurn || (act.type === 'resume' && isOfLive))) {
      const { id: turn, at, item } = move;
      if (pause.at > at && pause.at <= at + AT_ONCE && (!isTurn || pause.at < act.at)) {
        result.push({ type: 'skip-to', id: pause.id, at: act.at, by: pause.by, from: item, to: item, turn });
        turnOf.set(pause.id, pause.id).set(waitStartId(turn), turn);
      }
      pause = null;
    }
    if (act.type === 'pause' && isOfLive) pause ??= act;
    if (act.type === 'start') move = act;
    else if (act.type === 'next' || act.type === 'back') move = { ...act, item: act.to };
    else if (isTurn) move = null;
    result.push(act);
  }
  // The pause would otherwise stay where it was when the wait is corrected.
  return { acts: result.filter(({ id, type }) => type !== 'pause' || !turnOf.has(id)), turnOf };
}
