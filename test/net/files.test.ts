// Files reach who asks for them, over lines that are cut, from several at once, and although one of them lies.
import { expect, onTestFinished, test } from 'vitest';
import { closedAfterEach } from './app/closed-after-each.ts';
import { findFaults } from './app/equal.ts';
import { attach, cameOf, keptChecksum, makeFile, pressFetch, type TestFile } from './app/files.ts';
import type { Peer } from './app/peer.ts';
import { passTime, until } from './app/until.ts';
import { openMeeting } from './app/world.ts';
import { FULL, labTest } from './lab/available.ts';
import { PERFECT } from './lab/lab.ts';

const open = closedAfterEach(openMeeting);

function testFile(megabytes: number): TestFile {
  const file = makeFile(`Slides of ${megabytes} MB.pdf`, megabytes * 1_000_000);
  onTestFinished(file.remove);
  return file;
}

const hasCome = (peer: Peer, file: TestFile, megabytes: number) =>
  until(`${megabytes} MB have come`, 60_000, async () => ((await cameOf(peer, file)) ?? 0) > megabytes * 1e6);

const isKept = (peer: Peer, file: TestFile) =>
  until('it is here', 120_000, async () => (await keptChecksum(peer, file)) === file.checksum);

test('a file that one attaches another fetches, and a cut in the middle only delays it', async () => {
  const { peers } = await open('loopback', ['A', 'B'], 0, 'relay-log');
  const [a, b] = peers as [Peer, Peer];
  const file = testFile(30);
  await attach(a, file);
  await pressFetch(b, file);
  await hasCome(b, file, 3);
  await b.setOffline(true);
  await Promise.all(peers.map((peer) => peer.type(2)));
  expect(await keptChecksum(b, file)).toBe(null);
  await b.setOffline(false);
  await isKept(b, file);
  expect(await findFaults(peers)).toEqual([]);
});

/** Turns a byte in each piece of a file that this page sends. */
function tellLies(): void {
  const send = RTCDataChannel.prototype.send as (
    this: RTCDataChannel,
    bytes: Uint8Array<ArrayBuffer>,
  ) => void;
  RTCDataChannel.prototype.send = function (this: RTCDataChannel, bytes: unknown) {
    const said = new Uint8Array(bytes as Uint8Array<ArrayBuffer>);
    if (this.label === 'files' && said.length > 10_000) said[5_000] = 255 - (said[5_000] ?? 0);
    send.call(this, said);
  };
}

if (FULL)
  labTest(
    '50 MB from two who have them, cut twice, while a third sends something else',
    400_000,
    async () => {
      const { peers, lab } = await open('lab', ['A', 'B', 'C', 'D'], 0, 'relay-log');
      const [a, b, c, d] = peers as [Peer, Peer, Peer, Peer];
      const file = testFile(50);
      for (const peer of [a, b, c]) await attach(peer, file);
      await c.page.evaluate(tellLies);
      const start = await lab?.router.set({});
      await pressFetch(d, file);
      for (const megabytes of [10, 30]) {
        await hasCome(d, file, megabytes);
        await lab?.router.set({ down: [4] });
        await passTime(4_000);
        await lab?.router.set(PERFECT);
      }
      await isKept(d, file);
      const end = await lab?.router.set({});
      const came = ((end?.bytesTo[4] ?? 0) - (start?.bytesTo[4] ?? 0)) / 1e6;
      console.log(`50 MB took ${came.toFixed(1)} MB on the line`);
      // What was under way when it was cut, and what one lied about.
      expect(came).toBeLessThan(65);
      const { counters } = await d.details();
      expect(counters['refused: wrong file']).toBe(1);
      expect(await findFaults(peers)).toEqual([]);
    },
  );
