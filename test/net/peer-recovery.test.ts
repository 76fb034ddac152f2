// The tunnel comes back from every kind of outage, and says why where it cannot work. `npm run bench -- recovery` times it.
import { text } from 'node:stream/consumers';
import { afterAll, describe, expect } from 'vitest';
import { releaseCheckout } from '../bench/release.ts';
import { removeTemporaryDatabases } from '../relay/support/temporary.ts';
import { HANG_MS, until } from './app/until.ts';
import { labTest } from './lab/available.ts';
import { type Computer, openLab } from './lab/lab.ts';
import { MISHAPS } from './peer/mishaps.ts';
import { openPair, ROLES, type Side } from './peer/pair.ts';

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

    labTest(`the ${role} may have Quorum 0.4.0`, 400_000, async ({ onTestFinished }) => {
      const pair = await openPair('internet', {}, { [role]: releaseCheckout('d6bd50ea') });
      onTestFinished(pair.lab.close);
      expect(await pair.inStep()).toBe(true);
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
