// The review of a meeting: the open tasks of its series, as a query. Their words are not copied into the meeting.

import {
  conflictsIn,
  fold,
  historiesIn,
  isInTimeFor,
  type PlacedUpdate,
  rankOf,
} from '../follow-up/history.ts';
import { asReviewedIn } from '../follow-up/old-notes.ts';
import { type Details, detailsOf, keyOf, type ReviewEntry } from '../follow-up/updates.ts';
import type { MeetingId } from '../ids.ts';
import { listedAs, namesWith } from '../people/listed-as.ts';
import { originOf } from '../registers/references.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import { agreedTasks, isFinished, type Task, withHistory } from '../registers/tasks.ts';
import { timeOfId } from '../run/line-time.ts';
import { isPast } from '../run/meeting-over.ts';
import type { CalendarDate, Instant } from '../time.ts';
import type { ExportedTask } from './from-series.ts';
import { inOrder, quotable, type Series } from './series-registers.ts';

/** What one meeting made of an action item. */
export interface Reviewed {
  /** The status without any update, which is what a review records. */
  readonly lineStatus: Details['status'];
  /** The values without the updates that were made in this review. */
  readonly found: Details;
  /** The values as this meeting left them. */
  readonly left: Details;
  /** The updates that these minutes print: the review's own, and those since the meeting before. */
  readonly updates: readonly PlacedUpdate[];
  readonly conflicts: readonly (readonly PlacedUpdate[])[];
  /** What this meeting calls each person, or else the latest one before it. A later name changes no minutes. */
  readonly names: ReadonlyMap<string, string>;
  /** What the review records so that `names` stays as it is. */
  readonly sameAs?: ReviewEntry['sameAs'];
  /** What releases up to 0.5 noted in this review. */
  readonly old: Pick<ExportedTask, 'notes' | 'reworded'>;
}

/** An action item as it is now, with what one meeting made of it. */
export interface ReviewedTask extends Task {
  readonly reviewed: Reviewed;
}

export interface Review {
  /** The oldest first. */
  readonly tasks: readonly ReviewedTask[];
  /** Reviewed tasks that were deleted afterwards, or whose meetings are not on this device. */
  readonly missing: number;
  /** What this review has yet to add to its `seenUpdates`. */
  readonly unrecorded: readonly string[];
}

/** The meetings and lists of a series in their order, with `register` in place of its cached one. */
export function registersWith(
  register: MeetingRegister,
  series: Series,
): { readonly own: MeetingRegister; readonly all: readonly MeetingRegister[] } {
  const own = { ...register, seriesId: series.id };
  const others = series.all.filter(({ meeting, kind }) => meeting !== own.meeting && kind !== 'series');
  return { own, all: [...others, own].sort(inOrder) };
}

/**
 * The meetings that have left the series, and on which the review of `own` rests: those whose action items it has listed, and
 * those whose own review has printed updates that it would otherwise print again.
 */
function formerFor(own: MeetingRegister, series: Series): readonly MeetingRegister[] {
  const quotes = ({ review = {} }: MeetingRegister, { meeting }: MeetingRegister): boolean =>
    Object.values(review).some((entry) => entry.meeting === meeting);
  return (series.former ?? []).filter(
    (of) => quotes(own, of) || (of.isFinal && quotable(series).some((other) => quotes(of, other))),
  );
}

