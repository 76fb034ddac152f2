import { hash } from 'node:crypto';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Codec, decode, encode } from '../../shared/relay/codec.ts';
import { createReassembler, FRAME_BYTES, toFrames } from '../../shared/relay/frames.ts';
import { CLIENT_MESSAGE, SERVER_MESSAGE } from '../../shared/relay/messages.ts';
import { syncAddressOf } from '../../shared/relay/protocol.ts';
import { initialPolicy, roomIdOf, verifyPolicy, verifyRecord } from '../../shared/relay/signing.ts';
import { FROM_CLIENT, FROM_SERVER, mutationsOf } from './support/messages.ts';

describe.each<[string, Codec<unknown>, unknown[]]>([
  ['client', CLIENT_MESSAGE, Object.values(FROM_CLIENT)],
  ['server', SERVER_MESSAGE, Object.values(FROM_SERVER)],
])('%s messages', (_, codec, messages) => {
  const encoded = messages.map((message) => encode(codec, message));

  test('survive a round trip', () => {
    expect(encoded.map((bytes) => decode(codec, bytes))).toEqual(messages);
  });

  test('fuzzed, are refused or decode to a value with exactly that encoding', () => {
    let accepted = 0;
    const property = fc.property(fc.oneof(mutationsOf(encoded), fc.uint8Array()), (bytes) => {
      const value = decode(codec, bytes);
      if (value !== null) accepted += 1;
      return value === null || Buffer.compare(encode(codec, value), bytes) === 0;
    });
    fc.assert(property, { seed: 1, numRuns: 20_000 });
    expect(accepted).toBeGreaterThan(500);
  });
});

test('the encoding is frozen, because databases and installed apps depend on it', () => {
  // An app sends `keepOnly` only to its own stand-in, which is of the same release.
  const { keepOnly: _, ...released } = FROM_CLIENT;
  const all = [
    ...Object.values(released).map((message) => encode(CLIENT_MESSAGE, message)),
    ...Object.values(FROM_SERVER).map((message) => encode(SERVER_MESSAGE, message)),
  ];
  expect(hash('sha256', Buffer.concat(all))).toMatchInlineSnapshot(
    `"c67ae399f12036b71c30e0cb5e35c5a20dc1b0336c173e354c6ceccd216490be"`,
  );
});

test("an unsigned initial policy is bound to its room's id", () => {
  const policy = initialPolicy(FROM_SERVER.policy.policy);
  const room = roomIdOf(policy);
  expect(verifyPolicy(room, policy)).toBe(true);
  const changes = [
    { writers: policy.readers },
    { readers: [] },
    { deleted: true },
    { version: 1 },
    { data: policy.salt },
  ];
  for (const change of changes) expect(verifyPolicy(room, { ...policy, ...change })).toBe(false);
});

test('a signature covers every field of a record, and its room', () => {
  const { room } = FROM_CLIENT.subscribe;
  const { record } = FROM_CLIENT.append;
  expect(verifyRecord(room, record)).toBe(true);
  expect(verifyRecord('x'.repeat(22), record)).toBe(false);
  const changes = [
    { kind: 'member' },
    { covers: FROM_SERVER.live.cursor },
    { body: Uint8Array.of(1) },
    { author: new Uint8Array(32).fill(255) },
  ] as const;
  for (const change of changes) expect(verifyRecord(room, { ...record, ...change })).toBe(false);
});

test.each([1, FRAME_BYTES - 1, FRAME_BYTES, FRAME_BYTES + 1, 3 * FRAME_BYTES])(
  '%i bytes are reassembled',
  (length) => {
    const message = new Uint8Array(length).map((_, index) => index % 251);
    const results = toFrames(message).map(createReassembler());
    expect(results.filter((result) => result !== 'incomplete').map(String)).toEqual([String(message)]);
  },
);

test.each([
  ['wss://example.org/signal', 'wss://example.org/sync'],
  ['wss://example.org/team/signal?token=a/signal?b', 'wss://example.org/team/sync?token=a/signal?b'],
  ['ws://example.org:4718/', 'ws://example.org:4718/sync'],
  ['ws://signal', 'ws://signal/sync'],
])('the sync route of %s', (address, expected) => {
  expect(syncAddressOf(address)).toBe(expected);
});
