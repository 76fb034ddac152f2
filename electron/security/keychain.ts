// Encrypts with the system keychain: passwords, tokens, and the data key of the page's vault (renderer/storage/keys/vault.ts).
import { randomBytes } from 'node:crypto';
import type { SafeStorage } from 'electron';

/** Electron 45 deprecates the synchronous methods, and 41 has no others. The asynchronous ones read what they wrote. */
export type SystemKeychain = Pick<SafeStorage, 'getSelectedStorageBackend'> &
  (
    | Pick<SafeStorage, 'isAsyncEncryptionAvailable' | 'encryptStringAsync' | 'decryptStringAsync'>
    | Pick<SafeStorage, 'isEncryptionAvailable' | 'encryptString' | 'decryptString'>
  );

const KEY_PREFIX = 'quorum-key-1:';

/** Base64, or `null` without a real keychain. */
export async function encrypt(storage: SystemKeychain, text: string): Promise<string | null> {
  // Without a keychain, Linux uses a password from Chromium's source. So does a locked one, whose output then starts with "v10".
  const isLinux = process.platform === 'linux';
  if (isLinux && storage.getSelectedStorageBackend() === 'basic_text') return null;
  const bytes =
    'encryptStringAsync' in storage
      ? (await storage.isAsyncEncryptionAvailable()) &&
        (await storage.encryptStringAsync(text).catch(() => null))
      : storage.isEncryptionAvailable() && storage.encryptString(text);
  return !bytes || (isLinux && bytes.toString('latin1', 0, 3) === 'v10') ? null : bytes.toString('base64');
}

/**
 * The text after `prefix`, or `null` where the keychain is locked, missing or a different one. safeStorage does not authenticate on
 * every system, so another keychain can decrypt to garbage without an error.
 */
export async function decrypt(
  storage: SystemKeychain,
  encrypted: string,
  prefix = '',
): Promise<string | null> {
  const bytes = Buffer.from(encrypted, 'base64');
  try {
    const text =
      'decryptStringAsync' in storage
        ? (await storage.decryptStringAsync(bytes)).result
        : storage.decryptString(bytes);
    return text.startsWith(prefix) ? text.slice(prefix.length) : null;
  } catch {
    return null;
  }
}

export async function hasKeychain(storage: SystemKeychain): Promise<boolean> {
  return (await encrypt(storage, 'probe')) !== null;
}

export function createKey(storage: SystemKeychain): Promise<string | null> {
  return encrypt(storage, KEY_PREFIX + randomBytes(32).toString('base64'));
}

export function unwrapKey(storage: SystemKeychain, wrapped: string): Promise<string | null> {
  return decrypt(storage, wrapped, KEY_PREFIX);
}
