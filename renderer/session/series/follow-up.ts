// Where a device stores the updates of action items that are made between meetings, and what keeps them when a meeting goes.

import { recordReview } from '../../../shared/doc/follow-up/review.ts';
import { writeUpdates } from '../../../shared/doc/follow-up/updates.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { copyOfUpdate } from '../../../shared/domain/follow-up/exported.ts';
import { keyOf, type UpdateWrite } from '../../../shared/domain/follow-up/updates.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { namedIn } from '../../../shared/domain/registers/current-state.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { tasksOf } from '../../../shared/domain/registers/tasks.ts';
import { taskListId } from '../../../shared/domain/series/next-id.ts';
import { heldReviewsOf } from '../../../shared/domain/series/review.ts';
import { type Registers, seriesIn } from '../../../shared/domain/series/series-registers.ts';
import { isSameLink, linkOf } from '../access/series-parts.ts';
import { readRegisters } from '../library/read-library.ts';
import { registerStoreOf } from '../library/register-store.ts';
import { isReadOnly, type RoomMemory } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import { seedStored } from '../library/seed-stored.ts';
import { editDocument, type SeriesServices, todayIn } from './series-services.ts';
import { ensureTaskList } from './task-list.ts';

/** The series document of a meeting, if it is on this device and may be changed. */
async function editableSeries(
  { library }: SeriesServices,
  meeting: MeetingId,
  named?: MeetingId,
): Promise<{
  readonly document: MeetingRegister;
  readonly memory: RoomMemory;
  readonly all: Registers;
} | null> {
  const all = registerStoreOf(library).getState().all ?? (await readRegisters(library));
  const { seriesId } = all.registers.find((each) => each.meeting === meeting) ?? { seriesId: named };
  const document = all.series.find((each) => each.meeting === seriesId);
  if (!document) return null;
  const memory = await readMemory(library, document.meeting);
  return isReadOnly(memory.room) ? null : { document, memory, all };
}

const isSharedWithSeries = ({ room, follows }: RoomMemory): boolean =>
  Boolean(room?.invite.series ?? follows);

/** Whether a meeting is private, or has the link of a series that was merged into this one. */
async function membersLack(
  { library }: SeriesServices,
  series: RoomMemory,
  own: RoomMemory,
): Promise<boolean> {
  if (!isSharedWithSeries(series)) return false;
  if (!isSharedWithSeries(own)) return true;
  const [ours, theirs] = await Promise.all(
    [series, own].map(async (memory) => {
      const followed = memory.follows ? await readMemory(library, memory.follows) : memory;
      return linkOf(memory, () => followed);
    }),
  );
  return Boolean(ours && theirs) && !isSameLink(ours, theirs);
}

/** Lookups run one after the other, so that changes are written in the order in which they were made. */
let last: Promise<unknown> = Promise.resolve();

/**
 * The document for updates on the action items of `meeting`: the list of its series, which this creates if need be. It is the
 * meeting itself for a guest, and where the series' members do not have that meeting.
 */
export function homeOfUpdates(services: SeriesServices, meeting: MeetingId): Promise<MeetingId> {
  const home = last.then(async () => {
    const [series, own] = await Promise.all([
      editableSeries(services, meeting),
      readMemory(services.library, meeting),
    ]);
    if (!series || isReadOnly(own.room) || (await membersLack(services, series.memory, own))) return meeting;
    const list = taskListId(series.document.meeting);
    const isThere = series.all.registers.some((each) => each.meeting === list && each.kind);
    return isThere ? list : ensureTaskList(services, series.document.meeting);
  });
  last = home.catch(() => undefined);
  return home;
}

/**
 * Copies the updates of a meeting that is about to be deleted or to leave its series into the series' list, so that no
 * action item reopens. Its notes go with it. `open` is its register, if it is open.
 */
export async function keepUpdates(
  services: SeriesServices,
  meeting: MeetingId,
  open?: MeetingRegister,
): Promise<void> {
  const of = open ?? (await storedRegister(services, meeting));
  const series = await editableSeries(services, meeting, of?.seriesId);
  const add = of?.updates?.flatMap((update) => (update.inReview ? copyOfUpdate({ update, of }) : [])) ?? [];
  // Copies from an earlier deletion that was undone may be out of date.
  const remove =
    series?.all.registers.flatMap(({ updates = [] }) => updates.filter(({ copyOf }) => copyOf === meeting)) ??
    [];
  if (!series || !of || add.length + remove.length === 0) return;
  const people = of.people.filter(({ id }) =>
    add.some((update) => update.field === 'person' && update.person === id),
  );
  await editDocument(services, await ensureTaskList(services, series.document.meeting), (doc) =>
    writeUpdates(doc, { add, people, remove }),
  );
}

/** A meeting that was held without the timer has no record of its review. It gets one before `meeting` leaves the series. */
export async function keepReviews(
  services: SeriesServices,
  series: MeetingId,
  meeting: MeetingId,
): Promise<void> {
  const found = seriesIn(await readRegisters(services.library), series);
  for (const { of, tasks } of heldReviewsOf(meeting, found, todayIn(services, null))) {
    const unrecorded = tasks.filter(({ id }) => !of.review?.[id]);
    if (unrecorded.length > 0 && !isReadOnly((await readMemory(services.library, of.meeting)).room))
      await seedStored(services, of.meeting, (doc) => recordReview(doc, unrecorded));
  }
}

/**
 * What a meeting outside its series has to store, so that its action items keep their state without that series. Notes stay
 * behind, since the meeting's guests may not read them.
 */
export function updatesToTake(registers: readonly MeetingRegister[], meeting: MeetingId): UpdateWrite {
  const taken = tasksOf(registers).flatMap((task) =>
    [task.of, task.origin.of].some((of) => of.meeting === meeting)
      ? (task.history ?? [])
          .filter(({ update, of }) => of.meeting !== meeting && keyOf(update) !== null)
          .map((placed) => ({ task, placed }))
      : [],
  );
  return {
    add: taken.flatMap(({ placed }) => copyOfUpdate(placed)),
    people: taken.flatMap(({ task, placed: { update } }) =>
      update.field === 'person' ? namedIn(task, [update.person]) : [],
    ),
  };
}

/** The cached register may lack the last change. `null` for a meeting that cannot be read. */
async function storedRegister(
  { library }: SeriesServices,
  meeting: MeetingId,
): Promise<MeetingRegister | null> {
  const opened = await library.open(meeting);
  if (!opened.ok) return null;
  try {
    return readRegister(meeting, opened.value.doc);
  } finally {
    await opened.value.close();
  }
}
