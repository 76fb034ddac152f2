// The registers of one series, in the order of its meetings.

import { compare } from '../../base/sorted.ts';
import type { MeetingId } from '../ids.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import { plannedDayOf } from '../run/held-dates.ts';
import type { CalendarDate } from '../time.ts';
import { EMPTY_PLAN, regularDates, type SeriesPlan } from './series-plan.ts';

export interface Registers {
  /** Of meetings and task lists. */
  readonly registers: readonly MeetingRegister[];
  /** Of series documents. */
  readonly series: readonly MeetingRegister[];
}

export interface Series {
  readonly id: MeetingId;
  /** The standing agenda and the people; `null` where the series document is not on this device. */
  readonly document: MeetingRegister | null;
  readonly plan: SeriesPlan;
  /** Its series documents, merged ones too, then its meetings by date, then its task lists. */
  readonly all: readonly MeetingRegister[];
  /** The meetings that were taken out of it, as if they were still in it. Only the reviews that quote them read these. */
  readonly former?: readonly MeetingRegister[];
  /** Only of a merged series that is seen by itself: the series that remains. */
  readonly mergedInto?: MeetingId;
}

export function seriesIn({ registers, series }: Registers, id: MeetingId): Series {
  const document = series.find(({ meeting }) => meeting === id) ?? null;
  const all = [...series, ...registers].filter(({ seriesId }) => seriesId === id).sort(inOrder);
  return { id, document, plan: document?.plan ?? EMPTY_PLAN, all, former: formerOf(id, all, registers) };
}

/** Whether a series document says that the meeting was taken out. It may be in another series by now. */
export function wasTakenOut({ plan }: MeetingRegister, meeting: MeetingId): boolean {
  return plan?.members[meeting] === false;
}

function formerOf(
  seriesId: MeetingId,
  all: readonly MeetingRegister[],
  registers: readonly MeetingRegister[],
): readonly MeetingRegister[] {
  const documents = all.filter(({ plan }) => plan);
  return registers
    .filter(
      (of) =>
        documents.some((each) => wasTakenOut(each, of.meeting)) &&
        !all.some(({ meeting }) => meeting === of.meeting),
    )
    .map((of) => ({ ...of, seriesId }));
}

/** Whatever a review of the series may quote from, and so whatever may say that its words are confidential. */
export function quotable({ all, former = [] }: Series): readonly MeetingRegister[] {
  return [...all, ...former];
}

/**
 * The series that a meeting takes its content from. `named` is the one that its own document names; an untouched meeting is in
 * no list. A meeting that has the link of a merged series takes nothing from the rest, which that link does not give.
 */
export function seriesOfMeeting(
  all: Registers,
  meeting: MeetingId,
  named: MeetingId | undefined,
): Series | null {
  const listed = all.registers.find((each) => each.meeting === meeting);
  const own = listed ?? all.series.find((each) => each.meeting === named);
  const id = own ? own.seriesId : named;
  if (!id) return null;
  const whole = seriesIn(all, id);
  const from = own?.mergedFrom;
  if (!own?.isApart || !from || hasPublishedRest(own, whole)) return whole;
  const part = whole.all.filter(({ mergedFrom }) => mergedFrom === from).map(unmerged);
  const document = part.find((each) => each.meeting === from) ?? null;
  const former = formerOf(from, part, all.registers);
  return { id: from, document, plan: document?.plan ?? EMPTY_PLAN, all: part, former, mergedInto: id };
}

/** Releases up to 0.6 reviewed the whole series in every meeting, and published minutes must read as published. */
function hasPublishedRest(
  { isPublished, review = {}, mergedFrom }: MeetingRegister,
  { all }: Series,
): boolean {
  if (!isPublished) return false;
  const homes = new Set(Object.values(review).map(({ meeting }) => meeting));
  return all.some((each) => homes.has(each.meeting) && each.mergedFrom !== mergedFrom);
}

/** Screens tell a change by the identity of a register. */
const beforeMerge = new WeakMap<MeetingRegister, MeetingRegister>();

/** The register as somebody has it who does not know of the merge. */
function unmerged(register: MeetingRegister): MeetingRegister {
  const { mergedFrom, isApart: _, ...rest } = register;
  const found = beforeMerge.get(register) ?? { ...rest, seriesId: mergedFrom, series: rest.ownSeries ?? '' };
  beforeMerge.set(register, found);
  return found;
}

const RANK = { series: -1, closed: 0, tasks: 1 } as const;

/** Two meetings may be on one day. */
export function inOrder(a: MeetingRegister, b: MeetingRegister): number {
  return (
    (a.kind ? RANK[a.kind] : 0) - (b.kind ? RANK[b.kind] : 0) ||
    compare(a.firstDay ?? '', b.firstDay ?? '') ||
    (a.createdAt ?? 0) - (b.createdAt ?? 0) ||
    compare(a.meeting, b.meeting)
  );
}

/** The first three regular dates from `first` on whose meeting is still to come. */
export function nextDates(
  plan: Pick<SeriesPlan, 'rules' | 'skipped'>,
  meetings: readonly Pick<
    MeetingRegister,
    'occurrence' | 'firstDay' | 'plannedDay' | 'isOver' | 'mergedFrom'
  >[],
  first: CalendarDate,
): readonly CalendarDate[] {
  const dates: CalendarDate[] = [];
  for (const date of regularDates(plan, first)) {
    const held = meetings.filter(
      (each) => !each.mergedFrom && (each.occurrence === date || plannedDayOf(each) === date),
    );
    const isOver = held.length > 0 && held.every((each) => each.isOver);
    if (!isOver && !plan.skipped.includes(date) && dates.push(date) === 3) break;
  }
  return dates;
}

/** Minutes keep the name that their series had when the meeting was held. */
export function keepsSeriesName(
  { isPublished, isHeld, firstDay }: MeetingRegister,
  today: CalendarDate,
): boolean {
  return isPublished === true || (isHeld === true && (firstDay ?? today) <= today);
}
