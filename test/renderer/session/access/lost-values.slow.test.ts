import { beforeEach, expect, test, vi } from 'vitest';
import { stripWords } from '../../../../renderer/features/share/merges/strip-words.ts';
import { isArriving } from '../../../../renderer/session/library/rooms/room-memory.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { addDay } from '../../../../shared/doc/commands/days.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { eraseDeletedText } from '../../../../shared/doc/erase.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { date, newId } from '../../../shared/doc/peers.ts';
import { testPage } from '../test-session.ts';
import { type Device, eventually, startDevice, startTeam } from './team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

const titleOn = (device: Device, id: MeetingId): Promise<string | null> =>
  device.library.read(id).then(
    ({ meta }) => meta.title,
    () => null,
  );
const waitingOn = (device: Device, id: MeetingId) => device.library.settings.get(`lostValues.${id}`);
const noticesIn = ({ sync }: OpenMeeting) =>
  sync.merges.getState().merges.map((merge) => stripWords({ kind: 'merged', merge }));

/** Ben renames the meeting offline and closes it. Ana's title wins, and reaches him in the background. */
async function loseTitle() {
  const { ana, ben, id, open, invite } = await startTeam();
  addDay(open.doc, newId, { date: date('2030-01-08') });
  editMeta(open.doc, { title: 'Budget' });
  await ben.join(invite);
  await eventually(() => titleOn(ben, id)).toBe('Budget');
  await eventually(async () => isArriving(await ben.memory(id))).toBe(false);
  ben.setNetwork(false);
  const edited = await ben.edit(id, (doc) => {
    // The lower client id loses.
    doc.clientID = 1;
    editMeta(doc, { title: 'Finances' });
    return true;
  });
  expect(edited).toMatchObject({ ok: true });
  editMeta(open.doc, { title: 'Costs' });
  ben.setNetwork(true);
  await eventually(() => titleOn(ben, id)).toBe('Costs');
  return { ana, ben, id, open };
}

test('a title that lost in background sync is reported once when its writer next opens the meeting, also after a restart', async () => {
  const { ben, id } = await loseTitle();
  await eventually(() => waitingOn(ben, id)).toHaveLength(1);
  await ben.quit();
  const restarted = await startDevice('Ben', undefined, ben.place);
  const his = await restarted.open(id);
  const stop = his.sync.reportLostValues();
  await eventually(() => noticesIn(his)).toEqual([
    { lead: '', text: 'Title: “Finances” was replaced by “Costs”, which someone entered without seeing it.' },
  ]);
  stop();
  expect(his.sync.merges.getState().merges).toMatchObject([
    { authors: ['Ana'], changes: [{ before: 'Finances', after: 'Costs' }] },
  ]);
  expect(await waitingOn(restarted, id)).toEqual([]);
});

test('a lost title that waits to be reported goes with an erasure', async () => {
  const { ana, ben, id, open } = await loseTitle();
  await eventually(() => waitingOn(ben, id)).toHaveLength(1);
  eraseDeletedText(open.doc, ana.services.now());
  await eventually(() => waitingOn(ben, id)).toEqual([]);
});
