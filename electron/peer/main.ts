// The desktop app's process for sharing without a server. Started only after the user has agreed.
// Arguments: BOOTSTRAP [SEED_FILE RELAY_PORT]. Prints one line of JSON when its gateway listens.

import { randomBytes } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { formatPeerAddress } from '../../shared/invite/peer-address.ts';
import { joinNetwork, parseBootstrap } from './hyperdht.ts';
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
const node = joinNetwork(bootstrap);
const own = seedFile ? exposeRelay(node, loadSeed(seedFile), Number(relayPort)) : null;
const gateway = await startGateway(node, own);
process.stdout.write(`${JSON.stringify({ gateway, address: own && formatPeerAddress(own) })}\n`);
