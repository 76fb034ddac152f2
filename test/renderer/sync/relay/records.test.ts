import fc from 'fast-check';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { encrypt } from '../../../../renderer/sync/relay/cipher.ts';
import { createDeviceKey, type DeviceKey, relayKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { EPHEMERAL, PAYLOAD, SIGNED_MEMBER } from '../../../../renderer/sync/relay/payloads.ts';
import {
  type Member,
  readRecord,
  writeMemberRecord,
  writeRecord,
} from '../../../../renderer/sync/relay/records.ts';
import {
  openRotation,
  readRotation,
  writeRotation,
} from '../../../../renderer/sync/relay/rotation-policy.ts';
import { SERVER } from '../../../../renderer/sync/transport.ts';
import { type Codec, decode, encode } from '../../../../shared/relay/codec.ts';
import { POLICY } from '../../../../shared/relay/messages.ts';
import type { Policy } from '../../../../shared/relay/protocol.ts';
import { signRecord } from '../../../../shared/relay/signing.ts';

const bytes = (fill: number): Uint8Array => new Uint8Array(32).fill(fill);
const [owner, ben, cy] = [1, 2, 3].map((n) => createDeviceKey(bytes(n))) as [DeviceKey, DeviceKey, DeviceKey];
const next = { secret: bytes(5), owner: owner.publicKey };
const editor = relayKeysOf({ secret: bytes(4), owner: owner.publicKey });
const viewer = relayKeysOf(editor.viewAccess);
const UPDATE = { type: 'update', update: Uint8Array.of(0, 0) } as const;
const member = ({ id }: DeviceKey, role: Member['role']): Member => ({
  key: id,
  user: 'u',
  name: 'Zoë',
  role,
});

/** With a run of bytes replaced, inserted or removed. */
const mutated = (valid: Uint8Array): fc.Arbitrary<Uint8Array> =>
  fc
    .tuple(fc.nat(valid.length), fc.nat(3), fc.uint8Array({ maxLength: 3 }))
    .map(([at, cut, put]) => Uint8Array.from([...valid].toSpliced(at, cut, ...put)));

describe('whatever a relay lets through, a member', () => {
  test.each(['with', 'without'])('takes changes only under the write key, %s WebCrypto', async (mode) => {
    if (mode === 'without') vi.stubGlobal('crypto', { getRandomValues: crypto.getRandomValues.bind(crypto) });
    onTestFinished(() => void vi.unstubAllGlobals());
    const [good, viewers] = [writeRecord(editor, UPDATE), writeRecord(viewer, UPDATE)];
    const forged = [
      viewers,
      { ...viewers, author: good.author },
      { ...good, body: viewers.body },
      signRecord(viewer.signer, viewer.room, { kind: 'member', body: viewers.body }),
    ];
    for (const reader of [editor, viewer]) {
      expect(await readRecord(reader, good)).toMatchObject(UPDATE);
      for (const record of forged) expect((await readRecord(reader, record)).type).toBe('invalid');
    }
    const rotated = relayKeysOf(next);
    expect((await readRecord(rotated, writeRecord({ ...rotated, signer: editor.signer }, UPDATE))).type).toBe(
      'invalid',
    );
  });

  test('checks no echo of an update that it has sent, but whatever differs from it', async () => {
    const [sent, other] = [writeRecord(editor, UPDATE), writeRecord(editor, UPDATE)];
    const verify = vi.spyOn(crypto.subtle, 'verify');
    onTestFinished(() => verify.mockRestore());
    expect(await readRecord(editor, structuredClone(sent), [sent])).toMatchObject(UPDATE);
    expect(verify).not.toHaveBeenCalled();
    const changes = [
      { body: other.body },
      { signature: other.signature },
      { author: owner.publicKey },
      { kind: 'snapshot', covers: { seq: 1, hash: 'a'.repeat(22) } },
    ] as const;
    for (const change of changes)
      expect((await readRecord(editor, { ...sent, ...change }, [sent])).type).toBe('invalid');
    expect(verify).toHaveBeenCalledTimes(changes.length);
  });

  test('lets a device list only itself, with no more than its role', async () => {
    const read = async (...args: Parameters<typeof writeMemberRecord>) =>
      (await readRecord(editor, writeMemberRecord(...args))).type;
    expect(await read(viewer, ben, member(ben, 'view'))).toBe('member');
    expect(await read(viewer, ben, member(ben, 'edit'))).toBe('invalid');
    expect(await read(editor, ben, member(cy, 'edit'))).toBe('invalid');
    expect(await read(editor, owner, member(cy, 'edit'))).toBe('member');
  });
});

test('a rotation gives each remaining device the keys of its role, and others none', () => {
  const rotation = writeRotation(owner, editor.policy, next, [member(owner, 'edit'), member(ben, 'view')]);
  expect([owner, ben, cy].map((device) => openRotation(rotation, device))).toEqual([
    next,
    relayKeysOf(next).viewAccess,
    null,
  ]);
  expect(openRotation(rotation, { ...cy, publicKey: owner.publicKey })).toBeNull();
  fc.assert(
    fc.property(
      mutated(rotation.data),
      (data) => void expect([null, next]).toContainEqual(openRotation({ ...rotation, data }, owner)),
    ),
    { seed: 1, numRuns: 200 },
  );
});

test('a rotation from a peer counts only if the owner signed it for this room', () => {
  const read = (policy: Policy) => readRotation(editor.room, encode(POLICY, policy));
  const rotation = writeRotation(owner, editor.policy, next, [member(owner, 'edit')]);
  const bens = writeRotation(ben, editor.policy, next, [member(ben, 'edit')]);
  expect(read(rotation)).toEqual(rotation);
  for (const other of [
    editor.policy,
    bens,
    { ...bens, owner: owner.publicKey },
    writeRotation(owner, relayKeysOf(next).policy, next, []),
  ])
    expect(read(other)).toBeNull();
  fc.assert(
    fc.property(
      mutated(encode(POLICY, rotation)),
      (input) => void expect([null, rotation]).toContainEqual(readRotation(editor.room, input)),
    ),
    { seed: 1, numRuns: 200 },
  );
});

test('a mutated message is refused, or read as one that can be written again', () => {
  const fuzz = <T>(codec: Codec<T>, valid: T): void =>
    fc.assert(
      fc.property(fc.oneof(mutated(encode(codec, valid)), fc.uint8Array()), (input) => {
        const read = decode(codec, input);
        if (read !== null) expect(decode(codec, encode(codec, read))).toEqual(read);
      }),
      { seed: 1, numRuns: 2_000 },
    );
  fuzz(PAYLOAD, { ...UPDATE, type: 'state', user: 'u', name: 'Zoë' });
  fuzz(PAYLOAD, { type: 'relays', relays: ['ws://127.0.0.1/signal'], revision: 1 });
  fuzz(PAYLOAD, { type: 'meeting', meeting: 'm', title: 'T', view: new Uint8Array(97), edit: bytes(1) });
  fuzz(EPHEMERAL, { type: 'heartbeat', hello: SERVER, presence: '{}', savedSeq: 3 });
  fuzz(EPHEMERAL, { type: 'files', hashes: [bytes(1), bytes(2)] });
});

test('a member record with an arbitrary key and signature is invalid, and throws nothing', async () => {
  const sized = (length: number) => fc.uint8Array({ minLength: length, maxLength: length });
  await fc.assert(
    fc.asyncProperty(sized(32), sized(64), async (key, signature) => {
      const body = encrypt(
        viewer.contentKey,
        'member',
        encode(SIGNED_MEMBER, { member: { ...member(ben, 'view'), key }, signature }),
      );
      expect(
        (await readRecord(editor, signRecord(viewer.signer, viewer.room, { kind: 'member', body }))).type,
      ).toBe('invalid');
    }),
    { seed: 1 },
  );
});
