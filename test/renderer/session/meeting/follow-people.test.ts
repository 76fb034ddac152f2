import { expect, onTestFinished, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { followPeople } from '../../../../renderer/session/meeting/people/follow-people.ts';
import { NOT_SHARED } from '../../../../renderer/session/meeting/room/status.ts';
import type { Room, SyncStatus } from '../../../../renderer/session/sync-types.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { startDesk, weekly } from '../series/desk.ts';
import { testPage } from '../test-session.ts';

test('a guest is listed only once the whole meeting has arrived', async () => {
  testPage();
  const desk = await startDesk('2026-10-27');
  const open = await desk.open(await desk.library.create((doc) => writeRecord(doc, weekly('2026-10-27'))));
  const status = createStore<SyncStatus>(() => ({ ...NOT_SHARED.status, state: 'connecting' }));
  const room = createStore(() => ({ room: { guest: true } as Room | null }));
  const seen: string[] = [];
  const guest = { ...open, sync: { ...open.sync, status, room } };
  onTestFinished(followPeople(desk.services, guest, () => seen.push(status.getState().state)));
  room.setState({ room: { guest: true } as Room });
  await desk.tasks();
  expect(open.meeting.getState().people).toHaveLength(2);
  status.setState({ state: 'live' });
  await expect.poll(() => seen[0]).toBe('live');
  expect(open.meeting.getState().people.at(-1)).toMatchObject({ name: 'Mara Okafor', kind: 'attendee' });
});
