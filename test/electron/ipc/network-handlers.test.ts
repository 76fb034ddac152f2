import { expect, test, vi } from 'vitest';
import { networkHandlers } from '../../../electron/ipc/network-handlers.ts';
import { createRelayGate } from '../../../electron/security/requests.ts';
import type { HttpGet } from '../../../electron/services/download.ts';

test('the shell probes only a relay that the page has registered, and without its token', async () => {
  const relay = 'wss://relay.test/signal?token=secret';
  const gate = createRelayGate();
  const get = vi.fn<HttpGet>(async () => ({ status: 302, headers: new Headers(), body: null }));
  const probe = () => networkHandlers(gate, null as never, get)['relay:probe'](relay, null as never);
  expect(await probe()).toEqual({ ok: true, value: 'none' });
  gate.allow([relay]);
  expect(await probe()).toEqual({ ok: true, value: 'sign-in' });
  expect(get.mock.calls.map(([url]) => url)).toEqual(['https://relay.test/health']);
});
