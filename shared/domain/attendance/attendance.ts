// Who was there and when: from the spans that note-takers recorded, and from the run of the meeting. Knows no clock.
//
// Rules (the tests name them):
// A1  Spans of one person that overlap are one presence, whoever recorded them and in whatever order they arrive.
// A2  Spans that overlap and began within a minute of each other are one tick, made by two people at once: when one of
//     them was ended, the person has left.
// A3  An open span ends when the day is ended, and that of a guest for one item with that item. Nothing is written for
//     it: whoever ends the day, however often, and whoever takes that back.
// A4  Whoever works the timer or writes minutes gets an implied span, which holds only while that moment is part of a
//     sitting. It is no tick: quorum and votes count it only in a sitting in which somebody was ticked.

import type { AttendanceId, ItemId, PersonId } from '../ids.ts';
import type { AttendanceSpan, Meeting } from '../meeting.ts';
import type { Stay } from '../run/run-state.ts';
import { reportedSittings, sittingFrom } from '../run/sittings.ts';
import { type Instant, MINUTE } from '../time.ts';

/** An interval of time. */
export interface Stretch {
  readonly from: Instant;
  /** `null`: it goes on. */
  readonly to: Instant | null;
}

/** Somebody was there without a gap. */
export interface Presence extends Stretch {
  /** As written: "off and on", "by phone". */
  readonly note: string;
  /** Somebody recorded the end; otherwise it came with the end of the day or of the guest's item. */
  readonly left: boolean;
  /** What was recorded of it. */
  readonly spans: readonly AttendanceId[];
  /** All its spans are implied (A4). */
  readonly isImplied?: true;
}

type Live = Pick<Stay, 'item' | 'start' | 'end' | 'wait'>;

export interface Attendance {
  /** When the meeting sat, in order: as a rule one stretch a day. */
  readonly sittings: readonly Stretch[];
  /** Of everybody who was ever there, in order of time. */
  readonly presences: ReadonlyMap<PersonId, readonly Presence[]>;
  readonly items: ReadonlyMap<ItemId, readonly Stretch[]>;
}

const ONE_TICK = MINUTE;
/** A day that is taken up again this soon was ended by mistake. */
const ONE_SITTING = 30 * MINUTE;

/** With `all`, the result also has the implied spans of sittings without a tick, which must not be counted (A4). */
export function readAttendance(
  { people, attendance }: Pick<Meeting, 'people' | 'attendance'>,
  stays: readonly Live[],
  implied: 'counted' | 'all' = 'counted',
): Attendance {
  const sittings = sittingsOf(stays);
  const items = new Map<ItemId, readonly Stretch[]>();
  for (const stay of stays) items.set(stay.item, [...(items.get(stay.item) ?? []), stretchOf(stay)]);
  const ticks = attendance.filter(({ seenAt }) => seenAt === undefined);
  const isTaken = (sitting: Stretch): boolean =>
    ticks.some((tick) => meets(closed({ ...tick, left: false, spans: [] }, sittings, []), sitting));
  const counted = sittings.filter((sitting) => implied === 'all' || isTaken(sitting));
  const holding = attendance.filter(
    ({ seenAt }) => seenAt === undefined || counted.some((sitting) => isDuring(seenAt, sitting)),
  );
  const isImplied = ({ spans }: Presence): boolean => !ticks.some(({ id }) => spans.includes(id));
  const presences = new Map<PersonId, readonly Presence[]>();
  for (const person of people) {
    const own = holding.filter((span) => span.person === person.id);
    const [only, ...others] = person.guestOf;
    const visit = person.kind === 'guest' && only && others.length === 0 ? (items.get(only) ?? []) : [];
    const found = merge(oneTickEach(own).map((presence) => closed(presence, sittings, visit)));
    const marked = own.some(({ seenAt }) => seenAt !== undefined)
      ? found.map((one): Presence => (isImplied(one) ? { ...one, isImplied: true } : one))
      : found;
    if (found.length > 0) presences.set(person.id, marked);
  }
  return { sittings, presences, items };
}

/** When the meeting sat, from the stretches in which its items were live. */
export function sittingsOf(stays: readonly Live[]): readonly Stretch[] {
  return joined(
    reportedSittings(stays).flatMap((sitting) =>
      sitting.stays.map((stay) => ({ from: sittingFrom(stay), to: stay.end })),
    ),
    ONE_SITTING,
  );
}

/** A moment shortly before a sitting belongs to it, since its start may have been corrected or made again. */
export function isDuring(at: Instant, { from, to }: Stretch): boolean {
  return at >= from - ONE_SITTING && (to === null || at <= to);
}

export function meets(a: Stretch, b: Stretch): boolean {
  return (a.to === null || a.to > b.from) && (b.to === null || b.to > a.from);
}

function stretchOf({ start, end }: Live): Stretch {
  return { from: start, to: end };
}

function oneTickEach(spans: readonly AttendanceSpan[]): readonly Presence[] {
  const ticks: Presence[] = [];
  for (const span of [...spans].sort((a, b) => a.from - b.from || (a.id < b.id ? -1 : 1))) {
    const { from, to, note, id } = span;
    if (to !== null && to <= from) continue;
    const last = ticks.at(-1);
    if (last && from - last.from <= ONE_TICK && (last.to === null || from < last.to)) {
      const end = last.to === null || to === null ? (last.to ?? to) : later(last.to, to);
      ticks[ticks.length - 1] = {
        ...last,
        to: end,
        left: end !== null,
        note: bothNotes(last.note, note),
        spans: [...last.spans, id],
      };
    } else {
      ticks.push({ from, to, note, left: to !== null, spans: [id] });
    }
  }
  return ticks;
}

function closed(presence: Presence, sittings: readonly Stretch[], visit: readonly Stretch[]): Presence {
  if (presence.to !== null) return presence;
  const goesOn = ({ to }: Stretch) => to === null || to > presence.from;
  const ends = [sittings.find(goesOn)?.to, visit.find(goesOn)?.to].filter((end) => typeof end === 'number');
  return ends.length === 0 ? presence : { ...presence, to: Math.min(...ends) as Instant };
}

function merge(ticks: readonly Presence[]): readonly Presence[] {
  const presences: Presence[] = [];
  for (const tick of ticks) {
    const last = presences.at(-1);
    if (!last || !overlaps(last, tick)) {
      presences.push(tick);
      continue;
    }
    const longer = later(last.to, tick.to) === last.to ? last : tick;
    presences[presences.length - 1] = {
      from: last.from,
      to: longer.to,
      left: longer.left,
      note: bothNotes(last.note, tick.note),
      spans: [...last.spans, ...tick.spans],
    };
  }
  return presences;
}

/** Whether `next`, which does not begin before `stretch`, begins in it. */
function overlaps(stretch: Stretch, next: Stretch): boolean {
  return stretch.to === null || next.from <= stretch.to;
}

function later(a: Instant | null, b: Instant | null): Instant | null {
  return a === null || b === null ? null : (Math.max(a, b) as Instant);
}

export function bothNotes(a: string, b: string): string {
  if (b === '' || a.split(', ').includes(b)) return a;
  return a === '' ? b : `${a}, ${b}`;
}

/** Stretches in order of time, those with no more than `gap` between them as one. */
export function joined(stretches: readonly Stretch[], gap: number): readonly Stretch[] {
  const all: Stretch[] = [];
  for (const next of stretches) {
    const last = all.at(-1);
    if (last && (last.to === null || next.from - last.to <= gap)) {
      all[all.length - 1] = { from: last.from, to: later(last.to, next.to) };
    } else {
      all.push(next);
    }
  }
  return all;
}
