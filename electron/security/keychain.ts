// Wraps the data key that the page encrypts invite and signing keys with (renderer/storage/keys/vault.ts).
// Electron 41 has only safeStorage's synchronous methods; their asynchronous successors read the same data.
import { randomBytes } from 'node:crypto';
import type { SafeStorage } from 'electron';

export type SystemKeychain = Pick<
  SafeStorage,
  'isEncryptionAvailable' | 'getSelectedStorageBackend' | 'encryptString' | 'decryptString'
>;

/** safeStorage does not authenticate on every system: another keychain can decrypt to garbage without an error. */
const PREFIX = 'quorum-key-1:';

export function hasKeychain(storage: SystemKeychain): boolean {
  // `basic_text` encrypts with a password that is in Chromium's source.
  if (process.platform === 'linux' && storage.getSelectedStorageBackend() === 'basic_text') return false;
  return storage.isEncryptionAvailable();
}

export function createKey(storage: SystemKeychain): string | null {
  if (!hasKeychain(storage)) return null;
  return storage.encryptString(PREFIX + randomBytes(32).toString('base64')).toString('base64');
}

export function unwrapKey(storage: SystemKeychain, wrapped: string): string | null {
  try {
    const text = storage.decryptString(Buffer.from(wrapped, 'base64'));
    return text.startsWith(PREFIX) ? text.slice(PREFIX.length) : null;
  } catch {
    // The keychain is locked, missing or a different one.
    return null;
  }
}
