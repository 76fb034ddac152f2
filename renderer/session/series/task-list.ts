// Tasks outside a meeting. A task list is a document with two items, one of them confidential, whose lines are the tasks.

import type * as Y from 'yjs';
import { appendBlocks } from '../../../shared/doc/commands/append-action.ts';
import { addPerson } from '../../../shared/doc/commands/people.ts';
import { command } from '../../../shared/doc/entity.ts';
import { copyNoteMarks } from '../../../shared/doc/follow-up/old-notes.ts';
import { writeUpdates } from '../../../shared/doc/follow-up/updates.ts';
import { findEntity } from '../../../shared/doc/locate.ts';
import { seedRecord } from '../../../shared/doc/seed-record.ts';
import { labelDisputes } from '../../../shared/domain/disputes.ts';
import type { ActionId, MeetingId } from '../../../shared/domain/ids.ts';
import { storedReference } from '../../../shared/domain/registers/references.ts';
import type { PersonLine } from '../../../shared/domain/registers/register-lines.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { isFinished, type Task, tasksOf } from '../../../shared/domain/registers/tasks.ts';
import { timedId } from '../../../shared/domain/run/line-time.ts';
import { taskListId } from '../../../shared/domain/series/next-id.ts';
import { heldReviewsOf } from '../../../shared/domain/series/review.ts';
import { type Registers, seriesOfMeeting } from '../../../shared/domain/series/series-registers.ts';
import { SECRET_TASKS, TASKS, taskListRecord } from '../../../shared/domain/series/task-list.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import type { ActionItemNode } from '../../../shared/text/rich-text.ts';
import { listMeetings, readRegisters } from '../library/read-library.ts';
import { createDerived, editDocument, type SeriesServices, todayIn } from './series-services.ts';

export interface NewTask {
  readonly text: string;
  readonly assignees: readonly PersonLine[];
  readonly due: CalendarDate | null;
}

/** Creates or restores the list of a series, or with `null` this device's own. */
export async function ensureTaskList(services: SeriesServices, series: MeetingId | null): Promise<MeetingId> {
  const id = taskListId(series);
  const all = await listMeetings(services.library);
  const known = all.find((each) => each.id === id);
  const name = all.find((each) => each.id === series)?.series ?? '';
  const record = taskListRecord(series, name, todayIn(services, null), services.now());
  if (!known || known.waiting) await createDerived(services, id, series, (doc) => seedRecord(doc, record));
  else if (known.deletedAt !== null) await services.library.restore(id);
  return id;
}

async function editList(
  services: SeriesServices,
  series: MeetingId | null,
  people: readonly PersonLine[],
  act: (doc: Y.Doc) => boolean,
): Promise<void> {
  await editDocument(services, await ensureTaskList(services, series), (doc) =>
    command(doc, () => {
      for (const { id, name, shortName, email } of people)
        if (!findEntity(doc, 'people', id))
          addPerson(doc, () => id, { name, email, kind: 'named', ...(shortName && { shortName }) });
      return act(doc);
    }),
  );
}

/** To a series, where everybody in it sees the task, or with `null` to this device's own list. */
export async function addTask(
  services: SeriesServices,
  series: MeetingId | null,
  { text, assignees, due }: NewTask,
): Promise<ActionId> {
  const id = timedId(services.newId(), services.now()) as ActionId;
  const action: ActionItemNode = {
    type: 'actionItem',
    attrs: {
      id,
      due,
      assignees: assignees.map((each) => each.id),
      helpers: [],
      status: 'open',
      deferredTo: null,
      carriedFrom: null,
    },
    content: [{ type: 'paragraph', content: [{ type: 'text', text }] }],
  };
  await editList(services, series, assignees, (doc) => appendBlocks(doc, TASKS, [action]));
  return id;
}

/** The tasks of a meeting that are open, that would be open again without it, or that the minutes of another review. */
export function neededTasksIn(services: SeriesServices, all: Registers, meeting: MeetingId): readonly Task[] {
  const series = seriesOfMeeting(all, meeting, undefined);
  const reviews = series ? heldReviewsOf(meeting, series, todayIn(services, null)) : [];
  const reviewed = new Set(reviews.flatMap(({ tasks }) => tasks.map(({ id }) => id)));
  return tasksOf(all.registers).filter(
    (task) =>
      task.of.meeting === meeting &&
      (!isFinished(task) ||
        reviewed.has(task.id) ||
        (isFinished(task.agreed ?? task) && !isFinished(task.origin.line))),
  );
}

/** Before the meeting is deleted. The tasks keep their ids, and say where they arose. */
export async function moveTasksToSeries(services: SeriesServices, meeting: MeetingId): Promise<void> {
  const tasks = neededTasksIn(services, await readRegisters(services.library), meeting);
  const [first] = tasks;
  if (!first?.of.seriesId) return;
  const record = labelDisputes(await services.library.read(meeting));
  const lines = new Map(collectRegisters(record).actions.map(({ action }) => [action.attrs.id, action]));
  const moved = (confidential: boolean): readonly ActionItemNode[] =>
    tasks.flatMap((task) => {
      const line = Boolean(task.confidential) === confidential && lines.get(task.id);
      return line ? { ...line, attrs: { ...line.attrs, carriedFrom: storedReference(task) } } : [];
    });
  const named = new Set(
    tasks
      .flatMap((task) => [task, task.agreed ?? task])
      .flatMap(({ assignees, helpers, progress }) => [
        ...assignees,
        ...helpers,
        ...progress.map(({ by }) => by),
        ...progress.flatMap(({ change }) =>
          [change?.before.assignees ?? [], change?.before.helpers ?? []].flat(),
        ),
      ]),
  );
  await editList(
    services,
    first.of.seriesId,
    first.of.people.filter(({ id }) => named.has(id)),
    (doc) => {
      copyNoteMarks(doc, record);
      writeUpdates(doc, {
        add: record.updates?.filter(({ task }) => tasks.some(({ id }) => id === task)) ?? [],
      });
      return appendBlocks(doc, TASKS, moved(false)) && appendBlocks(doc, SECRET_TASKS, moved(true));
    },
  );
}
