// The `/sync` route with clients that send bad input, send too much, or go silent.
import { once } from 'node:events';
import fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { type Relay, type RelayOptions, startRelay } from '../../electron/relay/server.ts';
import { decode, encode } from '../../shared/relay/codec.ts';
import { FRAME_BYTES } from '../../shared/relay/frames.ts';
import { CLIENT_MESSAGE, SERVER_MESSAGE, type ServerMessage } from '../../shared/relay/messages.ts';
import { closeClients, connectTo, join, newRoom } from './support/members.ts';
import { FROM_CLIENT, mutationsOf, subscribeTo } from './support/messages.ts';

let relay: Relay;
afterEach(async () => {
  closeClients();
  await relay.close();
  vi.restoreAllMocks();
});

async function start(options: Partial<RelayOptions> = {}): Promise<number> {
  relay = await startRelay({ host: '127.0.0.1', port: 0, app: null, ...options });
  return relay.port;
}

async function openRaw(
  autoPong: boolean = true,
): Promise<{ socket: WebSocket; heard: (ServerMessage | null)[] }> {
  const socket = new WebSocket(`ws://127.0.0.1:${relay.port}/sync`, { autoPong });
  const heard: (ServerMessage | null)[] = [];
  socket.on('message', (data) => {
    const message = decode(SERVER_MESSAGE, data as Buffer);
    heard.push(message);
    if (message?.type === 'hello') socket.send(encode(CLIENT_MESSAGE, subscribeTo(message.challenge)));
  });
  await expect.poll(() => heard.map((message) => message?.type)).toContain('live');
  return { socket, heard };
}

test('fuzzed messages that decode cause no error, and store nothing that was not signed', async () => {
  const errors = vi.spyOn(console, 'error');
  await start();
  const { socket, heard } = await openRaw();
  const { subscribe, unsubscribe, ...requests } = FROM_CLIENT;
  socket.send(encode(CLIENT_MESSAGE, requests.append));
  let sent = 0;
  for (const samples of [Object.values(requests), [subscribe, unsubscribe]]) {
    const mutations = mutationsOf(samples.map((message) => encode(CLIENT_MESSAGE, message)));
    for (const bytes of fc.sample(mutations, { seed: 1, numRuns: 4_000 })) {
      if (!samples.some(({ type }) => type === decode(CLIENT_MESSAGE, bytes)?.type)) continue;
      socket.send(bytes);
      sent += 1;
    }
  }
  socket.send(Uint8Array.of(99));
  await once(socket, 'close');
  expect(sent).toBeGreaterThan(1_000);
  expect(heard.at(-1)).toEqual({ type: 'goodbye', reason: 'malformed' });
  expect(errors).not.toHaveBeenCalled();
  const stored = (await openRaw()).heard.flatMap((message) =>
    message?.type === 'records' ? message.records : [],
  );
  expect(stored).toEqual([requests.append.record]);
});

test('an alert client gets heartbeats between the pings', async () => {
  await start({ limits: { pingMs: 600_000 } });
  const { socket, heard } = await openRaw();
  socket.send(encode(CLIENT_MESSAGE, FROM_CLIENT.setAlert));
  await expect.poll(() => heard.at(-1)).toEqual({ type: 'heartbeat' });
});

test('the token guards this route too', async () => {
  const port = await start({ token: 'open-sesame' });
  const without = connectTo(port);
  await expect.poll(() => without.status).toEqual({ state: 'offline', reason: 'token' });
  expect(
    (await join(connectTo(`ws://127.0.0.1:${port}/signal?token=open-sesame`), newRoom())).events,
  ).toEqual(['writer']);
});

test('a message without end is refused', async () => {
  await start();
  const { socket, heard } = await openRaw();
  for (let n = 0; n < 1_200; n += 1) socket.send(new Uint8Array(FRAME_BYTES));
  await once(socket, 'close');
  expect(heard.at(-1)).toEqual({ type: 'goodbye', reason: 'too-large' });
});

test('over the memory budget, only the client that holds the most is dropped', async () => {
  const member = await join(await start({ limits: { syncBufferBytes: 1_000_000 } }), newRoom());
  const { socket } = await openRaw();
  for (let n = 0; n < 40; n += 1) socket.send(new Uint8Array(FRAME_BYTES));
  await once(socket, 'close');
  expect((await member.write('still here')).ok).toBe(true);
});

test('a client over its rate loses nothing', async () => {
  const member = await join(await start({ limits: { syncFrameBurst: 5 } }), newRoom());
  const texts = Array.from({ length: 80 }, (_, n) => String(n));
  await Promise.all(texts.map(member.write));
  expect(member).toMatchObject({ texts, events: ['writer'] });
});

test('subscriptions are limited per connection and per room, and admitted when there is space', async () => {
  const port = await start({ limits: { subscriptionsPerConnection: 1, subscriptionsPerRoom: 1 } });
  const room = newRoom();
  const first = await join(port, room);
  expect((await join(first.client, newRoom())).events).toEqual(['too-many-rooms']);
  const second = await join(port, room);
  expect(second.events).toEqual(['busy']);
  first.client.close();
  await expect.poll(() => second.subscription.live).toBe(true);
});

test('a client that answers no ping is disconnected', async () => {
  await start({ limits: { pingMs: 200 } });
  const { socket } = await openRaw(false);
  await expect.poll(() => socket.readyState).toBe(WebSocket.CLOSED);
});
