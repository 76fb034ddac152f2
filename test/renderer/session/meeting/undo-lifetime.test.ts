import { beforeEach, expect, test, vi } from 'vitest';
import { addDay, removeDay } from '../../../../shared/doc/commands/days.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { newId, startTestSession, testPage } from '../test-session.ts';

beforeEach(() => {
  testPage();
});

test('undo and redo go on after the meeting was left, and reach the disk', async () => {
  const { open, library, id } = await startTestSession();
  const first = await open();
  const client = first.doc.clientID;
  editMeta(first.doc, { title: 'Renamed' });
  const removed = addDay(first.doc, newId, { date: '2026-03-10' as CalendarDate });
  addDay(first.doc, newId, { date: '2026-03-11' as CalendarDate });
  removeDay(first.doc, removed);
  void first.dispose();

  const second = await open();
  const dates = () => second.meeting.getState().days.map(({ date }) => date);
  expect(second.doc.clientID, 'peers know a session by it').not.toBe(client);
  second.undo.undo();
  expect(dates()).toEqual(['2026-03-10', '2026-03-11']);
  second.undo.undo();
  second.undo.undo();
  expect(dates()).toEqual([]);
  second.undo.undo();
  await second.dispose();
  expect(await library.read(id)).toMatchObject({ meta: { title: 'Planning' }, days: [] });

  const third = await open();
  third.undo.redo();
  third.undo.redo();
  expect(third.meeting.getState()).toMatchObject({ meta: { title: 'Renamed' }, days: [{ id: removed }] });
});

test('what was written elsewhere meanwhile is there, and is not undone', async () => {
  const { open } = await startTestSession();
  const [first, other] = [await open(), await open()];
  editMeta(first.doc, { title: 'Mine' });
  await first.dispose();
  editMeta(other.doc, { series: 'Theirs' });
  await vi.waitUntil(() => other.saving.getState().state === 'saved');

  const second = await open();
  expect([second.undo.undo(), second.undo.undo()]).toEqual([true, false]);
  expect(second.meeting.getState().meta).toMatchObject({ title: 'Planning', series: 'Theirs' });
});

test('a meeting that was replaced on the disk starts afresh', async () => {
  const { open, db } = await startTestSession();
  const original = await db.updates.toArray();
  const first = await open();
  editMeta(first.doc, { title: 'Gone with the restore' });
  await first.dispose();
  await db.updates.clear();
  await db.updates.bulkAdd(original);

  const second = await open();
  expect(second.meeting.getState().meta.title).toBe('Planning');
  expect(second.undo.undo()).toBe(false);
});
