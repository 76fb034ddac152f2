import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { watchGuests } from '../../../../renderer/session/access/guest-watch.ts';
import type { Ephemeral } from '../../../../renderer/sync/relay/payloads.ts';
import { GONE_MS } from '../../../../renderer/sync/transport.ts';
import type { LanState } from '../../../../shared/ipc/contract.ts';

const HOSTING: LanState = { running: true, addresses: [], storeId: 'own' };

async function host() {
  const told: boolean[] = [];
  let change = (_: LanState): void => {};
  const watch = watchGuests({
    state: async () => HOSTING,
    onChange: (listener) => {
      change = listener;
      return () => {};
    },
    setGuests: (hasGuests) => told.push(hasGuests),
  });
  await vi.advanceTimersByTimeAsync(0);
  const hear = (type: 'heartbeat' | 'goodbye', device: string, storeId = 'own'): void =>
    watch.hear(
      { type, hello: { device } } as Ephemeral,
      { storeId, meeting: 'weekly', peer: device },
      'here',
    );
  return { told, hear, change, left: watch.left };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('there are guests until the last one has left or fallen silent', async () => {
  const { told, hear } = await host();
  hear('heartbeat', 'ben');
  hear('heartbeat', 'cy');
  hear('goodbye', 'ben');
  vi.advanceTimersByTime(GONE_MS - 1);
  hear('heartbeat', 'cy');
  vi.advanceTimersByTime(GONE_MS - 1);
  expect(told).toEqual([true]);
  vi.advanceTimersByTime(1);
  expect(told).toEqual([true, false]);
});

test('a guest is gone as soon as the relay says that they left this meeting', async () => {
  const { told, hear, left } = await host();
  hear('heartbeat', 'ben');
  left({ storeId: 'own', meeting: 'synced in the background', peer: 'ben' });
  left({ storeId: 'office', meeting: 'weekly', peer: 'ben' });
  expect(told).toEqual([true]);
  left({ storeId: 'own', meeting: 'weekly', peer: 'ben' });
  expect(told).toEqual([true, false]);
});

test('windows of this computer, and people on another server, are no guests', async () => {
  const { told, hear } = await host();
  hear('heartbeat', 'here');
  hear('heartbeat', 'ben', 'office');
  expect(told).toEqual([]);
});

test('there are none once hosting is turned off', async () => {
  const { told, hear, change } = await host();
  hear('heartbeat', 'ben');
  change({ running: false, addresses: [] });
  expect(told).toEqual([true, false]);
});
