// Items that are held on another day than planned: those that a day left over, and one that is taken up out of its day.

import type * as Y from 'yjs';
import { editItem, moveItem } from '../../../../shared/doc/commands/items.ts';
import { postponeItem } from '../../../../shared/doc/commands/postpone.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { readRun } from '../../../../shared/doc/read-run.ts';
import { runOf } from '../../../../shared/doc/schema.ts';
import type { DayId, ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Day, Meeting } from '../../../../shared/domain/meeting.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { addedNow, carriedNow } from '../../../../shared/domain/plan/unplanned.ts';
import { announcedPlan } from '../../../../shared/domain/run/announced-plan.ts';
import { hadTime, isTopic } from '../../../../shared/domain/run/left-over.ts';
import { takeOut } from '../../../../shared/domain/run/replan.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { dayOfTurn, lineOf } from '../../../../shared/domain/run/running-day.ts';
import { type TimeZone, timeOfDay } from '../../../../shared/domain/time.ts';
import { appendPress, type Pressed, type Presser } from './press.ts';

interface Turn {
  readonly item: ItemId;
  readonly zone: TimeZone;
  /** It follows the live item without a gap. */
  readonly goesOn: boolean;
  /** Appends the presses that make `item` live. */
  readonly press: () => void;
}

/**
 * Makes an item live. If it belongs to another day and was never started, it also moves to the day that is being held, after
 * the item that was live last. Both are one step to undo.
 */
export function takeUp(open: Pressed, services: Presser, { item, zone, goesOn, press }: Turn): void {
  const { doc } = open;
  const meeting = readMeeting(doc);
  const run = deriveRun(meeting.run);
  const found = lineOf(meeting.days, item);
  const day = dayOfTurn(meeting.days, run, zone, { item, now: open.sync.clock.now(), goesOn });
  doc.transact(() => {
    press();
    if (!found || !day || day === found.day || !isTopic(found.line) || hadTime(found.line, run)) return;
    const last = run.stays.map((stay) => lineOf([day], stay.item)?.line).findLast(Boolean);
    const block = day.blocks.find(({ items }) => !last || items.includes(last));
    if (!block) return;
    moveItem(doc, found.line.id, { block: block.id, index: last ? block.items.indexOf(last) + 1 : 0 });
    // Nobody planned it for this day, so the minutes keep the planned times of the items after it.
    editItem(doc, found.line.id, { start: null, ...addedNow(readRun(runOf(doc))) });
    keepTimes(open, services, meeting, found.day, [found.line.id]);
  }, LOCAL);
}

/** Moves the items that `from` left over to another day, as one step to undo. */
export function moveLeftOver(
  open: Pressed,
  services: Presser,
  { items, from, to }: { readonly items: readonly ItemId[]; readonly from: DayId; readonly to: DayId },
): void {
  const { doc } = open;
  const meeting = readMeeting(doc);
  const day = meeting.days.find(({ id }) => id === from);
  if (!day) return;
  doc.transact(() => {
    const moved = items.filter((id) => lineOf([day], id) && postponeItem(doc, services.newId, id, to));
    // Nobody announced them for that day, so its minutes keep its planned times.
    const carried = carriedNow(meeting.run);
    for (const id of moved) editItem(doc, id, carried);
    keepTimes(open, services, meeting, day, moved);
  }, LOCAL);
}

/**
 * What stays of a day that was held keeps its planned times, and Planned vs. actual lists the time of what is `gone` as
 * postponed. A day that is yet to come keeps only its start. `meeting` and `day` are as they were before.
 */
function keepTimes(
  open: Pressed,
  services: Presser,
  meeting: Meeting,
  day: Day,
  gone: readonly ItemId[],
): void {
  const run = deriveRun(meeting.run);
  const lines = day.blocks.flatMap(({ items }) => items).filter(({ cancelled }) => cancelled === null);
  const stays = ({ id }: AgendaItem): boolean => !gone.includes(id);
  if (!lines.some((line) => hadTime(line, run))) {
    pin(open.doc, lines.find(stays), lines[0]?.start ?? null);
    return;
  }
  const zone = meeting.meta.timeZone;
  const [{ slots }, announced] = [
    planDay(day, zone),
    announcedPlan(day, { ...run, shifts: new Map() }, zone),
  ];
  for (const [index, line] of lines.entries()) {
    const before = lines[index - 1];
    if (before && !stays(before) && stays(line)) pin(open.doc, line, slots.get(line.id)?.start ?? null);
  }
  // The last comes first, because an undo in Timer history puts each back right after the same item.
  const changes = gone.toReversed().flatMap((id) => {
    const after = lines
      .slice(
        0,
        lines.findIndex((line) => line.id === id),
      )
      .findLast(stays)?.id;
    return after ? takeOut(day, announced, id).map((change) => ({ ...change, after })) : [];
  });
  if (changes.length > 0) appendPress(open, services, { type: 'replan', after: run.lastReplan, changes });
}

function pin(doc: Y.Doc, item: AgendaItem | undefined, start: number | null): void {
  if (item?.start === null && start !== null) editItem(doc, item.id, { start: timeOfDay(start) });
}
