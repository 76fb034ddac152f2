import { describe, expect, test } from 'vitest';
import { clientAddress } from '../../electron/relay/client-address.ts';
import { createConnectionLimiter } from '../../electron/relay/connection-limiter.ts';

describe('the connection limiter', () => {
  const LIMITS = { connectionsPerAddress: 2, openBurst: 5, opensPerSecond: 1 };
  let now = 0;

  test('lets one address have its number of connections, and others theirs', () => {
    const limiter = createConnectionLimiter(LIMITS, () => now);
    const first = limiter.enter('a');
    expect(limiter.enter('a')).not.toBeNull();
    expect(limiter.enter('a')).toBeNull();
    expect(limiter.enter('b')).not.toBeNull();
    first?.leave();
    first?.leave();
    expect(limiter.enter('a')).not.toBeNull();
    expect(limiter.enter('a')).toBeNull();
  });

  test('slows down who opens and closes without end', () => {
    const limiter = createConnectionLimiter(LIMITS, () => now);
    const entered = Array.from({ length: 100 }, () => limiter.enter('a')).map((entry) => {
      entry?.leave();
      return entry !== null;
    });
    expect(entered.filter(Boolean)).toHaveLength(2);
    const later = Array.from({ length: 10 }, () => {
      now += 1_000;
      const entry = limiter.enter('a');
      entry?.leave();
      return entry !== null;
    });
    expect(later.every(Boolean)).toBe(true);
  });

  test('forgets an address once it is gone and quiet', () => {
    const limiter = createConnectionLimiter(LIMITS, () => now);
    const entry = limiter.enter('a');
    now += 60_000;
    limiter.sweep();
    expect(limiter.size).toBe(1);
    entry?.leave();
    now += 60_000;
    limiter.sweep();
    expect(limiter.size).toBe(0);
  });
});

describe('the address a client is counted by', () => {
  test.each([
    ['as it connects', '203.0.113.7', undefined, '203.0.113.7'],
    ['an IPv4 one on an IPv6 socket', '::ffff:203.0.113.7', undefined, '203.0.113.7'],
    ['the network of an IPv6 one', '2001:db8:1:2:3:4:5:6', undefined, '2001:db8:1:2'],
    ['a short IPv6 one', '2001:db8::1', undefined, '2001:db8:0:0'],
    ['this computer', '::1', undefined, '0:0:0:0'],
    ['what the proxy wrote last', '127.0.0.1', '198.51.100.9, 203.0.113.7', '203.0.113.7'],
    ['the proxy where it wrote nothing', '127.0.0.1', '', '127.0.0.1'],
    ['the proxy where it wrote nonsense', '127.0.0.1', 'unknown', '127.0.0.1'],
    ['nobody any more', undefined, undefined, ''],
  ])('is %s', (_what, remote, forwarded, expected) => {
    expect(clientAddress(remote, forwarded)).toBe(expected);
  });
});
