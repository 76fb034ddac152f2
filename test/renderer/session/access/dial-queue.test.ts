import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { peerProblem } from '../../../../renderer/platform/peer-problem.ts';
import { createDialQueue, type DialFacts } from '../../../../renderer/session/access/stand-ins/dial-queue.ts';
import { formatPeerAddress } from '../../../../shared/invite/peer-address.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const ALL = Array.from({ length: 99 }, (_, at) => String(100 + at));

function start(first: Partial<DialFacts>) {
  const facts: DialFacts = { wanted: ALL, answering: new Set(), met: 0, isSmall: false };
  const ever = new Set<string>();
  const select = (change: Partial<DialFacts> = {}) => {
    const dialled = queue.select(Object.assign(facts, change));
    for (const address of dialled) ever.add(address);
    return dialled;
  };
  const queue = createDialQueue(select);
  select(first);
  return { select, ever };
}

test('when the host drops, the first stand-in whose holder was there is dialled at once, and no other after it', () => {
  const absent = ALL.slice(0, 20);
  const { select, ever } = start({ wanted: absent, met: 80 });
  vi.advanceTimersByTime(10_000);
  expect(select({ wanted: ALL, met: 0 })).toContain('120');
  for (let met = 1; met < 80; met += 1) {
    vi.advanceTimersByTime(500);
    select({ wanted: ALL.toSpliced(21, met - 1), answering: new Set(['120']), met });
  }
  expect([...ever].filter((address) => !absent.includes(address))).toEqual(['120']);
});

test('a device that is alone tries 99 stand-ins within a minute, and then 20 at a time in turns', () => {
  const { select, ever } = start({});
  vi.advanceTimersByTime(60_000);
  expect(ever.size).toBe(99);
  vi.advanceTimersByTime(60_000);
  ever.clear();
  expect(select()).toHaveLength(20);
  vi.advanceTimersByTime(300_000);
  expect(ever.size).toBe(99);
});

test('the status says that nobody is online although only 20 are being dialled', () => {
  const keys = ALL.map((number) => number.padEnd(64, '0'));
  const relays = keys.map((key) => formatPeerAddress({ key, token: '0'.repeat(32) }));
  const after = (count: number) => {
    const failures = Object.fromEntries(keys.slice(0, count).map((key) => [key, 'absent' as const]));
    const peer = { gateway: '', address: null, failures };
    return peerProblem(relays, [], { running: false, addresses: [], peer }, true);
  };
  expect([after(19), after(20)]).toEqual(['searching', 'absent']);
});

test('a small meeting dials all its stand-ins at once, and keeps no timer', () => {
  expect(start({ wanted: ['a', 'b', 'c'], isSmall: true }).ever.size).toBe(3);
  expect(vi.getTimerCount()).toBe(0);
});
