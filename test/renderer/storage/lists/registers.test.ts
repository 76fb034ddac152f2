import { expect, onTestFinished, test, vi } from 'vitest';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { putDerived } from '../../../../renderer/storage/lists/derived.ts';
import { watchMeetings } from '../../../../renderer/storage/lists/meeting-index.ts';
import type { MeetingFacts } from '../../../../renderer/storage/lists/meeting-summary.ts';
import { type AllRegisters, watchRegisters } from '../../../../renderer/storage/lists/registers.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { line, register } from '../../features/actions/action-rows.ts';
import { openTestDb, testClock } from '../test-db.ts';

/** Registers of two meetings as a screen follows them. */
async function watched() {
  const db = await openTestDb();
  const { now } = testClock();
  let through = 0;
  const save = async (id: string, ...texts: readonly string[]) => {
    through += 1;
    const actions = texts.map((text) => line(text));
    const summary = { updatedAt: now(), live: null } as MeetingFacts;
    const derived = { summary, register: register(id, { actions }), passages: [], files: [] };
    await putDerived(db, id as MeetingId, through, derived);
  };
  for (const id of ['May', 'March'] as MeetingId[]) {
    await db.meetings.add({ id, createdAt: now(), deletedAt: null });
    await save(id, `${id} 1`);
  }
  const told: AllRegisters[] = [];
  onTestFinished(watchRegisters(db, (all) => told.push(all), console.error));
  await vi.waitUntil(() => told.length === 1);
  const texts = () => told.at(-1)?.registers.flatMap(({ actions }) => actions.map(({ text }) => text));
  const may = () => told.map(({ registers }) => registers.find(({ title }) => title === 'May'));
  return { db, save, told, texts, may };
}

test('a change of one meeting leaves the registers of the others the same objects', async () => {
  const { save, told, texts, may } = await watched();
  await save('March', 'March 1', 'March 2');
  await vi.waitUntil(() => told.length === 2);
  expect(texts()).toEqual(['March 1', 'March 2', 'May 1']);
  expect(may()[1]).toBe(may()[0]);
});

test('nothing is told where a meeting was saved and its register says the same', async () => {
  const { db, save, told, texts, may } = await watched();
  await save('May', 'May 1');
  await db.meetings.update('March' as MeetingId, { deletedAt: 1 as never });
  await vi.waitUntil(() => told.length > 1);
  expect([told.length, texts()]).toEqual([2, ['May 1']]);
  expect(may()[1]).toBe(may()[0]);
});

test('a list reads only the rows that have changed, and always ends up as a fresh one', async () => {
  const { db, save } = await watched();
  const lists: (readonly unknown[])[] = [];
  const fresh = () => listMeetings({ watch: (onChange) => watchMeetings(db, onChange, console.error) });
  const settle = async () => {
    const now = await fresh();
    await vi.waitFor(() => expect(lists.at(-1)).toEqual(now));
    return now.length;
  };
  onTestFinished(watchMeetings(db, (list) => lists.push(list), console.error));
  expect(await settle()).toBe(2);
  const ids = Array.from({ length: 60 }, (_, at) => `m${at}` as MeetingId);
  await db.meetings.bulkAdd(ids.map((id) => ({ id, createdAt: 0 as never, deletedAt: null })));
  await Promise.all(ids.map((id) => save(id)));
  expect(await settle()).toBe(62);

  const read = vi.fn((row) => row);
  db.summaries.hook('reading', read);
  const count = lists.length;
  await save('May', 'May 2');
  await vi.waitUntil(() => lists.length > count);
  expect(new Set(read.mock.calls.map(([row]) => row.id))).toEqual(new Set(['May']));

  await db.meetings.bulkDelete(ids.slice(0, 3));
  expect(await settle()).toBe(59);
  await db.summaries.clear();
  expect(await settle()).toBe(0);
});
