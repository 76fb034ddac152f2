import { createKey, type SystemKeychain, unwrapKey } from '../../electron/security/keychain.ts';
import { createVault, type Vault } from '../../renderer/storage/keys/vault.ts';

/**
 * Like safeStorage, it turns what another password encrypted into garbage. `null` is a system without a keychain.
 * `sync` has only the methods of Electron 41.
 */
export function fakeSafeStorage(password: number | null, api: 'async' | 'sync' = 'async'): SystemKeychain {
  const mask = (bytes: Buffer): Buffer => Buffer.from(bytes.map((byte) => byte ^ (password ?? 0)));
  const getSelectedStorageBackend = () => 'gnome_libsecret' as const;
  return api === 'sync'
    ? {
        getSelectedStorageBackend,
        isEncryptionAvailable: () => password !== null,
        encryptString: (text) => mask(Buffer.from(text)),
        decryptString: (bytes) => mask(bytes).toString(),
      }
    : {
        getSelectedStorageBackend,
        isAsyncEncryptionAvailable: async () => password !== null,
        encryptStringAsync: async (text) => mask(Buffer.from(text)),
        decryptStringAsync: async (bytes) => ({ result: mask(bytes).toString(), shouldReEncrypt: false }),
      };
}

/** The page's vault on the shell's key wrapping. */
export function testVault(password: number | null): Vault {
  const storage = fakeSafeStorage(password);
  return createVault({
    createKey: () => createKey(storage),
    unwrapKey: (wrapped) => unwrapKey(storage, wrapped),
  });
}
