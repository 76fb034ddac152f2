import { afterEach, expect, test, vi } from 'vitest';
import { relayKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { createRecordSender } from '../../../../renderer/sync/relay/record-sender.ts';
import { ok } from '../../../../shared/base/result.ts';
import type { SignedRecord } from '../../../../shared/relay/protocol.ts';
import { signRecord } from '../../../../shared/relay/signing.ts';

const keys = relayKeysOf({ secret: new Uint8Array(32).fill(2) });
const draft = (byte: number) => ({ kind: 'update', body: Uint8Array.of(byte) }) as const;
const signed = (...bytes: number[]) => bytes.map((byte) => signRecord(keys.signer, keys.room, draft(byte)));

afterEach(() => {
  vi.restoreAllMocks().unstubAllGlobals();
});

/** The first record has been sent, and WebCrypto has been tried, if there is one. */
async function start() {
  const appended: SignedRecord[] = [];
  const append = async (record: SignedRecord) => ok(void appended.push(record));
  const native = crypto.subtle && vi.spyOn(crypto.subtle, 'sign');
  const sender = createRecordSender({ keys, append });
  await sender.send(draft(0));
  if (native) await expect.poll(() => native.mock.settledResults[0]?.type).toBe('fulfilled');
  return { sender, appended, native, portable: vi.spyOn(keys.signer, 'sign') };
}

test('WebCrypto signs an update with the same bytes as the portable code', async () => {
  const { sender, appended, portable } = await start();
  await sender.send(draft(1));
  await sender.send(draft(2));
  expect(portable).not.toHaveBeenCalled();
  expect(appended).toEqual(signed(0, 1, 2));
});

test('records go out once and in order, without waiting for a signature that is late', async () => {
  const { sender, appended, native } = await start();
  const replies = [1, 2, 3].map((byte) => sender.send(draft(byte)));
  expect(appended).toEqual(signed(0, 1, 2));
  sender.hurry();
  expect(appended).toEqual(signed(0, 1, 2, 3));
  await Promise.all([...replies, ...native.mock.results.map(({ value }) => value)]);
  expect(appended).toHaveLength(4);
});

test('a record is sent although WebCrypto fails', async () => {
  const { sender, appended, native } = await start();
  native.mockRejectedValue(new Error('No signature'));
  await sender.send(draft(1));
  expect(appended).toEqual(signed(0, 1));
});

test('the portable code signs on a page without WebCrypto', async () => {
  vi.stubGlobal('crypto', { getRandomValues: crypto.getRandomValues.bind(crypto) });
  const { sender, appended } = await start();
  void sender.send(draft(1));
  expect(appended).toEqual(signed(0, 1));
});

test('the portable code signs where WebCrypto gives other bytes', async () => {
  vi.spyOn(crypto.subtle, 'sign').mockResolvedValue(new ArrayBuffer(64));
  const { sender, appended } = await start();
  await sender.send(draft(1));
  expect(appended).toEqual(signed(0, 1));
});
