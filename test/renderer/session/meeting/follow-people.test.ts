import { expect, onTestFinished, test, vi } from 'vitest';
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

test('a guest of a meeting whose date is past is listed as soon as it is moved to today', async () => {
  testPage();
  const desk = await startDesk('2026-10-28');
  const open = await desk.open(await desk.library.create((doc) => writeRecord(doc, weekly('2026-10-27'))));
  const room = createStore(() => ({ room: { guest: true } as Room | null }));
  // Its own store, so that no change of the library's lists causes the check.
  const meeting = createStore(() => open.meeting.getState());
  const onChecked = vi.fn();
  onTestFinished(followPeople(desk.services, { ...open, meeting, sync: { ...open.sync, room } }, onChecked));
  await expect.poll(() => onChecked.mock.calls.length).toBeGreaterThan(0);
  expect(open.meeting.getState().people).toHaveLength(2);
  meeting.setState({ days: weekly('2026-10-28').days });
  await expect.poll(() => open.meeting.getState().people.at(-1)?.name).toBe('Mara Okafor');
});
