// Planned against actual: what each item was to take and took, summed for blocks and days. In whole minutes throughout, so
// that what is shown adds up. Knows no clock: what is still live counts with the stays it has finished.

import { momentOf } from '../calendar/day-clock.ts';
import type { DayId, ItemId } from '../ids.ts';
import type { AgendaItem, Block, Day } from '../meeting.ts';
import { parseEstimate } from '../plan/estimate.ts';
import { agendaItems, titleOf } from '../plan/find-item.ts';
import { hasPlannedLength, itemEstimate } from '../plan/plan-times.ts';
import { statedPlan, withPlannedTimes } from '../plan/stated-plan.ts';
import { storedDay } from '../plan/stored-plan.ts';
import { type CalendarDate, type Duration, type Instant, MINUTE, minutes, type TimeZone } from '../time.ts';
import { announcedPlan, shiftOf, takenOutOf } from './announced-plan.ts';
import { countingPlan } from './counting-plan.ts';
import { type HeldTimes, heldTimes } from './held-times.ts';
import { isOpen, type RunState, type Stay } from './run-state.ts';

/** Of what is over; once the day is, also of what was not run. */
export interface Totals {
  readonly planned: Duration;
  readonly spent: Duration;
  /** What was spent beyond the plan; negative is under. */
  readonly over: Duration;
}

export interface ReportLine {
  readonly item: ItemId;
  readonly title: string;
  readonly plannedStart: Instant | null;
  /** `null` without a length: the plan has no time for it, and all it takes is over. */
  readonly planned: Duration | null;
  /** `null` while it was not started. */
  readonly start: Instant | null;
  readonly isLive: boolean;
  /** `null` while it has had no time, or only the stay that goes on. */
  readonly spent: Duration | null;
  /** It had less than a minute, which `spent` rounds to 0 or 1. */
  readonly isBrief: boolean;
  /** `null` while it may still take its time. */
  readonly over: Duration | null;
}

export interface ReportBlock extends Totals {
  readonly block: Block;
  readonly lines: readonly ReportLine[];
}

export interface ReportSum extends Totals {
  readonly kind: 'postponed' | 'removed' | 'otherDays' | 'unused' | 'soFar' | 'total';
}

export interface ReportDay {
  /** The day, with the planned starts and durations of its items. */
  readonly day: Day;
  /** The date it was held on. */
  readonly date: CalendarDate;
  readonly blocks: readonly ReportBlock[];
  /** What stands below the blocks: time that was no item's, where there was any, and all of it together. */
  readonly sums: readonly ReportSum[];
  readonly plannedStart: Instant | null;
  readonly plannedEnd: Instant | null;
  /** By how much the chair moved the agenda. Planned times stay the announced ones, as in the minutes. */
  readonly moved: Duration;
  /** `null` while it has had no time. */
  readonly held: HeldTimes | null;
  /** How much later it ended than planned, or than it was moved to; `null` while it runs. */
  readonly late: Duration | null;
}

/**
 * How a row comes to whole minutes. By the `clock` it is the difference of the times that are shown: 10:50 to 10:57 is 7.
 * Published versions of revision 8 have `carried` its seconds to the next row, and earlier ones round each row `alone`.
 */
export type Rounding = 'clock' | 'carried' | 'alone';

/**
 * `heldByDay` is given where `days` are only a part of the meeting. Time counts on the day on which it was spent, unless
 * `ownDayOnly` asks for the day on which its item stands, as published versions up to revision 4 have it.
 */
