import { describe, expect, test } from 'vitest';
import { createKey, hasKeychain, unwrapKey } from '../../../electron/security/keychain.ts';
import { fakeSafeStorage } from '../../doubles/keychain.ts';

describe.each(['sync', 'async'] as const)('with the %s methods', (api) => {
  test('a key opens as the first releases wrapped it, and only with its keychain', async () => {
    const wrapped = Buffer.from(Buffer.from('quorum-key-1:a2V5').map((byte) => byte ^ 1)).toString('base64');
    expect(await unwrapKey(fakeSafeStorage(1, api), wrapped)).toBe('a2V5');
    expect(await unwrapKey(fakeSafeStorage(2, api), wrapped)).toBeNull();
  });

  test('a new key has 32 bytes, and needs a keychain', async () => {
    const storage = fakeSafeStorage(1, api);
    const key = await unwrapKey(storage, (await createKey(storage)) ?? '');
    expect(Buffer.from(key ?? '', 'base64')).toHaveLength(32);
    expect(await createKey(fakeSafeStorage(null, api))).toBeNull();
  });
});

test('a keychain that refuses is no keychain', async () => {
  const encryptStringAsync = () => Promise.reject(new Error('denied'));
  expect(await hasKeychain({ ...fakeSafeStorage(1), encryptStringAsync })).toBe(false);
});

test.runIf(process.platform === 'linux')("Chromium's built-in password is no keychain", async () => {
  expect(
    await createKey({ ...fakeSafeStorage(1), getSelectedStorageBackend: () => 'basic_text' }),
  ).toBeNull();
  const marking = (mark: string) => ({
    ...fakeSafeStorage(1),
    encryptStringAsync: async () => Buffer.from(`${mark}...`),
  });
  expect([await hasKeychain(marking('v10')), await hasKeychain(marking('v11'))]).toEqual([false, true]);
});
