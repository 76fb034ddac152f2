// One person ends the meeting, and another, who cannot see that, moves on. Decides which of them was in the real meeting
// (R18 of run-state.ts).

import type { EventId, ItemId } from '../ids.ts';
import { type Instant, MINUTE } from '../time.ts';
import type { RunEvent } from './run-event.ts';
import { type Act, standingActs } from './run-log.ts';
import { deriveRun } from './run-state.ts';
import { LONG_GAP, sittingFrom } from './sittings.ts';

export interface PressSource {
  readonly user: string;
  readonly wasOffline: boolean;
}

/** Imported presses and the oldest stored ones have no source. They overrule nothing, so that their minutes stay as they were. */
type Sources = ReadonlyMap<EventId, PressSource>;

/** An item may well go on for this long after a mistaken End. */
const SOON = 60 * MINUTE;
/** Items that took less than this together were only clicked through. */
const HELD = 5 * MINUTE;

/** Somebody who was connected recorded an arrival or a vote while their timer showed `item`. */
export interface Activity {
  readonly at: Instant;
  readonly item: ItemId;
}

/**
 * An End that was pressed offline does not count if somebody connected was still in that item between a minute and an hour
 * later: they used the timer, or recorded an arrival or a vote. An End that was undone is marked too, so that its undo does
 * not take theirs along (R6).
 */
export function markOfflineEnds(
  events: readonly RunEvent[],
  sources: Sources,
  activities: readonly Activity[],
): readonly RunEvent[] {
  let log = events;
  for (const end of events) {
    if (end.type !== 'end' || !sources.get(end.id)?.wasOffline) continue;
    const marked = log.map((press): RunEvent => (press === end ? { ...end, overruled: true } : press));
    const later = standingActs(marked).filter(({ at }) => at > end.at);
    const restart = later.find(({ type }) => type === 'start');
    const presses = later.filter(
      (act) => sources.get(act.id)?.wasOffline === false && itemTimedBy(act) === end.from,
    );
    // A later start counts only if another End comes before it.
    const until = restart
      ? (later.findLast(({ type, at }) => type === 'end' && at < restart.at)?.at ?? end.at)
      : Number.POSITIVE_INFINITY;
    const signs = [...presses, ...activities.filter(({ item }) => item === end.from)];
    if (signs.some(({ at }) => at > end.at + MINUTE && at <= Math.min(until, end.at + SOON))) log = marked;
  }
  return log;
}

/** Moves are left to `markOverruledEnds`, which also weighs how long the next items took. */
function itemTimedBy(act: Act): ItemId | null {
  if (act.type === 'extend') return act.item;
  if (act.type === 'skip-to') return act.from;
  return act.type === 'end' || act.type === 'pause' || act.type === 'resume' ? (act.from ?? null) : null;
}

/** Marks each End that the meeting went on from to another item. */
export function markOverruledEnds(events: readonly RunEvent[], sources: Sources): readonly RunEvent[] {
  if (sources.size === 0 || !events.some(({ type }) => type === 'end')) return events;
  const acts = standingActs(events);
  let log = events;
  let ends: Act[] = [];
  for (const act of acts) {
    if (act.type === 'start') ends = [];
    if (act.type === 'end' && !act.overruled) ends.push(act);
    const [end] = ends;
    if (!end || !sources.has(act.id)) continue;
    const isMove =
      act.type === 'skip-to'
        ? !sources.get(act.id)?.wasOffline
        : act.type === 'next' || act.type === 'back' || (act.type === 'split' && act.since > end.at);
    if (!isMove) continue;
    const counted = deriveRun(log).stays.flatMap(
      ({ endedBy }) => ends.find(({ id }) => id === endedBy) ?? [],
    );
    const marked = log.map(
      (press): RunEvent =>
        press.type === 'end' && ends.includes(press) ? { ...press, overruled: true } : press,
    );
    const restart = acts.find(({ type, at }) => type === 'start' && at > act.at);
    const verdict = counted[0] ? wentOn(marked, { end: counted[0], move: act, restart }, sources) : false;
    if (verdict) log = marked;
    if (verdict !== null) ends = [];
  }
  return log;
}

/** In `log`, `end` does not count. `null` if `move` does not count even so. */
function wentOn(
  log: readonly RunEvent[],
  { end, move, restart }: { readonly end: Act; readonly move: Act; readonly restart: Act | undefined },
  sources: Sources,
): boolean | null {
  const { stays } = deriveRun(
    log.filter(({ type, at }) => !restart || at < restart.at || type === 'undo' || type === 'backdate'),
  );
  const index = stays.findIndex(({ begunBy, wait }) => begunBy === move.id || wait?.begunBy === move.id);
  const [first, last] = [stays[index], stays.at(-1)];
  const left = (move.type === 'skip-to' && first?.wait) || stays[index - 1];
  if (!left || !first || !last) return null;
  const gap = (move.type === 'skip-to' ? first.start : sittingFrom(first)) - end.at;
  const swallowsStart = restart && last.end === null && restart.at - last.start > SOON;
  if (gap > LONG_GAP || swallowsStart) return false;

  const held = stays
    .slice(index)
    .map((stay) => (stay.end ?? stay.start) - stay.start)
    .reduce((sum, length) => (length > LONG_GAP ? sum : sum + length), 0);
  const [ender, mover, timekeeper] = [end.id, move.id, left.begunBy].map((id) => sources.get(id));
  const keptTime = mover?.user === timekeeper?.user;
  const isEnderOffline = ender?.wasOffline === true;
  const isMoverLikelier = isEnderOffline === mover?.wasOffline ? keptTime : isEnderOffline;
  return isMoverLikelier
    ? gap <= SOON || held >= HELD || (keptTime && isEnderOffline && !mover?.wasOffline)
    : held >= HELD && (gap <= SOON || held >= gap);
}
