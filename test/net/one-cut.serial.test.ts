// The network lab's short case. cuts.release.test.ts has every kind and length of cut.
import { expect } from 'vitest';
import { closedAfterEach } from './app/closed-after-each.ts';
import { CUTS } from './app/cuts.ts';
import { findFaults } from './app/equal.ts';
import { HANG_MS } from './app/until.ts';
import { openMeeting } from './app/world.ts';
import { labTest } from './lab/available.ts';

const open = closedAfterEach(openMeeting);

labTest('two who write through a cut are told of it, and have one text after it', 240_000, async () => {
  const meeting = await open('lab', ['A', 'B']);
  const { peers } = meeting;
  const heal = await CUTS['off the net'](meeting, 2);
  await Promise.all(peers.map((peer) => peer.type(3)));
  for (const peer of peers)
    await expect.poll(() => peer.status(), { timeout: HANG_MS }).not.toContain(' online');
  await Promise.all(peers.map((peer) => peer.scatter(20)));
  await heal();
  expect(await findFaults(peers)).toEqual([]);
});
