// Who stays with the meeting. The *selected* item is the one that typing goes to, and the *running* item the one that is timed.
// The rule: whoever has not chosen a place follows the running item, a reader at once and a writer as soon as they rest.
// It is asked again whenever a fact may have changed, so nobody stays behind because of what they did at the moment of Next.

/** Where the selected item is. `behind`: the meeting left it. `chosen`: the user went there since the meeting last moved. */
export type Place = 'running' | 'behind' | 'chosen' | 'chosen-earlier';

export interface FollowFacts {
  readonly place: Place;
  /** The user has scrolled what is being written out of sight. */
  readonly isScrolledAway: boolean;
  /** Text is selected or being composed, or the focus is in a menu, a dialog, or a field of the page that is no shared text. */
  readonly isBusy: boolean;
  /** The line with the caret, for somebody who has typed in the selected item. `null` for a reader. */
  readonly line: 'empty' | 'finished' | 'unfinished' | null;
  /** Milliseconds since the last key or click in the text. */
  readonly pause: number;
  /** The running item has fewer readers than the selected one, this user can write in it, and their line is over. */
  readonly mustCarry: boolean;
  /** The user has written in the selected item, and people who cannot read that can read the running one. */
  readonly mightDisclose: boolean;
}

/**
 * - `go`: select the running item, and scroll to it.
 * - `select`: select it, and leave the page where the user has scrolled it.
 * - `carry`: go there and take the caret along, even in the middle of a key.
 * - `read-on`: keep what is being written in the running item in sight.
 * - `wait`: stay for now, and say by the caret where the meeting is.
 * - `stay`: stay until the user asks.
 */
export type FollowStep = 'go' | 'select' | 'carry' | 'read-on' | 'wait' | 'stay';

/** The pause, in milliseconds, after which a writer rests. Many lines of notes end without a full stop. */
export const REST_AFTER = { empty: 3_000, finished: 20_000, unfinished: 60_000 } as const;

export function followStep(facts: FollowFacts): FollowStep {
  const { place, isScrolledAway, line } = facts;
  const isResting = !facts.isBusy && (line === null || facts.pause >= REST_AFTER[line]);
  if (place === 'running') return isResting && !isScrolledAway ? 'read-on' : 'stay';
  if (place === 'chosen') return 'stay';
  // Notes on a confidential item must not land in a public one, even in one that was chosen before the meeting went there.
  if (facts.mustCarry) return 'carry';
  if (place === 'chosen-earlier') return 'stay';
  // A writer who lags behind would take the rest of the confidential minutes into public ones.
  if (facts.mightDisclose || !isResting) return 'wait';
  return isScrolledAway ? 'select' : 'go';
}

interface Position<Item> {
  readonly running: Item | null;
  readonly selected: Item | null;
}

/** The place after the timer or the selection has moved. What was chosen while nothing ran holds nobody back. */
export function nextPlace<Item>(place: Place, before: Position<Item>, now: Position<Item>): Place {
  if (now.running === now.selected) return 'running';
  if (now.running === null || before.running === null) return 'behind';
  if (now.selected !== before.selected) return 'chosen';
  if (now.running === before.running) return place;
  return place === 'running' || place === 'behind' ? 'behind' : 'chosen-earlier';
}

export interface Secrets<Item> {
  readonly confidential: ReadonlySet<Item>;
  /** For each closed item or slot, the item that its session belongs to. */
  readonly closed: ReadonlyMap<Item, { readonly item: Item }>;
}

/** Whether the readers of `to` are fewer than those of `from`, may include others, or are the same. */
export function compareReaders<Item>(
  from: Item,
  to: Item,
  { confidential, closed }: Secrets<Item>,
): 'fewer' | 'others' | 'same' {
  const secrecy = (item: Item): number => (closed.has(item) ? 2 : Number(confidential.has(item)));
  if (secrecy(to) > secrecy(from)) return 'fewer';
  return secrecy(to) < secrecy(from) || closed.get(from)?.item !== closed.get(to)?.item ? 'others' : 'same';
}
