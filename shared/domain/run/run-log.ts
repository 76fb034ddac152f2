// The log of presses in order, without what was taken back and with its corrections applied (R1, R6, R13, R15, R17 and R19
// of run-state.ts).

import { compare } from '../../base/sorted.ts';
import type { EventId, ItemId } from '../ids.ts';
import type { Instant } from '../time.ts';
import { withPausedSkips } from './paused-skips.ts';
import type { RunEvent } from './run-event.ts';

type Undo = Extract<RunEvent, { readonly type: 'undo' }>;
type Split = Extract<RunEvent, { readonly type: 'split' }>;
/** A press that does something, as opposed to taking one back. */
export type Act = Exclude<RunEvent, Undo>;

/** People who press the same within this time press it together. */
export const AT_ONCE = 10_000;

/** Two chairs who cannot see each other's presses mean the same turn when they press within this time. */
const SAME_TURN = 60_000;

/**
 * The time to stamp on a new press: now, but never before a press that is already in the log (R1). What was reset holds
 * nothing up: it may have been timed by a clock that was wrong.
 */
export function pressTime(events: readonly RunEvent[], now: Instant): Instant {
  const { cleared } = takenBack(sortPresses(events));
  let time: number = now;
  for (const event of events) {
    const isReset = cleared.has(event.id) || (event.type === 'undo' && event.reset);
    if (!isReset && event.at >= time) time = event.at + 1;
  }
  return time as Instant;
}

/** The presses in the order they were made, each once, without those that were taken back. */
export function standingActs(events: readonly RunEvent[]): readonly Act[] {
  const sorted = sortPresses(events);
  const { taken, cleared } = takenBack(sorted);
  const acts = sorted.filter((event): event is Act => event.type !== 'undo' && !taken.has(event.id));
  const spared = sparedByColleagues(acts, cleared);
  return acts.filter((act) => !cleared.has(act.id) || spared.has(act));
}

/** A start that was taken back or reset does not count. */
export function wasStarted(events: readonly RunEvent[]): boolean {
  return standingActs(events).some(({ type }) => type === 'start');
}

/** The standing presses at the times they count from. Of those that begin or end a turn, only the ones that count. */
export function timeline(events: readonly RunEvent[]): readonly Act[] {
  const { acts, turnOf } = withPausedSkips(storedTimeline(events));
  return corrected(acts, turnOf);
}

/** The timeline in which a skip that is stored as a pause is still that pause (paused-skips.ts). */
export function storedTimeline(events: readonly RunEvent[]): readonly Act[] {
  const counting: Act[] = [];
  /** From a press to the turn that it stands for: itself, or a colleague's press that came first. */
  const turnOf = new Map<EventId, EventId>();
  let live: ItemId | null = null;
  let last: Act | null = null;
  /** The items that a screen may have shown as live in this turn: a split may not have arrived, or be undone by now. */
  const aliases = new Set<ItemId | null | undefined>();
  const standing = new Set(standingActs(events));
  /** When each item was last left. A skip that names an earlier turn is about an earlier visit. */
  const leftAt = new Map<ItemId | null, Instant>();
  const pressedAt = new Map(events.map(({ id, at }) => [id, at]));
  for (const press of sortPresses(events)) {
    if (press.type === 'split') {
      const counts = standing.has(press);
      const isOfLive: boolean = counts ? insertTurn(counting, turnOf, press) : press.from === live;
      if (isOfLive) aliases.add(press.from).add(press.to);
      if (isOfLive && counts) live = press.to;
      continue;
    }
    if (press.type === 'undo' || !standing.has(press)) continue;
    if (press.type === 'skip-to') {
      const isStale = (pressedAt.get(press.turn) ?? press.at) < (leftAt.get(press.from) ?? 0);
      if (isStale || press.overruled || press.from !== live) continue;
    }
    const act: Act =
      live !== null && 'from' in press && aliases.has(press.from) ? { ...press, from: live } : press;
    const after = liveAfter(live, act);
    if (after !== live) {
      aliases.clear();
      leftAt.set(live, act.at);
      [live, last] = [after, act];
    }
    if (last === act || !isTurn(act)) counting.push(act);
    const isSame = last && situationOf(last)?.[1] === situationOf(act)?.[1] && act.at - last.at <= SAME_TURN;
    if (last && isSame && isTurn(act)) turnOf.set(act.id, last.id);
  }
  return corrected(counting, turnOf);
}

/** Puts a forgotten turn among the presses that count so far (R17). Returns whether it is the latest turn. */
function insertTurn(counting: Act[], turnOf: Map<EventId, EventId>, split: Split): boolean {
  const { id, at, by, from, to } = split;
  const since = Math.min(split.since, at) as Instant;
  const turns = corrected(counting, turnOf).filter(isTurn);
  const index = turns.findLastIndex((turn) => turn.at <= since);
  const following = turns[index + 1];
  if (from === to || itemBegunBy(turns[index]) !== from) return false;
  for (const [i, act] of counting.entries()) {
    if (!('from' in act) || act.from !== from) continue;
    const isInside = act.at >= since && act.at <= (following?.at ?? at);
    if (isInside && (act.type === 'pause' || act.type === 'resume')) counting[i] = { ...act, from: null };
  }
  if (following && itemBegunBy(following) === to && turns[index + 2]?.type !== 'skip-to') {
    counting.push({ type: 'backdate', id, at, by, event: following.id, to: since });
    return false;
  }
  const place = following ? counting.findIndex((act) => act.id === following.id) : counting.length;
  const ending = counting[place];
  if (ending && 'from' in ending) counting[place] = { ...ending, from: to };
  counting.splice(place, 0, { type: 'next', id, at, by, from, to });
  counting.push({ type: 'backdate', id, at, by, event: id, to: since });
  turnOf.set(id, id);
  return !following;
}

