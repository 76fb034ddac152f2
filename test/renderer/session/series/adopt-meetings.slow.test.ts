// Meetings as releases before 0.3 left them: a name, a rule in each, and copies of the open tasks.

import { beforeEach, expect, test } from 'vitest';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { updateMemory } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { adoptMeetings } from '../../../../renderer/session/series/adopt-meetings.ts';
import { findLaterIn } from '../../../../renderer/session/series/later-action.ts';
import { leaveSeries } from '../../../../renderer/session/series/repeat.ts';
import { listSeries } from '../../../../renderer/session/series/series-list.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { seedRecord } from '../../../../shared/doc/seed-record.ts';
import type { ActionId, MeetingId } from '../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { collectRegisters } from '../../../../shared/domain/registers/registers.ts';
import { duplicateOf } from '../../../../shared/domain/series/conflicts.ts';
import { nextMeetingId, occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { action, ids } from '../../../shared/publish/sample-record.ts';
import { testPage } from '../test-session.ts';
import { date, NEWS, retype, startDesk, weekly } from './desk.ts';

const FIRST = 'first' as MeetingId;
const SECOND = nextMeetingId(FIRST);
const THIRD = nextMeetingId(SECOND);
const DATES = ['2026-10-27', '2026-11-03', '2026-11-10'];
const PAY = { item: NEWS, id: 'pay' };

beforeEach(() => void testPage());

async function released(weeks: number, today = '2026-10-28') {
  const desk = await startDesk(today);
  for (const [week, id] of [FIRST, SECOND, THIRD].slice(0, weeks).entries()) {
    const on = DATES[week] ?? '';
    const task = action('pay', 'pay $500', {
      assignees: ids('marco'),
      carriedFrom: week ? 'Weekly, 27 October' : null,
    });
    // The first was published before it had a series.
    const record = weekly(on, { series: week ? 'Weekly' : '', repeat: `${on}/weekly/1` }, [task]);
    await desk.library.create((doc) => (week ? seedRecord : writeRecord)(doc, record), { id });
  }
  const adopt = async () => {
    await adoptMeetings(desk.services);
    return listSeries(await listMeetings(desk.library));
  };
  const share = async (id: MeetingId, link: number | null, guest: boolean) => {
    const key = (fill: number) => ({
      secret: new Uint8Array(32).fill(fill),
      owner: new Uint8Array(32).fill(9),
    });
    const invite = {
      ...key(7),
      meeting: id,
      title: '',
      relays: ['ws://relay.test/signal'],
      ...(link && { series: key(link) }),
    };
    await updateMemory(desk.library, id, () => ({
      room: { invite, joinedAt: 1 as Instant, offline: true, ...(guest && { guest }) },
    }));
  };
  return { ...desk, adopt, share };
}

test('they become one series without being written to, and a planned meeting is the occurrence of its date', async () => {
  const { adopt, library, next } = await released(2);
  const ends = () => Promise.all([FIRST, SECOND].map(library.logEnd));
  const before = await ends();
  const [series, ...others] = await adopt();
  const id = series?.key as MeetingId;
  expect([series?.name, series?.meetings.length, others]).toEqual(['Weekly', 2, []]);
  const written = await library.logEnd(id);
  await adopt();
  expect([await ends(), await library.logEnd(id)]).toEqual([before, written]);
  expect(await next(id, '2026-10-28')).toMatchObject({ id: SECOND });
  expect(await next(id, '2026-11-04')).toMatchObject({ date: '2026-11-10', meeting: null });

  // An older app that was offline has planned one more.
  await library.create(
    (doc) => seedRecord(doc, weekly('2026-11-10', { series: 'Weekly', repeat: '2026-11-10/weekly/1' })),
    { id: THIRD },
  );
  await adopt();
  expect(await next(id, '2026-11-04')).toMatchObject({ id: THIRD });
});

test('an older app that plans a date which somebody has written in makes a duplicate, and both meetings say so', async () => {
  const { adopt, library, open, services } = await released(1);
  const id = (await adopt())[0]?.key as MeetingId;
  const occurrence = occurrenceId(id, date('2026-11-03'));
  const duplicates = async () => {
    const all = await listMeetings(library);
    return all.flatMap((each) => duplicateOf(each, all)?.id ?? []).sort();
  };
  const meeting = await open(occurrence);
  editItem(meeting.doc, NEWS, { title: 'Prepared' });
  await meeting.dispose();
  expect(await duplicates()).toEqual([]);
  const planned = weekly('2026-11-03', { series: 'Weekly', repeat: '2026-11-03/weekly/1' });
  await library.create((doc) => seedRecord(doc, planned), { id: SECOND });
  await adopt();
  expect(await duplicates()).toEqual([occurrence, SECOND].sort());
  await leaveSeries(services, id, await open(SECOND));
  await adopt();
  expect(await duplicates()).toEqual([]);
});

test('a series that was ended by deleting its next meeting stays ended', async () => {
  const { adopt, library, next } = await released(3);
  await library.remove(THIRD);
  const [series] = await adopt();
  expect(await next(series?.key as MeetingId, '2026-11-04')).toBeNull();
});

test('devices with one series link derive one id, whichever meetings they have', async () => {
  const [host, guest] = [await released(3), await released(3)];
  await guest.library.purge(FIRST);
  for (const id of [SECOND, THIRD]) {
    await host.share(id, 1, false);
    await guest.share(id, 1, true);
  }
  expect((await guest.adopt())[0]?.document, 'a guest first reads what the link lists').toBeNull();
  await guest.library.settings.put('series.taken', [SECOND, THIRD]);
  const [[ours], [theirs]] = [await host.adopt(), await guest.adopt()];
  expect([theirs?.document?.id, ours?.meetings.length]).toEqual([ours?.key, 3]);
});

test("another team's meeting of the same name stays out", async () => {
  const { adopt, share, library } = await released(2);
  const foreign = await library.create((doc) =>
    writeRecord(doc, weekly('2026-10-29', { series: 'Weekly', repeat: '2026-10-29/weekly/1' })),
  );
  await share(foreign, null, true);
  expect((await adopt()).map(({ document, meetings }) => [document !== null, meetings.length])).toEqual([
    [true, 2],
    [false, 1],
  ]);
});

test('the copies of a task are one: the latest edit counts, and other wordings become notes', async () => {
  const { adopt, edit, tasks, library } = await released(3, '2026-11-11');
  await adopt();
  const shown = async () =>
    (await tasks()).map(({ of, text, status, progress }) => [
      of.meeting,
      text,
      status,
      ...progress.map((note) => note.text),
    ]);
  expect(await shown()).toEqual([[FIRST, 'pay $500', 'open']]);
  await edit(FIRST, (doc) => retype(doc, PAY, 'pay $5000'));
  expect(await shown()).toEqual([[FIRST, 'pay $5000', 'open']]);
  await edit(SECOND, (doc) => retype(doc, PAY, 'pay $50'));
  expect(await shown()).toEqual([[SECOND, 'pay $50', 'open', 'Marco: pay $5000']]);
  expect(
    (await findLaterIn(library, FIRST, { ownZone: 'UTC' as TimeZone, zoneChoice: 'own' })('pay'))?.href,
  ).toContain(SECOND);
  await edit(THIRD, (doc) => editAction(doc, NEWS, 'pay' as ActionId, { status: 'done' }));
  expect(await shown()).toEqual([[THIRD, 'pay $500', 'done', 'Marco: pay $5000', 'Marco: pay $50']]);
  await library.remove(FIRST);
  await library.remove(THIRD);
  expect(await shown()).toEqual([[SECOND, 'pay $50', 'open']]);
});

test('before its meeting, a copy takes the mark of its origin, and gives way to a correction', async () => {
  const { adopt, edit, open, review } = await released(2);
  await adopt();
  const second = await open(SECOND);
  const copies = () => collectRegisters(readRecord(second.doc)).actions.map(({ text }) => text);
  expect([copies(), (await review(second)).tasks]).toEqual([['pay $500'], []]);
  await edit(FIRST, (doc) => editItem(doc, NEWS, { confidential: true }));
  await expect.poll(() => agendaItems(readRecord(second.doc).days)[0]?.confidential).toBe(true);
  await edit(FIRST, (doc) => retype(doc, PAY, 'pay $5000'));
  await expect.poll(copies).toEqual([]);
  expect((await review(second)).tasks.map(({ text }) => text)).toEqual(['pay $5000']);
});
