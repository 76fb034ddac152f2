import { expect, test } from 'vitest';
import { createSettings } from '../../../../renderer/storage/settings.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { present } from '../../../shared/doc/peers.ts';
import { testDisk } from '../../storage/test-disk.ts';
import { newId, testPage } from '../test-session.ts';
import { eventually, startDevice, startServer } from './team.ts';

test('Save again stores a link that was shown but had not reached the cleared database', async () => {
  testPage();
  let time = Date.UTC(2030, 0, 1);
  const now = (): Instant => ++time as Instant;
  const [disk, id] = [testDisk(now), newId() as MeetingId];
  const [server, device] = await Promise.all([startServer(), startDevice('Ana', now, disk.place)]);
  await device.create(id);
  const { sync, saving } = await device.open(id);
  device.library.settings.update = () => Promise.reject(new Error('refused'));
  await expect(sync.share([server.address])).rejects.toThrow('refused');
  const { invite } = present(sync.room.getState().room);
  disk.copies.clear();
  await disk.loseDatabase();
  await eventually(() => saving.getState().problem?.code).toBe('cleared');
  await device.library.storeAgain();
  const { room } = await disk.withDb((db) => createSettings(db).get(`room:${id}`));
  expect(room?.invite).toEqual(invite);
});
