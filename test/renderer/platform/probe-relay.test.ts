import { expect, onTestFinished, test, vi } from 'vitest';
import { type RelayOptions, startRelay } from '../../../electron/relay/server.ts';
import { diagnoseRelay } from '../../../renderer/platform/check-relay.ts';
import { probeRelay } from '../../../renderer/platform/probe-relay.ts';
import { PROBE_EVERY_MS, watchProxy } from '../../../renderer/session/meeting/room/proxy-watch.ts';
import { healthAddressOf, type ProbeAnswer, readProbe } from '../../../shared/relay/probe.ts';
import { type ProxyMode, startProxy } from '../../support/company-proxy.ts';

async function diagnose(mode: ProxyMode, options: Partial<RelayOptions> = {}): Promise<string> {
  const relay = await startRelay({ host: '127.0.0.1', port: 0, app: null, ...options });
  onTestFinished(relay.close);
  const proxy = await startProxy(relay.port);
  proxy.set(mode);
  return (
    await diagnoseRelay(`ws://127.0.0.1:${proxy.port}/signal`, new AbortController().signal, probeRelay)
  ).state;
}

test('a check of a relay names the proxy that is in the way', async () => {
  expect(await diagnose('open')).toBe('answers');
  expect(await diagnose('sign-in')).toBe('sign-in');
  expect(await diagnose('password')).toBe('password');
  expect(await diagnose('no-websocket')).toBe('no-websocket');
});

test('a relay at its connection limit is not taken for a proxy that blocks WebSockets', async () => {
  expect(await diagnose('open', { limits: { connectionsPerAddress: 0 } })).toBe('crowded');
});

test.each([
  [0, 'redirect'],
  [301, 'moved'],
  [302, 'sign-in'],
  [401, 'sign-in'],
  [403, 'sign-in'],
  [511, 'sign-in'],
  [404, 'none'],
  [502, 'none'],
])('a web page with status %i in answer to a probe reads as %s', (status, answer) => {
  expect(readProbe({ status, headers: new Headers({ 'content-type': 'text/html' }) })).toBe(answer);
});

test.each([
  ['https://relay.test/health', 'moved'],
  ['https://new.test/quorum/health', 'moved'],
  ['https://login.test/?next=https://relay.test/health', 'sign-in'],
])('a temporary redirect to %s reads as %s', (location, answer) => {
  expect(readProbe({ status: 302, headers: new Headers({ location }) })).toBe(answer);
});

test('a probe keeps the relay’s folder and leaves out its token', () => {
  expect(healthAddressOf('wss://signal/quorum/signal?token=a')).toBe('https://signal/quorum/health');
});

test('WebSockets count as blocked only if reconnecting to a relay that answers does not help', async () => {
  const answers: ProbeAnswer[] = ['sign-in', 'none', 'relay', 'relay'];
  const reconnect = vi.fn();
  const watch = watchProxy({ probeRelay: async () => answers.shift() ?? 'none' }, reconnect);
  for (const [round, problem] of ['sign-in', null, null, 'no-websocket'].entries()) {
    for (const later of [0, 500])
      await watch.look(['ws://relay.test/signal'], round * PROBE_EVERY_MS + later);
    expect(watch.problem()).toBe(problem);
  }
  expect(reconnect).toHaveBeenCalledOnce();
  await watch.look(null, 0);
  expect(watch.problem()).toBeNull();
});
