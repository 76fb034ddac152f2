// The desktop app's process for sharing without a server. Started only after the user has agreed.
// Arguments: BOOTSTRAP [SEED_FILE RELAY_PORT [STAND_IN_DATABASE]].
// Prints its state as a line of JSON when its gateway listens, and on each change.

import { randomBytes } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { formatPeerAddress } from '../../shared/invite/peer-address.ts';
import type { DialFailure, PeerNetworkState, PeerState } from '../../shared/ipc/contract.ts';
import { startStandIn } from '../relay/stand-in.ts';
import { createDialer } from './dialer.ts';
import { joinNetwork, parseBootstrap } from './hyperdht.ts';
import { stayOnNetwork } from './network.ts';
import { exposeRelays, startGateway } from './tunnel.ts';

const SEED_BYTES = 32;

function loadSeed(file: string): Buffer {
  if (statSync(file, { throwIfNoEntry: false })?.size !== SEED_BYTES) {
    writeFileSync(file, randomBytes(SEED_BYTES), { mode: 0o600, flush: true });
  }
  return readFileSync(file);
}

const [nodes = '', seedFile, relayPort, database] = process.argv.slice(2);
const bootstrap = parseBootstrap(nodes);
if (bootstrap === null) {
  console.error('QUORUM_DHT_BOOTSTRAP names no network to join.');
  process.exit(2);
}
// Without its stand-in, this computer still syncs through the others.
const standIn = (database && (await startStandIn(database).catch(console.error))) || null;
const own = seedFile ? exposeRelays(loadSeed(seedFile), Number(relayPort), standIn) : null;
const failures: Record<string, DialFailure> = {};
let network: PeerNetworkState = 'connecting';
let printed = '';

function report(): void {
  const state: PeerState = {
    gateway,
    address: own?.host ? formatPeerAddress(own.host) : null,
    ...(own?.standIn && { standIn: formatPeerAddress(own.standIn) }),
    network,
    failures,
  };
  const line = `${JSON.stringify(state)}\n`;
  if (line !== printed) process.stdout.write(line);
  printed = line;
}

const dialer = createDialer((key, failure) => {
  if (failure) failures[key] = failure;
  else delete failures[key];
  report();
});
const gateway = await startGateway(dialer, own);
report();
void stayOnNetwork({
  join: (known) => joinNetwork(bootstrap, known),
  announce: (node) => own?.announce(node) ?? null,
  onNode: dialer.use,
  onState: (state) => {
    network = state;
    report();
  },
}).catch((error: unknown) => {
  // The app starts this process again.
  console.error(error);
  process.exit(1);
});
