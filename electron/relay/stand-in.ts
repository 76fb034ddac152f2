// Starts a desktop app's stand-in: a relay on loopback that stores only the meetings which the app edits.

import { randomBytes } from 'node:crypto';
import { type Relay, startRelay } from './server.ts';
import { openSqliteStore } from './store/sqlite.ts';
import { MIB } from './store/store.ts';

const MAX_BYTES = 2_048 * MIB;

export interface StandInRelay extends Relay {
  readonly holderToken: string;
}

export async function startStandIn(file: string): Promise<StandInRelay> {
  const holderToken = randomBytes(16).toString('hex');
  const relay = await startRelay({
    host: '127.0.0.1',
    port: 0,
    app: null,
    holderToken,
    // Its holder may erase a room at any time, so a change counts as synced only once another app has it.
    store: { ...openSqliteStore(file), durable: false },
    quotas: { roomBytes: MAX_BYTES / 2, totalBytes: MAX_BYTES, idleDays: 365, historyDays: 0 },
  });
  return { ...relay, holderToken };
}
