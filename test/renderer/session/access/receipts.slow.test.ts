// A relay without a disk stands for one on this computer: neither is another disk.

import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { startRelay } from '../../../../electron/relay/server.ts';
import { unsentIn } from '../../../../renderer/session/library/rooms/room-memory.ts';
import { testPage } from '../test-session.ts';
import { eventually, remoteAddress, startDevice } from './team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

async function start(fileSize: number) {
  const relay = await startRelay({ host: '127.0.0.1', port: 0, app: null });
  onTestFinished(relay.close);
  const [ana, ben] = [await startDevice('Ana'), await startDevice('Ben')];
  const open = await ana.open(await ana.create());
  const invite = await open.sync.share([remoteAddress(relay.port)]);
  const sha256 = await ana.attach(open, new File([new Uint8Array(fileSize)], 'Slides.pdf'));
  await ana.write(open.id, 'word');
  return { ana, ben, open, invite, sha256, id: open.id };
}

test('an open meeting is synced once a colleague has it in the background', async () => {
  const { ana, ben, open, invite, id } = await start(100);
  await ben.join(invite);
  await eventually(() => ben.words(id)).toBe('word');
  await eventually(open.sync.status.getState).toMatchObject({ unsent: 0, unsentFiles: 0, peers: 0 });
  await ana.synced(id);
});

test('a meeting that is not open is synced once a colleague has it, but not while a file has no copy', async () => {
  const { ana, ben, open, invite, id, sha256 } = await start(2_200_000);
  await open.dispose();
  await ben.join(invite);
  await eventually(() => ben.words(id)).toBe('word');
  const small = await ana.create();
  const other = await ana.open(small);
  const otherInvite = await other.sync.share(invite.relays);
  await other.dispose();
  await ben.join(otherInvite);
  await ana.synced(small);
  expect(unsentIn(await ana.memory(id))).toBeGreaterThan(0);

  const joined = await ben.open(id);
  joined.files.fetch(sha256);
  await eventually(() => joined.files.states.getState().get(sha256)?.here).toBe(true);
  await joined.dispose();
  await ana.synced(id);
});
