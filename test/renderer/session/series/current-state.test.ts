// @vitest-environment happy-dom
// Whatever copies, moves, deletes or searches an action item shows the state that All action items shows.

import { bool, create, int32, oneOf } from 'lib0/prng';
import { describe, expect, test } from 'vitest';
import { actionEntries, namesOf } from '../../../../renderer/features/actions/model/action-entry.ts';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { countDoneSince } from '../../../../renderer/session/library/use-registers.ts';
import { deleteSeries } from '../../../../renderer/session/series/edit-series.ts';
import { homeOfUpdates, keepUpdates } from '../../../../renderer/session/series/follow-up.ts';
import { leaveSeries, setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { rescueTasks, restoreWithTasks } from '../../../../renderer/session/series/rescue-tasks.ts';
import { editPerson } from '../../../../shared/doc/commands/people.ts';
import { writeUpdates } from '../../../../shared/doc/follow-up/updates.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import type { ActionUpdate } from '../../../../shared/domain/follow-up/updates.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { newId, present } from '../../../shared/doc/peers.ts';
import { action, ids } from '../../../shared/publish/sample-record.ts';
import { date, NEWS, retype, startDesk, weekly } from './desk.ts';

const FIRST = 'first' as MeetingId;
const TASKS = ['rent', 'keys', 'roof', 'bank'];
/** The first meeting does not list Olga. */
const PEOPLE = { marco: 'Marco', dana: 'Dana', olga: 'Olga' };

/** A series whose action items were updated at random: in their meeting, between meetings and in the next review. */
async function followedUp(seed: number) {
  const random = create(seed);
  const desk = await startDesk('2026-10-27');
  const { library, services } = desk;
  const lines = TASKS.map((id) => action(id, id, { assignees: ids('marco'), due: date('2026-11-01') }));
  await library.create((doc) => writeRecord(doc, weekly('2026-10-27', {}, lines)), { id: FIRST });
  const first = await desk.open(FIRST);
  const series = await setRepeat(services, first, parseRecurrence('2026-10-27/weekly/1'), new Set([NEWS]));
  await first.dispose();
  desk.clock.today = '2026-11-03';
  const second = await desk.open(occurrenceId(series, date('2026-11-03')));
  desk.start(second);
  await second.dispose();
  const list = await homeOfUpdates(services, FIRST);
  const written: ActionUpdate[] = [];
  const change = () =>
    oneOf<object>(random, [
      { field: 'status', to: oneOf(random, ['done', 'open', 'in-progress', 'cancelled']) },
      { field: 'due', to: bool(random) ? null : `2026-12-${int32(random, 10, 28)}` },
      { field: 'person', person: 'marco', to: null },
      {
        field: 'person',
        person: oneOf(random, ['dana', 'olga']),
        to: oneOf(random, ['assignees', 'helpers']),
      },
    ]);
  for (const home of [FIRST, list, second.id, list]) {
    const add = Array.from({ length: 5 }, () => {
      const update = {
        ...{ id: newId(), task: oneOf(random, TASKS), meeting: FIRST, by: '', date: desk.clock.today },
        ...{ at: services.now(), ...change(), ...(home === second.id && { inReview: true }) },
      } as ActionUpdate;
      const subject = (each: ActionUpdate) => [each.task, each.field, 'person' in each && each.person].join();
      const replaces = written.filter((each) => subject(each) === subject(update)).map(({ id }) => id);
      written.push(update);
      return { ...update, replaces };
    });
    const people = Object.entries(PEOPLE)
      .filter(([id]) => add.some((update) => 'person' in update && update.person === id))
      .map(([id, name]) => ({ id: id as never, name }));
    await desk.edit(home, (doc) => writeUpdates(doc, { add, people }));
  }
  /** The rows of All action items, of one meeting or of all. */
  const rows = async (meeting?: MeetingId) =>
    actionEntries((await readRegisters(library)).registers)
      .filter(({ of }) => !meeting || of.meeting === meeting)
      .map((row) => ({
        ...{ text: row.text, status: row.status, due: row.due },
        assignees: namesOf(row, row.assignees).toSorted(),
        helpers: namesOf(row, row.helpers).toSorted(),
      }))
      .sort((a, b) => a.text.localeCompare(b.text));
  const found = async (person?: string) =>
    (await library.search.find({ words: '', kind: 'action', person, limit: 99 })).meetings
      .flatMap(({ hits }) => hits)
      .map(({ line, outcome, due, people }) => JSON.stringify([line, outcome, due, people.toSorted()]))
      .sort();
  /** Search has each row once, and under each of its people. */
  const expectFound = async (): Promise<void> => {
    const all = (await rows()).map((row) => ({ ...row, people: [...row.assignees, ...row.helpers].sort() }));
    for (const person of [undefined, ...Object.values(PEOPLE)]) {
      const hits = all
        .filter(({ people }) => !person || people.includes(person))
        .map(({ text, status, due, people }) =>
          JSON.stringify([text, status, status === 'open' ? due : null, people]),
        );
      await expect.poll(() => found(person), { interval: 5 }).toEqual(hits.sort());
    }
  };
  return { ...desk, seriesId: series, second: second.id, rows, expectFound, now: await rows() };
}

describe.each([1, 2, 3])('after random updates with seed %i', (seed) => {
  test('search has the current state, also once the reviewing meeting is deleted', async () => {
    const { library, services, second, rows, expectFound, now } = await followedUp(seed);
    await expectFound();
    await keepUpdates(services, second);
    await library.remove(second);
    expect(await rows()).toEqual(now);
    await expectFound();
  });

  test('an exact copy has the current state, and keeps it when the original is deleted', async () => {
    const { library, services, rows, expectFound, now } = await followedUp(seed);
    const copy = await library.duplicate(FIRST);
    expect([await rows(FIRST), await rows(copy)]).toEqual([now, now]);
    await rescueTasks(services, FIRST);
    await library.remove(FIRST);
    expect(await rows(copy)).toEqual(now);
    await expectFound();
  });

  test('a meeting that leaves its series keeps the state, and has no series once that is deleted', async () => {
    const { library, services, seriesId, open, rows, expectFound, now } = await followedUp(seed);
    const first = await open(FIRST);
    await leaveSeries(services, seriesId, first);
    await first.dispose();
    expect(await rows()).toEqual(now);
    await deleteSeries(services, seriesId);
    await library.purge(seriesId);
    expect(await rows()).toEqual(now);
    expect((await readRegisters(library)).registers.map((of) => of.seriesId)).toEqual([undefined]);
    await expectFound();
  });

  test('action items that moved to the series are there once after their meeting is restored', async () => {
    const { library, services, rows, expectFound, now } = await followedUp(seed);
    await rescueTasks(services, FIRST);
    await library.remove(FIRST);
    // The second meeting has reviewed them all.
    expect(await rows()).toEqual(now);
    await expectFound();
    await library.restore(FIRST);
    expect(await rows()).toEqual(now);
    await expectFound();
    expect(await rows(await library.duplicate(FIRST))).toEqual(now);
  });

  test('a restored meeting has its moved action items again, with the updates since, and Home counts them', async () => {
    const { library, services, edit, tasks, rows } = await followedUp(seed);
    await rescueTasks(services, FIRST);
    await library.remove(FIRST);
    const { of, history = [] } = present((await tasks()).find(({ id }) => id === 'rent'));
    const made = { task: 'rent', meeting: of.meeting, by: '', date: '2026-11-04', at: services.now() };
    const replaces = history.flatMap(({ update }) => (update.field === 'status' ? update.id : []));
    const tick = { ...made, id: newId(), replaces, field: 'status', to: 'done' } as never;
    await edit(of.meeting, (doc) => writeUpdates(doc, { add: [tick] }));
    await edit(of.meeting, (doc) => retype(doc, { item: 'tasks' as never, id: 'roof' }, 'roof tiles'));
    const moved = await rows();
    expect(moved).toContainEqual(expect.objectContaining({ text: 'rent', status: 'done' }));

    const { undo } = await restoreWithTasks(services, FIRST);
    expect(await rows()).toEqual(moved);
    expect(await rows(FIRST)).toEqual(moved.filter(({ text }) => text !== 'roof tiles'));
    const done = moved.filter(({ status }) => status === 'done');
    expect(countDoneSince(await readRegisters(library)).get(FIRST)).toBe(done.length);
    await undo();
    expect([await rows(), await rows(FIRST)]).toEqual([moved, []]);
  });
});

test('a note moves with its action item, and is found once', async () => {
  const { library, services, edit } = await followedUp(1);
  const made = { task: 'rent', meeting: FIRST, by: '', date: '2026-11-03', at: services.now(), replaces: [] };
  const add = TASKS.map((task) => ({ ...made, id: newId(), task, field: 'note', to: 'Phoned' }) as never);
  await edit(FIRST, (doc) => writeUpdates(doc, { add }));
  await rescueTasks(services, FIRST);
  await expect.poll(async () => (await library.search.find({ words: 'phoned', limit: 9 })).total).toBe(4);
});

test('a new surname finds the action items of earlier meetings, and so does the old one', async () => {
  const { library, seriesId, edit, rows, expectFound } = await followedUp(2);
  const count = async (words: string) =>
    (await library.search.find({ words, kind: 'action', limit: 9 })).total;
  await expectFound();
  const before = await count('marco');
  expect(before).toBeGreaterThan(0);
  await edit(seriesId, (doc) => editPerson(doc, 'marco' as never, { name: 'Mark Holt' }));
  expect((await rows()).filter(({ assignees }) => assignees.includes('Mark Holt'))).toHaveLength(before);
  await expect.poll(() => Promise.all([count('holt'), count('marco')])).toEqual([before, before]);
  expect(await rows(await library.duplicate(FIRST))).toEqual(await rows(FIRST));
  expect(await library.search.people()).toContain('Mark Holt');
});

test('a name that was changed in one later meeting only stays there', async () => {
  const { library, second, edit } = await followedUp(1);
  await edit(second, (doc) => editPerson(doc, 'marco' as never, { name: 'Mark Holt' }));
  const { registers } = await readRegisters(library);
  expect(registers.flatMap(({ people }) => people.flatMap(({ currentName }) => currentName ?? []))).toEqual(
    [],
  );
});
