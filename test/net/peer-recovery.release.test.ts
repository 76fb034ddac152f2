// The tunnel comes back from every kind of outage, and says why where it cannot work. `npm run bench -- recovery` times it.
import { text } from 'node:stream/consumers';
import { afterAll, describe, expect } from 'vitest';
import { throughGateway } from '../../shared/invite/peer-address.ts';
import type { PeerState } from '../../shared/ipc/contract.ts';
import { removeTemporaryDatabases } from '../relay/support/temporary.ts';
import { HANG_MS, passTime, until } from './app/until.ts';
import { labTest } from './lab/available.ts';
import { type Computer, openLab } from './lab/lab.ts';
import { MISHAPS } from './peer/mishaps.ts';
import { follow, openPair, ROLES, type Side } from './peer/pair.ts';
import { runOn, startTestnet } from './peer/programs.ts';

afterAll(removeTemporaryDatabases);

/** Waits until a side reports the state of its network, followed by its failures to dial. */
function reports({ state }: Side, expected: string): Promise<unknown> {
  const said = (): string => [state()?.network, ...Object.values(state()?.failures ?? {})].join(' ');
  return until(expected, HANG_MS, async () => said() === expected);
}

describe.concurrent('sharing over the internet', () => {
  for (const role of ROLES) {
    labTest(`the ${role} is back after each mishap`, 400_000, async ({ onTestFinished }) => {
      const pair = await openPair('internet');
      onTestFinished(pair.lab.close);
      await pair.inStep();
      for (const [name, happen] of Object.entries(MISHAPS)) {
        await happen(pair.lab, pair[role]);
        await expect(pair.inStep(), name).resolves.toBe(true);
      }
    });
  }

  labTest('a host without UDP is blocked, and absent for its guest', 240_000, async ({ onTestFinished }) => {
    const pair = await openPair('internet', { cuts: [{ from: 1, to: 0, carries: 'udp' }] });
    onTestFinished(pair.lab.close);
    await reports(pair.host, 'blocked');
    await reports(pair.guest, 'online absent');
    await pair.lab.router.set({ cuts: [] });
    await pair.inStep();
    await reports(pair.guest, 'online');
  });

  for (const role of ROLES) {
    labTest(
      `with the ${role} behind a symmetric NAT, sockets share a hole, also after restarts`,
      600_000,
      async ({ onTestFinished }) => {
        const nats = { 1: 'cone', 2: 'cone', [role === 'host' ? 1 : 2]: 'symmetric' } as const;
        const { lab, host, guest, inStep } = await openPair('internet', { nats });
        onTestFinished(lab.close);
        // Each restart comes soon after a punch, so the side that keeps running defers the next.
        for (const restarted of [null, guest, host]) {
          await restarted?.restart();
          await inStep(3 * HANG_MS);
          expect(guest.failures()).not.toContain('no-route');
          // A new punch would need the network's nodes to pass on the handshake, which is larger than a ping.
          await lab.router.set({ cuts: [{ from: 2, to: 0, carries: 'udp', overBytes: 150 }] });
          const url = throughGateway(host.state()?.address ?? '', guest.state()?.gateway ?? '');
          expect(await runOn(guest.computer, 'test/net/peer/visit.ts', url, 'once')).toEqual({
            outcome: 'stored',
          });
          await lab.router.set({ cuts: [] });
        }
      },
    );
  }

  labTest(
    'a guest finds a host without a NAT again after her restart',
    240_000,
    async ({ onTestFinished }) => {
      const pair = await openPair('internet', { nats: { 2: 'symmetric' } });
      onTestFinished(pair.lab.close);
      await pair.inStep();
      await pair.host.restart();
      expect(await pair.inStep(3 * HANG_MS)).toBe(true);
    },
  );

  labTest(
    'after a start while offline, a bootstrap node that has moved is found',
    240_000,
    async ({ expect, onTestFinished }) => {
      const lab = await openLab(2);
      onTestFinished(lab.close);
      const [internet, home] = lab.computers as [Computer, Computer];
      await lab.router.set({ down: [1] });
      // The laboratory has no DNS, so the name is an address too.
      const states = follow<PeerState>(
        home,
        'dist/electron/peer.js',
        `10.77.9.9@${await startTestnet(internet)}`,
      );
      await expect.poll(() => states.at(-1)?.network).toBe('blocked');
      await passTime(15_000);
      await lab.router.set({ down: [] });
      await expect.poll(() => states.at(-1)?.network).toBe('online');
    },
  );

  labTest(
    'a guest with 40 kbit/s of the host’s uplink stays connected through a download',
    240_000,
    async ({ onTestFinished }) => {
      const { lab, host, guest, inStep } = await openPair('internet');
      onTestFinished(lab.close);
      await inStep();
      await lab.router.set({ uplinks: { 1: 40_000 } });
      const url = throughGateway(host.state()?.address ?? '', guest.state()?.gateway ?? '');
      expect(await runOn(guest.computer, 'test/net/peer/visit.ts', url, 'alert')).toEqual({
        outcome: 'stored',
      });
    },
  );

  labTest('two symmetric NATs have no route', 240_000, async ({ onTestFinished }) => {
    const pair = await openPair('internet', { nats: { 1: 'symmetric', 2: 'symmetric' } });
    onTestFinished(pair.lab.close);
    await reports(pair.guest, 'online no-route');
  });
});

labTest(
  "the default route's address is found without sending a packet",
  60_000,
  async ({ onTestFinished }) => {
    const lab = await openLab(1);
    onTestFinished(lab.close);
    const computer = lab.computers[0] as Computer;
    const source = JSON.stringify(new URL('../../electron/relay/lan-addresses.ts', import.meta.url));
    const script = `console.log(String(await (await import(${source})).defaultRouteAddress()))`;
    const ask = (): Promise<string> => text(computer.spawn(process.execPath, ['-e', script]).stdout);
    expect(await ask()).toBe(`${computer.address}\n`);
    expect((await lab.router.set({})).lost).toBe(0);
    await computer.setAdapter('down');
    expect(await ask()).toBe('null\n');
  },
);
