// The peer-to-peer tunnel between two homes, each behind a NAT, on a private test network.
import { expect } from 'vitest';
import { throughGateway } from '../../shared/invite/peer-address.ts';
import { removeTemporaryDatabases, temporaryDatabase } from '../relay/support/temporary.ts';
import { HANG_MS } from './app/until.ts';
import { FULL, labTest } from './lab/available.ts';
import { type Computer, openLab } from './lab/lab.ts';
import type { NatKind } from './lab/router.ts';
import { openPair } from './peer/pair.ts';
import { runOn, startTestnet } from './peer/programs.ts';

const PEER = 'dist/electron/peer.js';
/** Getting through a symmetric NAT is a matter of chance and takes up to minutes. */
const GUEST_NATS: readonly NatKind[] = FULL ? ['cone', 'symmetric'] : ['cone'];

for (const nat of GUEST_NATS) {
  labTest(
    `a guest behind a ${nat} NAT reaches a host behind a cone NAT`,
    240_000,
    async ({ onTestFinished }) => {
      const lab = await openLab(3);
      onTestFinished(() => lab.close().then(removeTemporaryDatabases));
      const [internet, host, guest] = lab.computers as [Computer, Computer, Computer];
      await lab.router.set({ delayMs: 10, nats: { 1: 'cone', 2: nat } });
      const bootstrap = await startTestnet(internet);
      await runOn(host, 'dist/electron/relay.js', '--database', ':memory:', '--report');
      const { address = '' } = await runOn(host, PEER, bootstrap, `${temporaryDatabase()}.seed`, '4718');
      const { gateway = '' } = await runOn(guest, PEER, bootstrap);
      const url = throughGateway(address, gateway);
      const visit = async (...args: string[]) =>
        (await runOn(guest, 'test/net/peer/visit.ts', ...args)).outcome;

      expect(await visit(url)).toBe('stored');
      const wrong = '0'.repeat(32);
      expect(await visit(url.replace(/\w{32}(?=\/signal)/, wrong), 'once')).toBe('refused');
      expect(await visit(url.replace(/\w{32}/, wrong), 'once')).toBe('refused');
      // The NATs turned packets away, and the megabyte did not pass through the network's nodes.
      const { bytesTo, lost } = await lab.router.set({});
      expect(lost).toBeGreaterThan(0);
      expect(bytesTo[0]).toBeLessThan(1_000_000);
    },
  );
}

// peer-recovery.release.test.ts has the other kinds of outage.
labTest(
  'a host knows that it was dropped, and is found again behind new mappings',
  180_000,
  async ({ onTestFinished }) => {
    const { lab, host, inStep } = await openPair('internet');
    onTestFinished(() => lab.close().then(removeTemporaryDatabases));
    const network = (): unknown => host.state()?.network;
    await inStep();
    await lab.router.set({ down: [1] });
    await expect.poll(network, { timeout: HANG_MS }).toBe('offline');
    await lab.router.set({ down: [], nats: { 1: 'cone' } });
    await inStep();
    await expect.poll(network, { timeout: HANG_MS }).toBe('online');
  },
);

labTest(
  'without bootstrap nodes it exits, and does not fall back to the public network',
  60_000,
  async ({ onTestFinished }) => {
    const lab = await openLab(1);
    onTestFinished(() => lab.close());
    for (const args of [[], [''], ['off']]) {
      await expect(runOn(lab.computers[0] as Computer, PEER, ...args)).rejects.toThrow('no network to join');
    }
    expect((await lab.router.set({})).lost).toBe(0);
  },
);