export function reportRun(
  days: readonly Day[],
  run: RunState,
  zone: TimeZone,
  heldByDay: ReadonlyMap<DayId, HeldTimes> = heldTimes(days, run, zone),
  ownDayOnly = false,
  rounding: Rounding = 'clock',
): readonly ReportDay[] {
  const dayOf = new Map(days.flatMap((day) => agendaItems([day]).map(({ id }) => [id, day.id] as const)));
  const awayOn = (day: DayId): readonly Stay[] =>
    (ownDayOnly ? [] : (heldByDay.get(day)?.sittings ?? []))
      .flatMap(({ stays }) => stays)
      .filter(({ item }) => (dayOf.get(item) ?? day) !== day);
  const away = new Set([...heldByDay.keys()].flatMap(awayOn).map(({ begunBy }) => begunBy));
  const atHome = run.stays.filter(({ begunBy }) => !away.has(begunBy));
  const onClock = atHome.map(withoutSeconds);
  return days.map((present) => {
    const stored = countingPlan(present, run, zone);
    const asPlanned = stored && storedDay(stored, present, zone);
    const day = asPlanned ? withPlannedTimes(present, asPlanned, zone) : present;
    const held = heldByDay.get(day.id) ?? null;
    const date = held?.date ?? day.date;
    const plan = asPlanned
      ? statedPlan(asPlanned, zone)
      : announcedPlan(day, { ...run, shifts: new Map() }, zone);
    const moved = minutes(shiftOf(day, run) ?? 0);
    const at = (elapsed: number | null | undefined) =>
      elapsed === null || elapsed === undefined ? null : momentOf(date, elapsed, zone);
    const end = held?.end ?? null;
    const isOver = held !== null && held.sittings.at(-1)?.end !== null;
    const round = rounding === 'alone' ? wholeMinutes : carryingRounder();
    // These come first, so that seconds carried over from the items cannot turn a moment's pause into a row.
    const removed = round(held?.removed ?? 0);
    const elsewhere = round(spentIn(awayOn(day.id)));
    const paused = round(held?.paused ?? 0);
    const blocks = day.blocks.map((block) => {
      const lines = plannedAsOne(block.items, run).map((item): ReportLine => {
        const planned = itemEstimate(item)?.low ?? null;
        const had = timeOf(item, atHome);
        const counts = (isOver || !mayGoOn(item, run)) && (had.spent ?? planned) !== null;
        const length = rounding === 'clock' ? timeOf(item, onClock).spent : had.spent;
        const spent = length === null ? null : (counts ? round : wholeMinutes)(length);
        return {
          ...{ item: item.id, title: titleOf(item), planned, ...had, spent },
          isBrief: had.spent !== null && had.spent < MINUTE,
          plannedStart: at(plan.slots.get(item.id)?.from),
          over: counts ? (((spent ?? 0) - (planned ?? 0)) as Duration) : null,
        };
      });
      return { block, lines, ...sum(lines.filter(({ over }) => over !== null)) };
    });
    const items = sum(blocks);
    const { postponed, deleted } = asPlanned
      ? timeOfAbsent(asPlanned, blocks, run, (id) => (dayOf.get(id) ?? day.id) !== day.id)
      : { postponed: minutes(takenOutOf(day, run).reduce((all, each) => all - each.minutes, 0)), deleted: 0 };
    // With what was no item's time, all of it together is as long as the day was to be, and was.
    const window = plan.from === null || plan.to === null ? 0 : minutes(plan.to - plan.from);
    const free = isOver ? Math.max(0, window - items.planned - postponed - deleted) : 0;
    const others = [
      sumOf('postponed', postponed, 0),
      sumOf('removed', deleted, removed),
      sumOf('otherDays', 0, elsewhere),
      sumOf('unused', free, paused),
    ].filter(({ planned, spent }) => planned > 0 || spent > 0);
    const plannedEnd = hasPlannedLength(asPlanned ?? day) ? at(plan.to) : null;
    return {
      ...{ day, date, blocks, held, plannedStart: at(plan.from), plannedEnd, moved },
      sums: [...others, { kind: isOver ? 'total' : 'soFar', ...sum([items, ...others]) }],
      late: end === null || plannedEnd === null ? null : ((end - plannedEnd - moved) as Duration),
    };
  });
}

/** The planned time that no line of the report has, because its items have left the day. */
function timeOfAbsent(
  asPlanned: Day,
  blocks: readonly ReportBlock[],
  run: RunState,
  isElsewhere: (item: ItemId) => boolean,
): { readonly postponed: number; readonly deleted: number } {
  const lines = blocks.flatMap((block) => block.lines);
  const planned = asPlanned.blocks.flatMap(({ items }) => items);
  const lengthOf = (items: readonly AgendaItem[]): number =>
    items.reduce((all, item) => all + (itemEstimate(item)?.low ?? 0), 0);
  const listed = lines.reduce((all, line) => all + (line.planned ?? 0), 0);
  const absent = Math.max(0, lengthOf(plannedAsOne(planned, run)) - listed);
  const wasPostponed = ({ id }: AgendaItem): boolean =>
    !lines.some(({ item }) => item === id) &&
    (isElsewhere(id) || run.takenOut.some(({ item }) => item === id));
  const postponed = Math.min(absent, lengthOf(planned.filter(wasPostponed)));
  return { postponed, deleted: absent - postponed };
}

