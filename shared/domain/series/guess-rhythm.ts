// Finds the rule that past meetings followed, although some were skipped or moved. Pure.

import { addDays, daysBetween } from '../calendar/zones.ts';
import type { CalendarDate } from '../time.ts';
import {
  advance,
  EVERY_DAY,
  MAX_WEEKS,
  monthdayRules,
  monthlyRules,
  type Recurrence,
  weekdayOf,
  weeklyOn,
} from './recurrence.ts';

/** Teams change their rhythm, so only the latest dates count: the longer stretch if it has one, else the shorter. */
const STRETCHES = [12, 5];
/** Two dates fit some rule by chance. */
const LEAST_HITS = 3;
/** A meeting off the rule speaks against it more than a skipped one does. */
const MOVE_COST = 2.5;
/** A meeting further ahead of a regular date is an extra one. */
export const MOST_DAYS_EARLY = 10;

interface Fit {
  /** The rule is anchored on the last regular date on which a meeting was held. */
  readonly rule: Recurrence;
  readonly cost: number;
}

/** The rule, anchored at its first date after these meetings and from `today` on; `null` if the dates show none. */
export function guessRhythm(held: readonly CalendarDate[], today: CalendarDate): Recurrence | null {
  const all = [...new Set(held)].sort();
  for (const length of STRETCHES) {
    const dates = all.slice(-length);
    const [best] = candidates(dates)
      .flatMap((rule) => rate(rule, dates) ?? [])
      .sort((a, b) => a.cost - b.cost);
    if (best) return advance(best.rule, ...dates, addDays(today, -1));
  }
  return null;
}

/** Rules that several of the dates share, each anchored at the first of them. Where two fit alike, the earlier is likelier. */
function candidates(dates: readonly CalendarDate[]): readonly Recurrence[] {
  const [first] = dates;
  if (!first || daysBetween(first, dates.at(-1) ?? first) < 7) return [];
  const shared = (rules: readonly Recurrence[], keyOf: (rule: Recurrence) => string): Recurrence[] =>
    [...Map.groupBy(rules, keyOf).values()]
      .flatMap((same) => (same.length * 2 >= dates.length ? same.slice(0, 1) : []))
      .sort((a, b) => b.n - a.n);
  const weeks = new Set(dates.map((date, at) => daysBetween(dates[at - 1] ?? date, date) / 7));
  const weekly = [...weeks]
    .filter((n) => Number.isInteger(n) && n >= 1 && n <= MAX_WEEKS)
    .flatMap((n) => dates.map((anchor): Recurrence => ({ anchor, kind: 'weekly', n })));
  const byWeekday = Map.groupBy(dates, weekdayOf);
  const days = EVERY_DAY.filter((day) => (byWeekday.get(day)?.length ?? 0) > 1);
  return [
    ...shared(dates.flatMap(monthlyRules), ({ anchor, n }) => `${n} ${weekdayOf(anchor)}`),
    ...shared(dates.flatMap(monthdayRules), ({ n }) => `${n}`),
    ...shared(weekly, ({ anchor, n }) => `${n} ${daysBetween(first, anchor) % (7 * n)}`),
    ...(days.length > 1 ? [weeklyOn(first, days)] : []),
  ];
}

function rate(rule: Recurrence, dates: readonly CalendarDate[]): Fit | null {
  const last = dates.at(-1) ?? rule.anchor;
  const regular: CalendarDate[] = [];
  let next = rule.anchor;
  for (; next <= last; next = advance(rule, next).anchor)
    if (regular.push(next) * 0.6 > dates.length) return null;
  const isHeld = regular.map((date) => dates.includes(date));
  const hits = isHeld.filter(Boolean).length;
  const isConvincing =
    hits >= Math.max(LEAST_HITS, (dates.length * 2) / 3) &&
    // Meetings in every other month do not follow a monthly rule.
    isHeld.some((is, at) => is && isHeld[at + 1]) &&
    dates.slice(-LEAST_HITS).some((date) => regular.includes(date));
  if (!isConvincing) return null;
  const previous = regular.at(-1) ?? last;
  const wasEarly = daysBetween(last, next) < Math.min(daysBetween(previous, last), MOST_DAYS_EARLY);
  return {
    rule: { ...rule, anchor: wasEarly ? next : previous },
    cost: (dates.length - hits) * MOVE_COST + regular.length - hits,
  };
}
