import { expect, onTestFinished, test, vi } from 'vitest';
import { startRelay } from '../../../electron/relay/server.ts';
import { awaitRelay, checkRelay } from '../../../renderer/platform/check-relay.ts';

test('a relay answers who knows its word, and is told from a server that is none by who does not', async () => {
  const relay = await startRelay({ host: '127.0.0.1', port: 0, app: null, token: 'open-sesame' });
  onTestFinished(() => relay.close());
  const check = (word: string) => checkRelay(`ws://127.0.0.1:${relay.port}/signal${word}`);
  expect(await check('?token=open-sesame')).toMatchObject({ state: 'answers' });
  expect(await check('?token=open-sesam')).toEqual({ state: 'no-word' });
  expect(await check('')).toEqual({ state: 'no-word' });
});

test.each([
  ['wss://relay.test/signal', 88_000, 'answers'],
  ['wss://relay.test/signal', 100_000, 'unreachable'],
  ['ws://relay.test/signal', 1_000, 'unreachable'],
])('%s, which starts after %i ms: %s', async (url, startsAfter, state) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  const startsAt = performance.now() + startsAfter;
  vi.stubGlobal(
    'WebSocket',
    class {
      onmessage?: (event: { data: string }) => void;
      onerror?: () => void;
      constructor() {
        setTimeout(() =>
          performance.now() < startsAt ? this.onerror?.() : this.onmessage?.({ data: '{"type":"pong"}' }),
        );
      }
      close(): void {}
    },
  );
  const check = awaitRelay(url, { signal: new AbortController().signal, onWaiting: () => {} });
  await vi.runAllTimersAsync();
  expect(await check).toMatchObject({ state });
});
