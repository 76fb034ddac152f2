// Whether a press can still be taken back: not once others went on from where it had brought the run.

import type { EventId } from '../ids.ts';
import type { RunEvent } from './run-event.ts';
import { standingActs } from './run-log.ts';
import { deriveRun } from './run-state.ts';

/** Whether a press stands that would count no more with these undos in the log. */
export function isGoneOnFrom(events: readonly RunEvent[], undos: readonly RunEvent[]): boolean {
  const log = [...events, ...undos];
  const stands = new Set(standingActs(log).map(({ id }) => id));
  const counts = counting(log);
  return [...counting(events)].some((id) => stands.has(id) && !counts.has(id));
}

/** The presses that others build on: those that moved the run, and the last new plan. */
function counting(events: readonly RunEvent[]): ReadonlySet<EventId> {
  const { stays, lastReplan } = deriveRun(events);
  const all = [...stays.flatMap(({ begunBy, endedBy }) => [begunBy, endedBy]), lastReplan];
  return new Set(all.filter((id) => id !== null));
}
