import { describe, expect, test } from 'vitest';
import { relayState } from '../../../../../renderer/features/share/network/relay-words.ts';
import {
  chipWords,
  clockWords,
  personWords,
  stateSentence,
} from '../../../../../renderer/features/share/status/sync-words.ts';
import type { SyncState, SyncStatus } from '../../../../../renderer/session/sync-types.ts';
import { timeFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import type { Instant, TimeZone } from '../../../../../shared/domain/time.ts';
import { ALONE, person } from '../page/fake-sync.ts';

const BERLIN = 'Europe/Berlin' as TimeZone;
const NOW = Date.parse('2026-03-11T10:07:08Z') as Instant;

function chip(status: Partial<SyncStatus>, onTheWay: number | null = 0, shared = true): string {
  const { main, rest } = chipWords({ ...ALONE, ...status }, { shared, onTheWay });
  return [main, rest].filter(Boolean).join(' · ');
}

describe('the chip', () => {
  test('tells a meeting that was never shared from one where nobody else is', () => {
    expect(chip({}, 0, false)).toBe('Only on this device');
    expect(chip({})).toBe('Nobody else here');
    expect(chip({ state: 'looking' })).toBe('Looking for others…');
    expect(chip({ state: 'looking', nobodyElse: true })).toBe('Nobody else here');
    const alone = { state: 'looking', nobodyElse: true, unsent: 2 } as const;
    expect(chip(alone)).toBe('Nobody else here · 2 changes not synced');
  });

  test('does not call a meeting private that will go to its series', () => {
    const facts = { shared: false, isWaiting: true, onTheWay: 0, byChoice: false };
    expect(chipWords(ALONE, facts).main).toBe('Waiting to sync');
    expect(stateSentence(ALONE, facts)).toContain('will be shared with its series');
  });

  test('says confirmed only of what is confirmed, and nothing while it changes', () => {
    expect(chip({ state: 'live', peers: 3 })).toBe('4 online · Synced');
    expect(chip({ state: 'live', peers: 3, unsent: 1 }, 1)).toBe('4 online · Syncing 1 change');
    expect(chip({ state: 'live', peers: 1, unsent: 2 }, 2)).toBe('2 online · Syncing 2 changes');
    expect(chip({ state: 'live', peers: 3, unsent: 2 }, null)).toBe('4 online');
  });

  test('never says synced while a file is only here', () => {
    const file = { unsentFiles: 1, lastConfirmedAt: NOW };
    expect(chip({ ...file, state: 'live', peers: 1 })).toBe('2 online · 1 file not synced');
    expect(chip({ ...file, state: 'looking', nobodyElse: true })).toBe(
      'Nobody else here · 1 file not synced',
    );
    expect(chip({ ...file, state: 'offline', unsent: 2 })).toBe('Offline · 2 changes and 1 file not synced');
  });

  test('counts what nobody else has while offline', () => {
    expect(chip({ state: 'offline', unsent: 12 })).toBe('Offline · 12 changes not synced');
    expect(chip({ state: 'offline', unsent: 1 })).toBe('Offline · 1 change not synced');
    expect(chip({ state: 'offline' })).toBe('Offline');
  });

  test('never says live before a first exchange', () => {
    for (const state of ['alone', 'offline', 'looking', 'connecting'] as const)
      expect(chip({ state, peers: 2 })).not.toContain('online');
    expect(chip({ state: 'degraded', hint: 'needs-turn' })).toBe('Not syncing · blocked by the network');
  });

  test('changes its shape where a hint asks somebody to do something, and else leaves it to the panel', () => {
    const live = (hint: SyncStatus['hint']) =>
      chipWords({ ...ALONE, state: 'live', peers: 3, hint }, { shared: true, onTheWay: 0 });
    expect(live('some-unreached')).toEqual({ shape: 'full', main: '4 online', rest: 'Synced' });
    expect(live('peer-dropped')).toEqual({
      shape: 'alert',
      main: '4 online',
      rest: 'device blocked',
    });
  });

  test('has a shape for each state, beside the colour', () => {
    const shape = (state: SyncState) => chipWords({ ...ALONE, state }, { shared: true, onTheWay: 0 }).shape;
    const states = ['alone', 'offline', 'connecting', 'live', 'degraded'] as const;
    expect(new Set(states.map(shape)).size).toBe(states.length);
  });
});

describe('the sentence', () => {
  test('warns while only direct connections keep the meeting going', () => {
    const live = (relayUp: boolean) =>
      stateSentence({ ...ALONE, state: 'live', peers: 2, relayUp }, { shared: true, byChoice: false });
    expect(live(true)).toBe('2 other people are online.');
    expect(live(false)).toMatch(/^2 other people are online\. The sync server can’t be reached.*reload/);
  });

  test('does not call a server unreachable that refuses the token', () => {
    const status = { ...ALONE, state: 'live', peers: 2, relayUp: false, hint: 'wrong-token' } as const;
    expect(stateSentence(status, { shared: true, byChoice: false })).toBe('2 other people are online.');
  });

  test('says that the host or the server is away, not that the reader is offline', () => {
    const say = (status: Partial<SyncStatus>) =>
      stateSentence({ ...ALONE, ...status }, { shared: true, byChoice: false });
    expect(say({ state: 'offline', unreachable: 'host' })).toMatch(/^The host’s computer can’t be reached\./);
    expect(say({ state: 'offline', unreachable: 'either' })).toMatch(
      /^The host’s computer or the sync server/,
    );
    expect(say({ state: 'offline', unreachable: 'server' })).toMatch(/^The sync server can’t be reached\./);
    expect(say({ state: 'live', peers: 1, unreachable: 'host' })).toMatch(
      /The host’s computer can’t be reached/,
    );
    expect(chip({ state: 'offline', unreachable: 'host', unsent: 1 })).toBe(
      'Can’t reach host · 1 change not synced',
    );
  });

  test('tells being offline by choice from being cut off', () => {
    const offline: SyncStatus = { ...ALONE, state: 'offline', unsent: 2 };
    expect(stateSentence(offline, { shared: true, byChoice: true })).toMatch(/^You’re working offline/);
    expect(stateSentence(offline, { shared: true, byChoice: false })).toMatch(/^No connection. Keep writing/);
    expect(stateSentence(offline, { shared: true, byChoice: false }, true)).toMatch(
      /\. You’ll get the latest/,
    );
  });
});

test('a sync server answers only once it does', () => {
  const facts = { shared: true, byChoice: false };
  expect(stateSentence({ ...ALONE, state: 'looking' }, facts)).toMatch(/^Connecting to the sync server/);
  expect(stateSentence({ ...ALONE, state: 'looking', relayUp: true }, facts)).toMatch(
    /^Connected to the sync server/,
  );
});

describe('a person', () => {
  const words = (more: Parameters<typeof person>[1], isCutOff = false) =>
    personWords(
      person('Mara Okafor', { lastSeen: (NOW - 8_000) as Instant, ...more }),
      NOW,
      timeFormat({ ownZone: BERLIN, zoneChoice: 'own' }),
      isCutOff,
    );

  test('is described by the way to them and by what they have', () => {
    expect(words({})).toBe('direct, up to date');
    expect(words({ path: 'relayed', upToDate: false })).toBe('through a TURN server, catching up');
    expect(words({ version: 'older' })).toBe('direct, up to date, older Quorum, view only');
  });

  test('is not called present on old news', () => {
    expect(words({ liveness: 'doubtful' })).toBe('last seen 8 s ago, reconnecting');
    expect(words({ liveness: 'away' })).toBe('away since 11:07');
    expect(words({ liveness: 'doubtful' }, true)).toBe('last seen 11:07');
  });
});

test('the clock names its accuracy, and this computer only when it is off by a second', () => {
  expect(clockWords(null, 0)).toContain('this device’s clock');
  expect(clockWords(null, 7_000)).toContain('last synced');
  expect(clockWords(3.2, 40)).toBe('Clocks in sync within 4 ms');
  expect(clockWords(3.2, 1_840)).toBe('Clocks in sync within 4 ms (this device is 1.8 s behind)');
  expect(clockWords(3.2, -61_000)).toContain('61.0 s ahead');
});

test('a relay counts connections, as two windows are two', () => {
  expect(relayState({ state: 'up', members: 3 })).toBe('connected, 3 connections to this meeting');
  expect(relayState({ state: 'up', members: 1 })).toBe('connected, nobody else there');
  expect(relayState({ state: 'trying', members: 3 })).toBe('connecting');
  expect(relayState({ state: 'refused', members: null })).toBe('connection refused');
});

test('a viewer whose last edits can no longer be sent is not synced', () => {
  const facts = { shared: true, onTheWay: 0, hasUnsendable: true };
  expect(chipWords({ ...ALONE, state: 'live', peers: 1 }, facts).rest).toBe('Not all synced');
});
