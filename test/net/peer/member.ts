// A relay client as an open meeting has one. It sends the time five times a second, and prints the times that the other
// member sent. Arguments: ADDRESS [GATEWAY_FILE]. The file has the gateway's URL, which changes when that restarts.
import { readFileSync } from 'node:fs';
import { WebSocket } from 'ws';
import { createDeviceKey } from '../../../renderer/sync/relay/keys.ts';
import { throughGateway } from '../../../shared/invite/peer-address.ts';
import { createRelayClient } from '../../../shared/relay/client.ts';
import { roomIdOf, signPolicy } from '../../../shared/relay/signing.ts';

const [address = '', gatewayFile] = process.argv.slice(2);
const client = createRelayClient({
  address,
  openSocket: (url) =>
    new WebSocket(gatewayFile ? throughGateway(url, readFileSync(gatewayFile, 'utf8')) : url),
  setTimer(callback, ms) {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  },
  random: Math.random,
});
client.keepAlert();
const signer = createDeviceKey(new Uint8Array(32));
const policy = signPolicy(signer, { salt: new Uint8Array(16), version: 1, writers: [], readers: [] });
const subscription = client.subscribe({
  room: roomIdOf(policy),
  signer,
  policy,
  cursor: null,
  onRecords: () => {},
  onEphemeral: (body) => console.log(Buffer.from(body).toString()),
});
setInterval(() => subscription.sendEphemeral(Buffer.from(String(Date.now()))), 200);
