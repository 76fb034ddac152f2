import { beforeEach, expect, test, vi } from 'vitest';
import { inheritSeries } from '../../../../renderer/session/access/series-link.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { readSetting } from '../../../../shared/settings/settings.ts';
import { testPage } from '../test-session.ts';
import { eventually, startTeam } from './team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

function signal() {
  let resolve = (): void => {};
  const promise = new Promise<void>((done) => {
    resolve = done;
  });
  return { promise, resolve };
}

const isJoining = (change: (kept: unknown) => unknown): boolean => String(change([])) !== '';

test('the owner can edit and share a meeting of a series again after its sharing has stopped', async () => {
  const { ana, ben, id, open, invite } = await startTeam();
  await open.sync.inviteFor({ role: 'edit', scope: 'series' });
  const { settings } = ana.library;
  await eventually(() => settings.get('series.taken')).toContain(id);
  const next = await ana.create('next' as MeetingId);
  await inheritSeries(ana.library, id, next);
  await eventually(() => settings.get('series.taken')).toContain(next);

  // The series gets new keys first. Hold its new watcher halfway through the list until the meeting has left its room.
  const [halfway, stopped] = [signal(), signal()];
  const update = settings.update.bind(settings);
  vi.spyOn(settings, 'update').mockImplementation(async (key, change) => {
    if (key === 'series.taken' && isJoining(change)) {
      halfway.resolve();
      await stopped.promise;
    }
    if (key === `room:${id}` && !readSetting(`room:${id}`, change(await settings.get(key))).room)
      await halfway.promise;
    return update(key, change);
  });
  await open.sync.stopSharing();
  stopped.resolve();
  const third = await ana.create('third' as MeetingId);
  await inheritSeries(ana.library, next, third);
  await eventually(() => ana.room(third)).not.toBeNull();

  expect(await ana.room(id)).toBeNull();
  expect((await ana.write(id, 'mine')).ok).toBe(true);
  await ben.join(await open.sync.share(invite.relays));
  await eventually(() => ben.words(id)).toBe('mine');
});
