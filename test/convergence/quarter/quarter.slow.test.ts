// Four devices play a quarter of a shared series, on real sessions and background sync. What was held stays as it was held,
// and no value that a person set is lost to a derived one. QUORUM_QUARTERS plays that many seeds, from QUORUM_SEED on.

import './chance.ts';
// The app loads these on demand, which would take real time.
import '../../../renderer/session/access/background-sync.ts';
import '../../../renderer/session/access/change-access.ts';
import '../../../renderer/session/access/earlier-rooms.ts';
import '../../../renderer/session/access/manage-access.ts';
import '../../../renderer/session/meeting/room/connection.ts';
import '../../../renderer/session/series/route-change.ts';
import { hash } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { expect, test, vi } from 'vitest';
import { NODE_CRYPTO } from '../../../electron/relay/sync/node-crypto.ts';
import { testPage } from '../../renderer/session/test-session.ts';
import { reseed } from './chance.ts';
import { during, pass, startClock } from './clock.ts';
import { BEGINNING, Quarter } from './quarter.ts';

// Nobody forges anything here, and real signatures would take most of the time.
vi.mock('@noble/curves/ed25519.js', () => ({
  ed25519: {
    getPublicKey: (seed: Uint8Array) => Uint8Array.from(hash('sha256', seed, 'buffer')),
    sign: (message: Uint8Array) => Uint8Array.from(hash('sha512', message, 'buffer')),
    verify: () => true,
  },
}));
NODE_CRYPTO.verify = () => true;
Object.defineProperty(crypto, 'subtle', { value: undefined });

const FIRST = Number(process.env.QUORUM_SEED ?? 1);
const SEEDS = Array.from({ length: Number(process.env.QUORUM_QUARTERS ?? 1) }, (_, index) => FIRST + index);

test.each(SEEDS)('the quarter of seed %i keeps its minutes and all that people set', async (seed) => {
  reseed(seed);
  testPage();
  setMaxListeners(0, process, window, document);
  startClock(BEGINNING);
  const quarter = new Quarter();
  const report = (faults: Iterable<string>) => [`Seed ${seed}`, ...faults, '', ...quarter.story].join('\n');
  try {
    await quarter.play();
  } catch (cause) {
    throw new Error(report([...quarter.oracle.faults.values(), String(cause)]), { cause });
  } finally {
    await during(Promise.all(quarter.devices.map((device) => device.quit())));
    await pass(2_000);
    for (const { library } of quarter.devices) library.close();
  }
  if (quarter.oracle.faults.size > 0) expect.fail(report(quarter.oracle.faults.values()));
});
