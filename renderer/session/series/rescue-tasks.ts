// Keeps the open and the reviewed tasks of a meeting that is deleted, by moving them to its series, and moves them
// back when it is restored.

import { closedItems } from '../../../shared/doc/closed/closed-items.ts';
import { removeCopies } from '../../../shared/doc/series/old-copies.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { type ActionLine, registerLines } from '../../../shared/domain/registers/register-lines.ts';
import { isFinished } from '../../../shared/domain/registers/tasks.ts';
import { restoreMeeting } from '../library/delete-meeting.ts';
import { listMeetings, readRegisters } from '../library/read-library.ts';
import { isReadOnly } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import { seriesDocumentOf } from './repeat.ts';
import { editDocument, type SeriesServices } from './series-services.ts';
import { moveTasksToSeries, neededTasksIn } from './task-list.ts';

/** How many tasks the series could take over: none if it is not here or cannot be changed. */
export async function countMovableTasks(services: SeriesServices, meeting: MeetingId): Promise<number> {
  const { library } = services;
  const series = seriesDocumentOf(await listMeetings(library), meeting);
  if (!series || isReadOnly((await readMemory(library, series.id)).room)) return 0;
  const [all, record] = await Promise.all([readRegisters(library), library.read(meeting).catch(() => null)]);
  if (!record) return 0;
  // The register of a meeting that was open until now lacks what was typed last.
  const known = new Set(all.registers.find((each) => each.meeting === meeting)?.actions.map(({ id }) => id));
  const fresh = registerLines(record).actions.filter((line) => !known.has(line.id) && !isFinished(line));
  return neededTasksIn(services, all, meeting).length + fresh.length;
}

/** Whether the meeting has a closed session. Its tasks are never moved, since everyone in the series would see them. */
export async function hasClosedSession({ library }: SeriesServices, meeting: MeetingId): Promise<boolean> {
  const record = await library.read(meeting).catch(() => null);
  return record !== null && closedItems(record).length > 0;
}

/** Resolves with the way back, for when the meeting has been restored. */
export async function rescueTasks(
  services: SeriesServices,
  meeting: MeetingId,
): Promise<() => Promise<unknown>> {
  await moveTasksToSeries(services, meeting);
  return () => returnTasks(services, meeting);
}

/** Restores a deleted meeting or series as `restoreMeeting` does, and gives a meeting its moved tasks back. */
export async function restoreWithTasks(
  services: SeriesServices,
  meeting: MeetingId,
): ReturnType<typeof restoreMeeting> {
  const { duplicates, undo } = await restoreMeeting(services, meeting);
  if (!(await returnTasks(services, meeting))) return { duplicates, undo };
  return { duplicates, undo: () => moveTasksToSeries(services, meeting).then(undo) };
}

function contentOf({
  text,
  links,
  status,
  due,
  deferredTo,
  assignees,
  helpers,
  progress,
}: ActionLine): string {
  const notes = progress.map((note) => [note.date, note.by, note.text]);
  return JSON.stringify([text, links, status, due, deferredTo, assignees, helpers, notes]);
}

/**
 * Removes the series' copies of a meeting's tasks, and resolves with whether there were any. Updates name a task by its id, so
 * they follow it. A copy that was reworded or made confidential stays, since its meeting lacks that change.
 */
async function returnTasks(services: SeriesServices, meeting: MeetingId): Promise<boolean> {
  const { library } = services;
  const { registers } = await readRegisters(library);
  const own = registers.find((each) => each.meeting === meeting);
  if (!own?.seriesId || own.kind) return false;
  const lines = new Map(own.actions.map((line) => [line.id, line]));
  const isSpare = (copy: ActionLine): boolean => {
    const line = copy.carriedFrom !== null && lines.get(copy.id);
    return (
      !!line && contentOf(line) === contentOf(copy) && (!copy.confidential || line.confidential === true)
    );
  };
  let hasReturned = false;
  // A series that was merged into this one has a list of its own.
  for (const { meeting: list, kind, seriesId, actions } of registers) {
    if (kind !== 'tasks' || seriesId !== own.seriesId || !actions.some(isSpare)) continue;
    if (isReadOnly((await readMemory(library, list)).room)) continue;
    await editDocument(services, list, (doc) => {
      removeCopies(doc, readRegister(list, doc).actions.filter(isSpare));
      return true;
    });
    hasReturned = true;
  }
  return hasReturned;
}
