// Bad lines rather than dead ones: a connection that comes and goes, loses packets, is missing between two of three, or
// changes its address.
import { describe, expect } from 'vitest';
import { closedAfterEach } from './app/closed-after-each.ts';
import { bothWays } from './app/cuts.ts';
import { findFaults, untilAllHave } from './app/equal.ts';
import { measureKeys } from './app/key-times.ts';
import type { Peer } from './app/peer.ts';
import { HANG_MS, passTime, until } from './app/until.ts';
import { type Meeting, openMeeting } from './app/world.ts';
import { FULL, labTest } from './lab/available.ts';
import { PERFECT } from './lab/lab.ts';

const open = closedAfterEach(openMeeting);

const isLiveWith = (peer: Peer, count: number): Promise<unknown> =>
  until(`${peer.name} is live with ${count}`, HANG_MS, async () =>
    (await peer.status()).startsWith(`${count + 1} online`),
  );

labTest('three go on writing while the line of one flaps', 400_000, async () => {
  const meeting = await open('lab', ['A', 'B', 'C']);
  const { peers, lab } = meeting;
  const cycles = FULL ? 24 : 3;
  const end = Date.now() + cycles * 5_000;
  const typing = peers.map(async (peer) => {
    while (Date.now() < end) await peer.type(1);
  });
  for (let cycle = 0; cycle < cycles; cycle += 1) {
    await lab?.router.set({ down: [3] });
    await passTime(2_000);
    await lab?.router.set(PERFECT);
    await passTime(3_000);
  }
  await Promise.all(typing);
  expect(await findFaults(peers)).toEqual([]);
});

describe('over 40 ms of line', () => {
  // One way 40 ms and up to 10 more. How long a key takes is a figure of `npm run bench -- sync`.
  for (const loss of FULL ? [0, 0.05, 0.15] : [0.05]) {
    labTest(`that loses ${loss * 100} % every key arrives and nobody is called gone`, 240_000, async () => {
      const { peers, lab } = await open('lab', ['A', 'B']);
      const [a, b] = peers as [Peer, Peer];
      await lab?.router.set({ delayMs: 40, jitterMs: 10, loss });
      const from = Date.now();
      await measureKeys(a, [b], FULL ? 300 : 80, 60);
      if (loss <= 0.05) {
        for (const { page } of peers) {
          const statuses = await page.evaluate(() => window.inPage.statuses);
          expect(statuses.filter(({ at, words }) => at > from && !words.includes(' online'))).toEqual([]);
        }
      }
      await Promise.all(peers.map((peer) => peer.type(5)));
      await lab?.router.set(PERFECT);
      expect(await findFaults(peers)).toEqual([]);
    });
  }
});

labTest(
  'without a storing relay, two who cannot reach each other write through a third, and are told when it leaves',
  120_000,
  async () => {
    const meeting = await open('lab', ['A', 'B', 'C'], 0, 'relay-log');
    const { peers, lab } = meeting;
    const [a, b, c] = peers as [Peer, Peer, Peer];
    await lab?.router.set({ cuts: bothWays(1, [3], 'udp') });
    await Promise.all(peers.map((peer) => peer.type(3)));
    const words = peers.flatMap((peer) => peer.words);
    await untilAllHave(peers, words, HANG_MS);

    await b.close();
    const leftAt = Date.now();
    for (const peer of [a, c]) {
      await until(`${peer.name} is told`, HANG_MS, async () =>
        (await peer.status()).startsWith('Not syncing'),
      );
    }
    console.log(`told after ${Date.now() - leftAt} ms: ${await a.status()}`);
    await Promise.all([a.type(3), c.type(3)]);

    await lab?.router.set(PERFECT);
    await Promise.all([isLiveWith(a, 1), isLiveWith(c, 1)]);
    expect(await findFaults([a, c], { writers: peers })).toEqual([]);
  },
);

labTest('a computer that changes its address is back by itself', 120_000, async () => {
  const meeting: Meeting = await open('lab', ['A', 'B']);
  const [a, b] = meeting.peers as [Peer, Peer];
  await b.computer?.move();
  const movedAt = Date.now();
  await Promise.all([a.type(3), b.type(3)]);
  const at = await untilAllHave([a, b], [...a.words, ...b.words], HANG_MS);
  console.log(`equal ${at - movedAt} ms after the move`);
  await Promise.all([isLiveWith(a, 1), isLiveWith(b, 1)]);
  expect(await findFaults([a, b])).toEqual([]);
});
