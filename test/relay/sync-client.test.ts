// The client against a scripted relay, on fake timers.
import fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { fail } from '../../shared/base/result.ts';
import { createRelayClient } from '../../shared/relay/client.ts';
import type { RelayClient, Subscription } from '../../shared/relay/client-types.ts';
import { decode, encode } from '../../shared/relay/codec.ts';
import {
  CLIENT_MESSAGE,
  type ClientMessage,
  SERVER_MESSAGE,
  type ServerMessage,
} from '../../shared/relay/messages.ts';
import type { Policy } from '../../shared/relay/protocol.ts';
import { newSigner } from './support/members.ts';
import { FROM_CLIENT, FROM_SERVER, mutationsOf } from './support/messages.ts';

let client: RelayClient;
let subscription: Subscription;
let opened: number[];
let sent: (ClientMessage | null)[];
let policies: Policy[];
const listeners = new Map<string, (event: { data: unknown }) => void>();
const emit = (type: string, data?: unknown): void => listeners.get(type)?.({ data });

function say(...messages: ServerMessage[]): void {
  for (const message of messages) emit('message', encode(SERVER_MESSAGE, message).buffer);
}

function start(): void {
  [opened, sent, policies] = [[], [], []];
  client = createRelayClient({
    address: 'ws://relay.invalid/signal',
    random: () => 1,
    setTimer(callback, ms) {
      const timer = setTimeout(callback, ms);
      return () => clearTimeout(timer);
    },
    openSocket() {
      opened.push(Date.now());
      return {
        binaryType: '',
        send: (bytes) => sent.push(decode(CLIENT_MESSAGE, bytes)),
        close: () => {},
        addEventListener: listeners.set.bind(listeners),
      };
    },
  });
  subscription = client.subscribe({
    room: FROM_CLIENT.subscribe.room,
    signer: newSigner(),
    policy: null,
    cursor: null,
    onRecords: () => {},
    onPolicy: (policy) => policies.push(policy),
  });
}

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  start();
});
afterEach(() => {
  client.close();
  expect(vi.getTimerCount()).toBe(0);
  vi.useRealTimers();
});

test('backs off exponentially, up to 15 seconds', () => {
  for (let n = 0; n < 8; n += 1) {
    emit('close');
    vi.advanceTimersToNextTimer();
  }
  expect(opened).toEqual([0, 250, 750, 1_750, 3_750, 7_750, 15_750, 30_750, 45_750]);
});

test('gives up on a silent relay, fails what was pending, and resumes with its cursor and policy', async () => {
  say(FROM_SERVER.hello, FROM_SERVER.policy, FROM_SERVER.live);
  const pending = subscription.append(FROM_CLIENT.append.record);
  while (opened.length < 2) vi.advanceTimersToNextTimer();
  expect(await pending).toEqual(fail('offline'));
  say(FROM_SERVER.hello);
  expect(sent.at(-1)).toMatchObject({
    type: 'subscribe',
    cursor: FROM_SERVER.live.cursor,
    policy: { version: 300 },
  });
});

test('while alert, it gives up on a silent line after four seconds and on a hanging attempt after three', () => {
  const release = client.keepAlert();
  say(FROM_SERVER.hello);
  expect(sent[0]).toEqual({ type: 'setAlert', alert: true });
  vi.advanceTimersByTime(16_000);
  expect(opened).toEqual([0, 4_250, 7_750, 11_750, 15_750]);
  say(FROM_SERVER.hello);
  release();
  expect(sent.at(-1)).toEqual({ type: 'setAlert', alert: false });
});

test('reports a protocol version that it does not speak', () => {
  say({ ...FROM_SERVER.hello, version: 2 });
  expect(client.status).toEqual({ state: 'offline', reason: 'version' });
});

test('fuzzed messages throw nothing, and no altered policy is believed', () => {
  const mutations = mutationsOf(Object.values(FROM_SERVER).map((message) => encode(SERVER_MESSAGE, message)));
  for (const bytes of fc.sample(mutations, { seed: 1, numRuns: 2_000 })) {
    client.close();
    start();
    say(FROM_SERVER.hello);
    emit('message', bytes.buffer);
    expect([[], [FROM_SERVER.policy.policy]]).toContainEqual(policies);
  }
});