/**
 * Items and the slots of rounds, as far as each has a plan of its own. A round with a length for slots that have none was
 * planned as a whole, and so was one that was live itself.
 */
function plannedAsOne(items: readonly AgendaItem[], run: RunState): readonly AgendaItem[] {
  return items.flatMap((item) => {
    if (item.cancelled !== null) return [];
    const slots = plannedAsOne(item.slots, run);
    const isWhole =
      parseEstimate(item.duration) !== null && slots.some((slot) => itemEstimate(slot) === null);
    return slots.length === 0 || isWhole || run.done.has(item.id) ? [item] : slots;
  });
}

/** What an item had, with its slots. */
function timeOf(item: AgendaItem, all: readonly Stay[]): Pick<ReportLine, 'start' | 'isLive' | 'spent'> {
  const own = new Set(withSlots(item).map(({ id }) => id));
  const stays = all.filter((stay) => own.has(stay.item));
  return {
    start: stays[0]?.start ?? null,
    isLive: stays.some(({ end }) => end === null),
    spent: stays.every(({ end }) => end === null) ? null : spentIn(stays),
  };
}

function withoutSeconds(stay: Stay): Stay {
  const shown = (at: Instant): Instant => (Math.floor(at / MINUTE) * MINUTE) as Instant;
  const [start, end] = [shown(stay.start), stay.end === null ? null : shown(stay.end)];
  return { ...stay, start, end, paused: Math.min(stay.paused, (end ?? start) - start) as Duration };
}

/** The time of the stays that are over. */
function spentIn(stays: readonly Stay[]): Duration {
  return stays.reduce(
    (sum, { start, end, paused }) => sum + (end === null ? 0 : end - start - paused),
    0,
  ) as Duration;
}

/** Whether it, or a slot of it, is live or still to come. */
function mayGoOn(item: AgendaItem, run: RunState): boolean {
  const slots = item.slots.filter(({ cancelled }) => cancelled === null);
  if (slots.length > 0) return slots.some((slot) => mayGoOn(slot, run));
  return item.id === run.item || isOpen(run, item.id);
}

function withSlots(item: AgendaItem): readonly AgendaItem[] {
  return [item, ...item.slots.filter(({ cancelled }) => cancelled === null).flatMap(withSlots)];
}

/** Days on which something is over already: what is still live has taken nothing yet. */
export function heldDays(report: readonly ReportDay[]): readonly ReportDay[] {
  return report.filter(
    ({ blocks, held, sums }) =>
      held?.removed ||
      sums.some(({ kind }) => kind === 'otherDays') ||
      blocks.some(({ lines }) => lines.some(({ spent }) => spent !== null)),
  );
}

/** Rounds one length after another to whole minutes and carries the seconds over, so that they add up to the rounded total. */
function carryingRounder(): (length: number) => Duration {
  let total = 0;
  return (length) => {
    const before = wholeMinutes(total);
    total += length;
    return (wholeMinutes(total) - before) as Duration;
  };
}

function wholeMinutes(length: number): Duration {
  return (Math.round(length / MINUTE) * MINUTE) as Duration;
}

/** In whole minutes. */
export function minutesOf(length: Duration): number {
  // Without the sum, what is rounded to nothing from below would be a negative zero.
  return Math.round(length / MINUTE) + 0;
}

/** "−4", "+12", "0": minutes under or over what was planned. */
export function deltaWord(delta: Duration): string {
  const minutes = minutesOf(delta);
  return minutes === 0 ? '0' : minutes < 0 ? `−${-minutes}` : `+${minutes}`;
}

function sumOf(kind: ReportSum['kind'], planned: number, spent: number): ReportSum {
  return {
    kind,
    planned: planned as Duration,
    spent: spent as Duration,
    over: (spent - planned) as Duration,
  };
}

function sum(parts: readonly { readonly [K in keyof Totals]: Duration | null }[]): Totals {
  const of = (key: keyof Totals) => parts.reduce((all, part) => all + (part[key] ?? 0), 0) as Duration;
  return { planned: of('planned'), spent: of('spent'), over: of('over') };
}
