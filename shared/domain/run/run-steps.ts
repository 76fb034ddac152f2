// The timer's log as the steps that people took, and the presses that take any one of them back.

import type { EventId, NewId } from '../ids.ts';
import type { User } from '../people/known-people.ts';
import type { Instant } from '../time.ts';
import type { RunEvent } from './run-event.ts';
import type { Act } from './run-log.ts';
import { AT_ONCE, pressTime, standingActs } from './run-log.ts';
import { deriveRun } from './run-state.ts';
import { isGoneOnFrom, orphanedBy } from './went-on.ts';

/** The presses of one command: a reset, for example, is one undo for each press that it clears. */
export interface RunStep {
  /** The id of its first press. */
  readonly id: EventId;
  readonly at: Instant;
  readonly by: string;
  /** `null` in a log that was imported, or whose presses have no source. */
  readonly user: string | null;
  readonly presses: readonly RunEvent[];
}

export function isStepOf(step: RunStep, { user, name }: User): boolean {
  return step.user === null ? step.by === name : step.user === user;
}

export function isReset({ presses }: RunStep): boolean {
  return presses.some((press) => press.type === 'undo' && press.reset);
}

/** The presses that were neither taken back nor reset, undos included. */
export function standingIds(events: readonly RunEvent[]): ReadonlySet<EventId> {
  const standing = new Set(standingActs(events).map(({ id }) => id));
  const undone = new Set<EventId>();
  for (const event of events.toSorted((a, b) => b.at - a.at)) {
    if (event.type !== 'undo' || undone.has(event.id)) continue;
    standing.add(event.id);
    undone.add(event.event);
  }
  return standing;
}

export function standingSteps(steps: readonly RunStep[]): readonly RunStep[] {
  const standing = standingIds(steps.flatMap(({ presses }) => presses));
  return steps.filter(({ presses }) => presses.some(({ id }) => standing.has(id)));
}

/** Whether the run would read differently without this step. */
export function hasEffect(events: readonly RunEvent[], { presses }: RunStep): boolean {
  const read = (log: readonly RunEvent[]): string =>
    JSON.stringify(deriveRun(log), (_, value) =>
      value instanceof Map || value instanceof Set ? [...value] : value,
    );
  return read(events) !== read(events.filter(({ id }) => !presses.some((press) => press.id === id)));
}

/**
 * The presses to append so that the run reads as if `step` had never been taken. Where the meeting went on from a wrong item,
 * that item's time goes to the one before it. `null` if the step is taken back already, or later steps depend on it.
 */
export function reversalOf(
  events: readonly RunEvent[],
  step: RunStep,
  { now, by, newId }: { readonly now: Instant; readonly by: string; readonly newId: NewId },
): readonly RunEvent[] | null {
  const standing = standingIds(events);
  const own = step.presses.map(({ id }) => id).filter((id) => standing.has(id));
  if (own.length === 0) return null;
  const time = Math.max(pressTime(events, now), ...step.presses.map(({ at }) => at + 1));
  const stamp = (at = time) => ({ id: newId() as EventId, at: at as Instant, by });
  const undo = (event: EventId): RunEvent => ({ ...stamp(), type: 'undo', event });
  const acts = standingActs(events);
  const { stays, startEvent } = deriveRun(events);
  const stay = stays.find(({ begunBy }) => own.includes(begunBy));
  // A repaired Next begins a stay in the past, whose earlier pauses are none of its doing.
  const isPauseInStay = ({ type, at }: Act): boolean =>
    (type === 'pause' || type === 'resume') && stay !== undefined && at >= step.at && at <= (stay.end ?? at);
  const withCorrections = (ids: readonly EventId[]): readonly EventId[] => [
    ...new Set([
      ...ids,
      ...acts.flatMap((act) => (act.type === 'backdate' && ids.includes(act.event) ? act.id : [])),
    ]),
  ];
  const undos = withCorrections([...own, ...acts.filter(isPauseInStay).map(({ id }) => id)]).map(undo);
  const [first] = orphanedBy(events, undos);
  const orphan = acts.find(({ id }) => id === first);
  if (!orphan) return undos;
  if (orphan.type === 'replan') return null;

  // The first later turn left an item that was never live now. It is dropped, or made again from the right item.
  const presses = [...undos, ...withCorrections([orphan.id]).map(undo)];
  const earlier = [...events, ...presses].filter(({ type, at }) => type === 'undo' || at < orphan.at);
  const from = deriveRun(earlier).item;
  // A wait has no stay from which its turn could be made again.
  if (stays.some(({ wait }) => wait?.begunBy === orphan.id)) return null;
  const to =
    orphan.type === 'skip-to'
      ? orphan.to
      : (stays.find(({ begunBy }) => begunBy === orphan.id)?.item ?? null);
  const isRestart = isReset(step) && orphan.type === 'start' && orphan.id === startEvent;
  if (from !== to && !isRestart) {
    if (from === null || stay?.endedBy !== orphan.id || stay.end === null) return null;
    const plan = orphan.type === 'next' && orphan.plan && { plan: orphan.plan };
    // An end must follow the undo of the one that it replaces, or that undo would take it along (R6).
    const turn: RunEvent =
      to === null
        ? { ...stamp(Math.max(time, orphan.at + AT_ONCE) + 1), type: 'end', from }
        : { ...stamp(orphan.at + 1), type: orphan.type === 'back' ? 'back' : 'next', from, to, ...plan };
    presses.push(turn, {
      ...stamp(Math.max(time, turn.at) + 1),
      type: 'backdate',
      event: turn.id,
      to: stay.end,
    });
  }
  return isGoneOnFrom(events, presses) ? null : presses;
}
