// Putting times right afterwards: correcting one press, or resetting a day's timer. Knows no clock.

import { momentsShowing } from '../calendar/day-clock.ts';
import { addDays, wallTime } from '../calendar/zones.ts';
import type { EventId, ItemId } from '../ids.ts';
import type { Day, Meeting } from '../meeting.ts';
import { type Instant, MINUTE, type TimeOfDay, type TimeZone } from '../time.ts';
import { minuteOf, sittingsByDay } from './held-times.ts';
import { waitStartId } from './paused-skips.ts';
import { standingActs } from './run-log.ts';
import { deriveRun, type Stay, type Wait } from './run-state.ts';
import { sittingFrom } from './sittings.ts';

/** Where a time of day that somebody types may lie. */
export interface TimeRange {
  readonly from: Instant;
  readonly until: Instant;
  /** Of several dates in the range, the one nearest to this is meant. */
  readonly near: Instant;
  /** The time as it stands. */
  readonly at: Instant;
}

/** A press that began or ended a turn, and where it can be moved to (R13). */
export interface Correctable extends TimeRange {
  readonly press: EventId;
  readonly item: ItemId;
  readonly isEnd: boolean;
}

type Timed = Pick<Meeting, 'days' | 'run'>;

/** Beyond this from a press, a time of day would be that of another date. */
const HALF_DAY = 12 * 60 * MINUTE;

/** The starts of a day's items and the ends that no start follows at once, in their order. */
export function turnsOf(
  day: Day,
  { days, run: events }: Timed,
  zone: TimeZone,
  now: Instant,
): readonly Correctable[] {
  const run = deriveRun(events);
  const own = new Set(
    sittingsByDay(days, run, zone).flatMap((each) => (each.day.id === day.id ? each.stays : [])),
  );
  const presses = new Map(events.map((press) => [press.id, press]));
  /** The id under which the press that began a stay's wait is corrected. */
  const waitPress = ({ begunBy }: Stay, press: EventId): EventId =>
    presses.get(begunBy)?.type === 'pause' ? waitStartId(press) : press;
  return run.stays.flatMap((stay, index): readonly Correctable[] => {
    if (!own.has(stay)) return [];
    const { item, start, end, endedBy, wait } = stay;
    const [before, after] = [run.stays[index - 1], run.stays[index + 1]];
    const pressed = (press: EventId) => presses.get(press)?.at ?? start;
    const until = (press: EventId, next: Instant) => Math.min(next, pressed(press) + HALF_DAY) as Instant;
    const begun = ({ item, start: at, begunBy }: Wait, since: number, next: Instant): Correctable => {
      const earliest = Math.max(since, pressed(begunBy) - HALF_DAY) as Instant;
      const range =
        before?.endedBy === begunBy
          ? { from: before.start, near: before.start }
          : { from: earliest, near: pressed(begunBy) };
      return { press: begunBy, item, isEnd: false, at, ...range, until: until(begunBy, next) };
    };
    const turns = [begun(stay, wait?.start ?? before?.end ?? 0, end ?? now)];
    // Any other wait begins with the end of the item before it, which is listed.
    if (wait && wait.begunBy !== before?.endedBy)
      turns.unshift({ ...begun(wait, before?.end ?? 0, start), press: waitPress(stay, wait.begunBy) });
    if (end === null || endedBy === null || after?.begunBy === endedBy) return turns;
    const isWaiting = after?.wait?.begunBy === endedBy;
    const press = isWaiting ? waitPress(after, endedBy) : endedBy;
    const next = after ? (isWaiting ? after.start : sittingFrom(after)) : now;
    return [
      ...turns,
      { press, item, isEnd: true, at: end, from: start, near: start, until: until(endedBy, next) },
    ];
  });
}

/** The moment that a typed time of day stands for; `null` where clocks never show it in the range. */
export function typedMoment(
  time: TimeOfDay,
  { from, until, near, at }: TimeRange,
  zone: TimeZone,
): Instant | null {
  const isInRange = (moment: Instant) => moment >= minuteOf(from) && moment <= until;
  if (time === wallTime(at, zone).minutes && isInRange(at)) return at;
  const { date } = wallTime(near, zone);
  const moments = [-1, 0, 1]
    .flatMap((days) => momentsShowing(addDays(date, days), time, zone))
    .filter(isInRange);
  const [first, second] = moments.sort((a, b) => Math.abs(a - near) - Math.abs(b - near));
  if (first === undefined) return null;
  // When clocks go back, a time comes twice within hours.
  const isTwice = second !== undefined && Math.abs(second - first) < HALF_DAY;
  return isTwice && Math.abs(second - at) < Math.abs(first - at) ? second : first;
}

/** The presses that a reset clears: those of the day that was timed last. The roles and other days' plans stay. */
export function pressesToReset({ days, run: events }: Timed, zone: TimeZone): readonly EventId[] {
  const run = deriveRun(events);
  const sittings = sittingsByDay(days, run, zone);
  const kept = sittings.findLast(({ day }) => day !== sittings.at(-1)?.day)?.stays.at(-1);
  const acts = standingActs(events);
  const boundary = acts.findIndex(({ id }) => id === kept?.endedBy);
  const since = acts
    .slice(acts[boundary]?.type === 'end' ? boundary + 1 : Math.max(0, boundary))
    .filter((act) => act.type !== 'plan' || act.plan.day === sittings.at(-1)?.day.id)
    .filter((act) => act.type !== 'split' || act.since >= (kept?.end ?? 0));
  const ids = new Set(since.map(({ id }) => id));
  return since
    .filter((act) => act.type !== 'hand-over' && (act.type !== 'backdate' || ids.has(act.event)))
    .map(({ id }) => id);
}
