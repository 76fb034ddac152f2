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
  expect(await probe()).toEqual({ ok: true, value: 'login' });
  expect(get.mock.calls.map(([url]) => url)).toEqual(['https://relay.test/health']);
});

test.each([
  [401, 'login'],
  [511, 'sign-in'],
  ['net::ERR_CERT_AUTHORITY_INVALID', 'certificate'],
  ['net::ERR_CERT_DATE_INVALID', 'certificate'],
  ['net::ERR_CONNECTION_REFUSED', 'none'],
])('a probe that meets %s reports %s, whichever token was registered', async (met, value) => {
  const gate = createRelayGate();
  gate.allow(['wss://relay.test/signal?token=old']);
  const get: HttpGet = async () =>
    typeof met === 'number'
      ? { status: met, headers: new Headers(), body: null }
      : Promise.reject(new Error(met));
  const probe = networkHandlers(gate, null as never, get)['relay:probe'];
  expect(await probe('wss://relay.test/signal?token=new', null as never)).toEqual({ ok: true, value });
});
