import { describe, expect, test } from 'vitest';
import { NOT_SHARED } from '../../../../../renderer/session/meeting/room/status.ts';
import {
  meshWords,
  peopleWords,
  statusWords,
} from '../../../../../renderer/session/meeting/room/sync-log.ts';
import type { SyncStatus } from '../../../../../renderer/session/sync-types.ts';
import { person } from '../../../features/share/page/fake-sync.ts';
import { meshState } from './mesh-facts.ts';

const is = (parts: Partial<SyncStatus>): SyncStatus => ({ ...NOT_SHARED.status, ...parts });

describe('the log', () => {
  test('says with whom one is live, and what is not as it should be', () => {
    const [before, live] = [is({ state: 'connecting' }), is({ state: 'live' })];
    expect(statusWords(before, live, ['Tomo Kimura'])).toEqual(['Connected to Tomo Kimura']);
    expect(statusWords(before, live, ['Tomo Kimura', ''])).toEqual(['Connected to Tomo Kimura and Somebody']);
    expect(statusWords(before, live, [])).toEqual(['Connected']);
    const hinted = is({ state: 'live', hint: 'other-version' });
    expect(statusWords(before, hinted, ['Tomo'])).toEqual([
      'Connected to Tomo',
      'Someone has a newer or older Quorum.',
    ]);
    expect(statusWords(hinted, live, ['Tomo'])).toEqual(['Problem resolved']);
    expect(statusWords(live, live, ['Tomo'])).toEqual([]);
    expect(statusWords(live, is({ state: 'offline' }), [])).toEqual(['Offline']);
  });

  test('names a sync server by its host, not by its address', () => {
    const at = (state: 'up' | 'down' | 'refused') =>
      meshState({ relays: [{ url: 'wss://relay.example:4718/signal', state, members: null }] });
    expect(meshWords(null, at('up'))).toEqual(['Connected to relay.example:4718']);
    expect(meshWords(at('up'), at('down'))).toEqual(['Disconnected from relay.example:4718']);
    expect(meshWords(at('down'), at('refused'))).toEqual(['Connection refused by relay.example:4718']);
  });

  test('calls who gave no name somebody', () => {
    expect(peopleWords([], [person('', { user: 'omar' })], () => false)).toEqual(['Somebody is here']);
    const dropped = [{ device: 'd', name: '', reason: 'invalid-update' as const, at: 0 }];
    expect(meshWords(meshState(), meshState({ dropped }))).toEqual([
      'Somebody was blocked for sending invalid changes.',
    ]);
  });
});
