// One session of the `/sync` route, with a host that the test controls.
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { LIMITS } from '../../electron/relay/limits.ts';
import { IN_MEMORY, openSqliteStore } from '../../electron/relay/store/sqlite.ts';
import { createStore } from '../../electron/relay/store/store.ts';
import { createAdmission } from '../../electron/relay/sync/admission.ts';
import { type SessionHost, startSession } from '../../electron/relay/sync/session.ts';
import { decode, encode } from '../../shared/relay/codec.ts';
import { CLIENT_MESSAGE, SERVER_MESSAGE } from '../../shared/relay/messages.ts';
import { FROM_CLIENT, subscribeTo } from './support/messages.ts';

test('a subscriber whose role is not checked yet can neither send nor read', async () => {
  const database = openSqliteStore(IN_MEMORY);
  const store = createStore({ database, quotas: {}, now: Date.now }, () => {});
  const join = vi.fn(() => {
    // The next read would find the role.
    store.read = () => new Promise(() => {});
    return true;
  });
  const host: SessionHost = {
    store,
    limits: LIMITS,
    now: Date.now,
    join,
    leave: vi.fn(),
    broadcast: vi.fn(),
    onHeld: vi.fn(),
  };
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  server.on('connection', (socket) => startSession(socket, host, createAdmission(store)('client')));
  await once(server, 'listening');
  const client = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(async () => {
    client.terminate();
    server.close();
    await database.close();
  });
  const refusals: string[] = [];
  client.on('message', (data: Buffer) => {
    const message = decode(SERVER_MESSAGE, data);
    if (message?.type === 'refused') refusals.push(message.reason);
    if (message?.type !== 'hello') return;
    for (const sent of [subscribeTo(message.challenge), FROM_CLIENT.ephemeral, FROM_CLIENT.listBlobs])
      client.send(encode(CLIENT_MESSAGE, sent));
  });

  await expect.poll(() => refusals).toEqual(['not-subscribed']);
  expect(join).toHaveBeenCalledOnce();
  expect(host.broadcast).not.toHaveBeenCalled();
});