/** A meeting that `isStarting` takes every update that no earlier one has, whatever the writer's clock said. */
export function reviewOf(register: MeetingRegister, series: Series, isStarting = false): Review {
  const former = formerFor(register, series);
  const { own, all } = registersWith(isStarting ? { ...register, lastDay: null } : register, {
    ...series,
    all: [...series.all, ...former],
  });
  const { review = {}, isFinal, isReviewWritten, seenUpdates = [] } = own;
  const [historyOf, rank] = [historiesIn(all, own), rankOf(own)];
  const seen = new Set<string>(own.actions.map(({ id }) => id));
  const recorded = new Set(all.slice(0, all.indexOf(own)).flatMap((of) => of.seenUpdates ?? []));
  const [saw, unrecorded] = [new Set(seenUpdates), new Set<string>()];
  const people = all.slice(0, all.indexOf(own) + 1).flatMap((of) => of.people);
  const names = new Map(
    people.flatMap(({ id, aliases = [], name }) => [id, ...aliases].map((each) => [each, name] as const)),
  );
  const listed = listedAs(own, series.document);
  const tasks = agreedTasks(all).flatMap((agreed): ReviewedTask[] => {
    const { id, of, origin } = agreed;
    const entry = Object.hasOwn(review, id) ? review[id] : undefined;
    if (!entry && former.includes(of)) return [];
    const history = historyOf(id, of, origin.of);
    if (seen.has(id) || (!entry && history.length === 0 && (isFinal || isFinished(agreed)))) return [];
    // A change that was made before this meeting, but reached its note-taker afterwards, stays out of its minutes.
    const isMissed = ({ update, of }: PlacedUpdate): boolean =>
      isFinal === true &&
      saw.has(id) &&
      !saw.has(update.id) &&
      keyOf(update) !== null &&
      update.forReview !== own.meeting &&
      !(of === own && update.inReview);
    const known = history.filter((each) => each.rank <= rank && !isMissed(each));
    const updates = known.filter((each) => each.rank === rank);
    const isListed =
      entry !== undefined ||
      updates.some(({ update }) => update.field !== 'wording') ||
      (!isFinal && !isReviewWritten && !isFinished(fold(agreed, of, known)) && aroseBefore(agreed, register));
    // Those of a listed task are recorded again, so that these minutes do not depend on an earlier review's record.
    for (const { update, of } of known) {
      const isBetween = !update.inReview && !update.copyOf;
      const isEarlier = of !== own && keyOf(update) !== null;
      if (isListed ? isBetween || isEarlier : isBetween && !recorded.has(update.id))
        unrecorded.add(update.id);
    }
    if (!isListed) return [];
    unrecorded.add(id);
    seen.add(id);
    const old = asReviewedIn(own, agreed, all);
    const stateAfter = (some: readonly PlacedUpdate[]): Details => {
      const state = fold(detailsOf({ ...agreed, ...old }), of, some);
      // The recorded status stands in for the line's, which may change later.
      const isUpdated = some.some(
        (each) => each.update.field === 'status' && (each.rank === rank || !entry?.isEdited),
      );
      return isFinal && entry && !isUpdated ? { ...state, status: entry.status } : state;
    };
    const left = stateAfter(known);
    const pairs = [...left.assignees, ...left.helpers].flatMap((person) => {
      const other = listed.get(person);
      return other && names.get(other) !== names.get(person) ? [[person, other] as const] : [];
    });
    const sameAs = isFinal ? entry?.sameAs : pairs.length > 0 ? Object.fromEntries(pairs) : undefined;
    const reviewed = {
      found: stateAfter(known.filter((each) => each.of !== own || !each.update.inReview)),
      left,
      lineStatus: stateAfter([]).status,
      conflicts: conflictsIn(known).filter(([first]) => first?.rank === rank),
      ...{ updates, names: sameAs ? namesWith(names, sameAs) : names, old },
      ...(sameAs && { sameAs }),
    };
    return [{ ...withHistory(agreed, history), reviewed }];
  });
  const here = new Set<string>(all.flatMap((of) => (of === own ? [] : of.meeting)));
  const missing = Object.entries(review).filter(
    ([id, { meeting }]) => !seen.has(id) && (isFinal || !here.has(meeting)),
  );
  for (const id of seenUpdates) unrecorded.delete(id);
  return { tasks: inAgreedOrder(tasks), missing: missing.length, unrecorded: [...unrecorded] };
}

/** An action item that was moved to the series' list keeps the place of its meeting, which may be gone. */
function inAgreedOrder(tasks: readonly ReviewedTask[]): readonly ReviewedTask[] {
  const placed = tasks.map((task) => {
    const { of, line } = task.origin;
    const { day, number } = originOf(task);
    const { kind, ...meeting } = of;
    return kind && day
      ? { task, of: { ...meeting, firstDay: day }, at: Number.parseInt(number.slice(1), 10) }
      : { task, of, at: of.actions.indexOf(line) };
  });
  return placed.sort((a, b) => inOrder(a.of, b.of) || a.at - b.at).map(({ task }) => task);
}

/** The action items of `meeting` that each held meeting of its series lists in its review. */
export function heldReviewsOf(
  meeting: MeetingId,
  series: Series,
  today: CalendarDate,
): readonly { readonly of: MeetingRegister; readonly tasks: readonly ReviewedTask[] }[] {
  return series.all.flatMap((of) => {
    const isHeld = of.isFinal || of.isHeld || (!of.isSkipped && isPast(of, today));
    if (of.kind || !of.reviewItem || !isHeld) return [];
    const tasks = reviewOf(of, series).tasks.filter((task) => task.of.meeting === meeting);
    return tasks.length > 0 ? { of, tasks } : [];
  });
}

/** An action item of the series itself has the time in its id, unless a release up to 0.4 added it. */
function aroseBefore({ id, origin: { of } }: Task, own: MeetingRegister): boolean {
  if (of.kind !== 'tasks') return inOrder(of, own) < 0;
  const added = timeOfId(id) as Instant;
  return !added || isInTimeFor(own, added);
}
