import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { useAnnounced } from '../../../../renderer/features/presence/use-announced.ts';
import { announce } from '../../../../renderer/ui/overlays/live-region.tsx';

vi.mock('react', async (original) => ({
  ...(await original<object>()),
  useEffect: (run: () => void) => run(),
}));
vi.mock('../../../../renderer/ui/overlays/live-region.tsx', () => ({ announce: vi.fn() }));
vi.mock('../../../../renderer/session/meeting/meeting-context.tsx', () => ({ useSync: () => sync }));

const crowd = (length: number) => ({
  people: Array.from({ length }, (_, at) => ({ user: `u${at}`, name: `P${at}`, liveness: 'live' })),
});
const roomWith = (key: number) => ({ room: { invite: { secret: Uint8Array.of(key) } } });
const stores = () => ({
  people: createStore(() => crowd(10)),
  room: createStore(() => roomWith(1)),
  status: createStore(() => ({ state: 'live', hint: '' })),
});
let sync = stores();
const said = () => vi.mocked(announce).mock.calls.flat();

function stay(size: number, ms: number): void {
  sync.people.setState(crowd(size));
  vi.advanceTimersByTime(ms);
}

function Announcer(): void {
  useAnnounced();
}

beforeEach(() => {
  vi.useFakeTimers().stubGlobal('window', new EventTarget());
  sync = stores();
  Announcer();
});
afterEach(() => void vi.useRealTimers().clearAllMocks().unstubAllGlobals());

test('a crowd that arrives over 20 seconds is announced once', () => {
  for (let size = 11; size <= 30; size += 1) stay(size, 1_000);
  stay(30, 10_000);
  expect(said()).toEqual([expect.stringMatching(/18 others joined/)]);
});

test('after a change of keys, only whoever does not return has left', () => {
  sync.room.setState(roomWith(2));
  stay(0, 8_000);
  stay(9, 20_000);
  expect(said()).toEqual(['P9 left.']);
});

test('those who are out of sight while the server is down have not left', () => {
  sync.status.setState({ hint: 'spare-links' });
  stay(3, 120_000);
  sync.status.setState({ hint: '' });
  stay(10, 30_000);
  expect(said()).toEqual([]);
});
