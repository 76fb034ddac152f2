// Closed sessions through the rarer changes of who has a meeting.

import { beforeEach, expect, test, vi } from 'vitest';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { addDevice, lose } from '../access/own-devices.ts';
import { eventually, startDevice, startServer } from '../access/team.ts';
import { arrived, memberOf, SERIES } from '../access/weekly-team.ts';
import { date, NEWS } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import {
  boardRecord,
  closeFor,
  done,
  note,
  onDisk,
  PAY,
  readersOf,
  readOn,
  sessionOf,
  shownIn,
  startBoard,
  stateOf,
} from './board.ts';

vi.setConfig({ testTimeout: 180_000 });
beforeEach(() => void testPage());

test.each(['owner', 'member'])(
  'D192: a device that the %s has lost reads nothing more of a session, and its user goes on',
  async (who) => {
    const { ana, id, open, others } = await startBoard(['Ben']);
    const [user, other] = who === 'owner' ? [ana, others[0]] : [others[0], ana];
    const theirs = who === 'owner' ? open : await user.open(id);
    const session = await closeFor(open, ['Ben']);
    const phone = await addDevice(user);
    await eventually(() => readOn(phone, id)).toEqual(['zqTitle']);
    const secretOn = async (device: typeof ana) => (await device.room(session.id))?.invite.secret.join();
    const known = await secretOn(phone);
    await lose(user, phone);
    await eventually(() => secretOn(user)).not.toBe(known);
    await eventually(async () => (await secretOn(other)) === (await secretOn(user))).toBe(true);
    note(await sessionOf(theirs), 'zqAfter');
    await eventually(() => readOn(other, id)).toEqual(['zqAfter', 'zqTitle']);
    await eventually(() => readersOf(open)).toEqual(['Ana Ben']);
    expect(await onDisk(phone)).toEqual(['zqTitle']);
  },
);

test('a viewer who is ticked reads the session and cannot write in it, and resetting the links keeps its readers', async () => {
  const { id, open, admit } = await startBoard([]);
  const viewer = await admit('Vi', await open.sync.inviteFor({ role: 'view', scope: 'meeting' }));
  const session = await closeFor(open, ['Vi']);
  const hers = await viewer.open(id);
  await open.sync.changeAccess({});
  await eventually(async () => (await viewer.room(id))?.leftRooms).toHaveLength(1);
  note(session, 'zqAfter');
  await eventually(async () => shownIn(await sessionOf(hers))).toEqual(['zqAfter', 'zqTitle']);
  expect((await sessionOf(hers)).access.getState()).toEqual({ kind: 'read-only', reason: 'view-only' });
  expect(readersOf(open)).toEqual(['Ana Vi']);
});

test('D193: a standing item that is closed before the series is shared admits a chosen person in one press, for every meeting', async () => {
  const [server, ana, ben] = [await startServer(), await startDevice('Ana'), await startDevice('Ben')];
  const id = await ana.library.create((doc) => writeRecord(doc, boardRecord()));
  const open = await ana.open(id);
  const series = await setRepeat(
    ana.services,
    open,
    parseRecurrence('2030-01-01/weekly/1'),
    new Set([NEWS, PAY]),
  );
  const session = await closeFor(open, ['Ben']);
  await open.sync.share([server.address]);
  await ben.join(await open.sync.inviteFor(SERIES));
  await Promise.all([arrived(ben, id, series), memberOf(ana, id, 'Ben')]);
  const awaited = () => stateOf(open)?.sessions[0]?.awaited ?? [];
  await eventually(awaited).toMatchObject([{ name: 'Ben', role: 'edit' }]);
  expect(await onDisk(ben)).toEqual([]);
  await done(
    open.closed.add(
      session.id,
      awaited().map((each) => each.id),
      'series',
    ),
  );
  await eventually(async () => [await readOn(ben, id), await readOn(ben, series)]).toEqual([
    ['zqTitle'],
    ['zqTitle'],
  ]);
  const next = await ben.open(occurrenceId(series, date('2030-01-08')));
  await done(next.closed.start(PAY));
  note(await sessionOf(next), 'zqBen');
  await eventually(() => readOn(ana, next.id)).toEqual(['zqBen', 'zqTitle']);
});