export function itemBegunBy(turn: Act | undefined): ItemId | null {
  if (turn?.type === 'start') return turn.item;
  return turn?.type === 'next' || turn?.type === 'back' || turn?.type === 'skip-to' ? turn.to : null;
}

/** What is live after a press (R2 to R4, R9, R19). */
function liveAfter(live: ItemId | null, act: Act): ItemId | null {
  if (act.type === 'start') return live ?? act.item;
  if (act.type === 'end') return !act.overruled && (act.from ?? live) === live ? null : live;
  if (act.type === 'skip-to') return !act.overruled && act.from === live ? act.to : live;
  const isMove = act.type === 'next' || act.type === 'back' || act.type === 'split';
  return isMove && act.from === live ? act.to : live;
}

function isTurn(act: Act): boolean {
  return situationOf(act)?.[0] === 'turn';
}

/** Turns never change places: nothing counts from before the turn that it followed. */
function corrected(acts: readonly Act[], turnOf: ReadonlyMap<EventId, EventId>): readonly Act[] {
  const moments = new Map<EventId, number>();
  for (const act of acts) {
    if (act.type !== 'backdate' || !Number.isFinite(act.to)) continue;
    const turn = turnOf.get(act.event);
    if (turn) moments.set(turn, Math.min(act.to, act.at));
  }
  if (moments.size === 0) return acts;
  // Of several skips in a row, only the last can be corrected. The others move out of its way.
  let latest = Number.POSITIVE_INFINITY;
  for (const { id, at, type } of acts.filter(isTurn).toReversed()) {
    latest = type === 'skip-to' ? Math.min(latest, moments.get(id) ?? at) : Number.POSITIVE_INFINITY;
    if (type === 'skip-to') moments.set(id, latest);
  }
  let earliest = Number.NEGATIVE_INFINITY;
  const dated = acts.map((act) => {
    const at = Math.max(earliest, moments.get(act.id) ?? act.at) as Instant;
    if (isTurn(act)) earliest = at;
    return { ...act, at };
  });
  // What is of one time stays in its order.
  return dated.sort((a, b) => a.at - b.at);
}

/** The cleared presses, from one start to the next, that somebody who had not seen the reset went on from (R15). */
function sparedByColleagues(acts: readonly Act[], cleared: ReadonlySet<EventId>): ReadonlySet<Act> {
  const spared: Act[][] = [];
  let run: Act[] = [];
  let live: ItemId | null = null;
  for (const act of acts) {
    if (act.type === 'start') [run, live] = [[], null];
    const after = liveAfter(live, act);
    if (cleared.has(act.id)) {
      run.push(act);
      live = after;
    } else if (live !== null && after !== live) spared.push(run);
  }
  return new Set(spared.flat());
}

function sortPresses(events: readonly RunEvent[]): readonly RunEvent[] {
  const byId = new Map<EventId, RunEvent>();
  for (const event of events) {
    if (!Number.isFinite(event.at)) continue;
    const twin = byId.get(event.id);
    if (!twin || compareEvents(event, twin) < 0) byId.set(event.id, event);
  }
  return [...byId.values()].sort(compareEvents);
}

/** Text comparison closes the gap that two events with one id (a broken peer) would leave in the order. */
function compareEvents(a: RunEvent, b: RunEvent): number {
  return a.at - b.at || compare(a.id, b.id) || compare(JSON.stringify(a), JSON.stringify(b));
}

/** `cleared` by a reset, `taken` by any other undo. */
function takenBack(sorted: readonly RunEvent[]): Record<'taken' | 'cleared', ReadonlySet<EventId>> {
  const byId = new Map(sorted.map((event) => [event.id, event]));
  const rivals = groupRivals(sorted);
  const [taken, cleared] = [new Set<EventId>(), new Set<EventId>()];
  for (const undo of sorted.toReversed()) {
    if (undo.type !== 'undo' || taken.has(undo.id)) continue;
    const target = byId.get(undo.event);
    // A later undo is already settled: only earlier ones can be undone, so no two undo each other.
    if (!target || (target.type === 'undo' && compareEvents(target, undo) >= 0)) continue;
    (undo.reset ? cleared : taken).add(target.id);
    if (undo.reset) continue;
    for (const rival of rivals.get(target.id) ?? []) {
      if (rival.at >= target.at - AT_ONCE && compareEvents(rival, undo) < 0) taken.add(rival.id);
    }
  }
  return { taken, cleared };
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
    if (matter === undefined || situation === undefined || 'overruled' in event) continue;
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
    case 'skip-to':
      return ['turn', `from ${event.from}`];
    case 'skip':
      return [`skip ${event.item}`, ''];
    case 'shift':
      return [`shift ${event.day}`, String(event.minutes)];
    case 'replan':
      return ['replan', `after ${event.after}`];
    default:
      return null;
  }
}
