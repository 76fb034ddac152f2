// The log of presses in order, and what its undos take back and its corrections date back (R1, R6 and R13 of run-state.ts). Knows no state of the run: which
// presses belong together is read from the presses themselves.

import type { EventId } from '../ids.ts';
import type { Instant } from '../time.ts';
import type { RunEvent } from './run-event.ts';

type Undo = Extract<RunEvent, { readonly type: 'undo' }>;
/** A press that does something, as opposed to taking one back. */
export type Act = Exclude<RunEvent, Undo>;

/** People who press the same within this time press it together. */
const AT_ONCE = 10_000;

/** The time to stamp on a new press: now, but never before a press that is already in the log (R1). */
export function pressTime(events: readonly RunEvent[], now: Instant): Instant {
  let time: number = now;
  for (const event of events) if (event.at >= time) time = event.at + 1;
  return time as Instant;
}

/** The presses in order, each once and at the time it counts from, without those that were taken back. */
export function standingActs(events: readonly RunEvent[]): readonly Act[] {
  const sorted = sortPresses(events);
  const taken = takenBack(sorted);
  return datedBack(sorted.filter((event): event is Act => event.type !== 'undo' && !taken.has(event.id)));
}

/** Turns never change places: each begins no earlier than the one before it, and no later than it was pressed. */
function datedBack(acts: readonly Act[]): readonly Act[] {
  const moments = new Map<EventId, Instant>();
  for (const act of acts) {
    if (act.type === 'backdate' && Number.isFinite(act.to)) moments.set(act.event, act.to);
  }
  if (moments.size === 0) return acts;
  let earliest = Number.NEGATIVE_INFINITY;
  const dated = acts.map((act) => {
    if (situationOf(act)?.[0] !== 'turn') return act;
    earliest = Math.max(earliest, Math.min(moments.get(act.id) ?? act.at, act.at));
    return { ...act, at: earliest as Instant };
  });
  // What is of one time stays in its order.
  return dated.sort((a, b) => a.at - b.at);
}

function sortPresses(events: readonly RunEvent[]): readonly RunEvent[] {
  const byId = new Map<EventId, RunEvent>();
  for (const event of events) {
    if (!Number.isFinite(event.at)) continue;
    const twin = byId.get(event.id);
    if (!twin || compare(event, twin) < 0) byId.set(event.id, event);
  }
  return [...byId.values()].sort(compare);
}

/** Text comparison closes the gap that two events with one id (a broken peer) would leave in the order. */
function compare(a: RunEvent, b: RunEvent): number {
  return a.at - b.at || order(a.id, b.id) || order(JSON.stringify(a), JSON.stringify(b));
}

function order(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function takenBack(sorted: readonly RunEvent[]): ReadonlySet<EventId> {
  const byId = new Map(sorted.map((event) => [event.id, event]));
  const rivals = groupRivals(sorted);
  const taken = new Set<EventId>();
  for (const undo of sorted.toReversed()) {
    if (undo.type !== 'undo' || taken.has(undo.id)) continue;
    const target = byId.get(undo.event);
    // A later undo is already settled: only earlier ones can be undone, so no two undo each other.
    if (!target || (target.type === 'undo' && compare(target, undo) >= 0)) continue;
    taken.add(target.id);
    for (const rival of rivals.get(target.id) ?? []) {
      if (rival.at >= target.at - AT_ONCE && compare(rival, undo) < 0) taken.add(rival.id);
    }
  }
  return taken;
}

/**
 * Presses of which one at most can have counted, because all were made in the same situation: without the one that did,
 * the next would count in its place. Neighbours in the log of their matter, with the same situation.
 */
function groupRivals(sorted: readonly RunEvent[]): ReadonlyMap<EventId, readonly RunEvent[]> {
  const groups = new Map<EventId, readonly RunEvent[]>();
  const last = new Map<string, { readonly situation: string; readonly members: RunEvent[] }>();
  for (const event of sorted) {
    const [matter, situation] = situationOf(event) ?? [];
    if (matter === undefined || situation === undefined) continue;
    let group = last.get(matter);
    if (group?.situation !== situation) {
      group = { situation, members: [] };
      last.set(matter, group);
    }
    group.members.push(event);
    groups.set(event.id, group.members);
  }
  return groups;
}

function situationOf(event: RunEvent): readonly [matter: string, situation: string] | null {
  switch (event.type) {
    case 'start':
    case 'end':
      return ['turn', event.type];
    case 'next':
    case 'back':
      return ['turn', `from ${event.from}`];
    case 'skip':
      return [`skip ${event.item}`, ''];
    case 'replan':
      return ['replan', `after ${event.after}`];
    default:
      return null;
  }
}
