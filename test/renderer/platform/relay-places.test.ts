import { expect, test } from 'vitest';
import { relayKind } from '../../../renderer/platform/relay-places.ts';

const [PUBLIC, PRIVATE] = ['ws://192.0.2.7:4718/signal', 'ws://192.168.1.20:4718/signal'] as const;

test.each([
  [[PRIVATE], 'host'],
  [[PUBLIC, PRIVATE], 'host'],
  [[PUBLIC], 'either'],
  [['wss://sync.example.org/signal'], 'server'],
  [[`${PRIVATE}?token=secret`], 'server'],
  [['ws://intranet:8080/quorum/signal'], 'server'],
  [['ws://127.0.0.1:4718/signal'], 'server'],
])('an invite with %j leads to: %s', (urls, kind) => {
  expect(relayKind(urls)).toBe(kind);
});
