// Envelope encryption of invites and the signing key. Each value carries its data key, wrapped by the system's keychain,
// so a backup or a safety copy opens without anything else from the profile.
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { managedNonce } from '@noble/ciphers/utils.js';
import { decodeAny, encodeAny, fromBase64, toBase64 } from 'lib0/buffer';
import type { Keychain } from '../../../shared/ipc/shell.ts';
import { ROOMS } from '../meeting-rows.ts';
import type { SettingsVault } from './settings-vault.ts';

export const SIGNING_KEY = 'identity.key';
/** Prefix of other settings that are secret as a whole. */
export const SECRETS = 'secret:';

const isSecret = (key: string): boolean => key === SIGNING_KEY || key.startsWith(SECRETS);

/** In base64, because safety copies are JSON. */
interface Encrypted {
  readonly wrappedKey: string;
  readonly ciphertext: string;
}

export interface Vault extends SettingsVault {
  /** Chooses the data key to encrypt with: `preferred` if it unwraps, else a new one. `null` without a keychain. */
  chooseKey(preferred: unknown): Promise<string | null>;
}

export function secretOf(key: string, value: unknown): unknown {
  if (isSecret(key)) return value;
  return key.startsWith(ROOMS) ? Object(value).room : undefined;
}

export function isEncrypted(secret: unknown): secret is Encrypted {
  return typeof Object(secret).wrappedKey === 'string';
}

function withSecret(key: string, value: unknown, secret: unknown): unknown {
  return isSecret(key) ? secret : { ...Object(value), room: secret };
}

export function createVault(keychain: Keychain): Vault {
  const dataKeys = new Map<string, string | null>();
  let current: string | null = null;

  async function unwrap(wrapped: unknown): Promise<void> {
    if (typeof wrapped !== 'string' || dataKeys.has(wrapped)) return;
    dataKeys.set(wrapped, await keychain.unwrapKey(wrapped).catch(() => null));
    if (dataKeys.get(wrapped)) current ??= wrapped;
  }

  function cipher(wrapped: string): Record<'encrypt' | 'decrypt', (bytes: Uint8Array) => Uint8Array> {
    const dataKey = dataKeys.get(wrapped);
    if (!dataKey) throw new Error('The key is locked');
    return managedNonce(xchacha20poly1305)(fromBase64(dataKey));
  }

  function open(key: string, stored: unknown): unknown {
    const secret = secretOf(key, stored);
    if (!isEncrypted(secret)) return stored;
    return withSecret(
      key,
      stored,
      decodeAny(cipher(secret.wrappedKey).decrypt(fromBase64(secret.ciphertext))),
    );
  }

  return {
    open,
    encrypt(key, value) {
      const secret = secretOf(key, value);
      if (!secret || !current) return value;
      return withSecret(key, value, {
        wrappedKey: current,
        ciphertext: toBase64(cipher(current).encrypt(encodeAny(secret))),
      });
    },
    async unlock(key, stored) {
      await unwrap(Object(secretOf(key, stored)).wrappedKey);
      try {
        open(key, stored);
        return true;
      } catch {
        return false;
      }
    },
    async chooseKey(preferred) {
      await unwrap(preferred);
      if (!current) await unwrap(await keychain.createKey().catch(console.warn));
      return current;
    },
  };
}
