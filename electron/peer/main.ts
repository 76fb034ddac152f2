// The desktop app's process for sharing without a server. Started only after the user has agreed.
// Arguments: BOOTSTRAP [SEED_FILE RELAY_PORT]. Prints its state as a line of JSON when its gateway listens, and on each change.

import { randomBytes } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { formatPeerAddress } from '../../shared/invite/peer-address.ts';
import type { DialFailure, PeerNetworkState, PeerState } from '../../shared/ipc/contract.ts';
import { createDialer } from './dialer.ts';
import { joinNetwork, parseBootstrap } from './hyperdht.ts';
import { stayOnNetwork } from './network.ts';
import { exposeRelay, startGateway } from './tunnel.ts';

const SEED_BYTES = 32;

function loadSeed(file: string): Buffer {
  if (statSync(file, { throwIfNoEntry: false })?.size !== SEED_BYTES) {
    writeFileSync(file, randomBytes(SEED_BYTES), { mode: 0o600, flush: true });
  }
  return readFileSync(file);
}

const [nodes = '', seedFile, relayPort] = process.argv.slice(2);
const bootstrap = parseBootstrap(nodes);
if (bootstrap === null) {
  console.error('QUORUM_DHT_BOOTSTRAP names no network to join.');
  process.exit(2);
}
const own = seedFile ? exposeRelay(loadSeed(seedFile), Number(relayPort)) : null;
const failures: Record<string, DialFailure> = {};
let network: PeerNetworkState = 'connecting';
let printed = '';

function report(): void {
  const state: PeerState = { gateway, address: own && formatPeerAddress(own), network, failures };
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
