import { createKey, type SystemKeychain, unwrapKey } from '../../electron/security/keychain.ts';
import { createVault, type Vault } from '../../renderer/storage/keys/vault.ts';

/** Like safeStorage, it turns what another password encrypted into garbage. */
export function fakeSafeStorage(password: number): SystemKeychain {
  const mask = (bytes: Buffer): Buffer => Buffer.from(bytes.map((byte) => byte ^ password));
  return {
    isEncryptionAvailable: () => true,
    getSelectedStorageBackend: () => 'gnome_libsecret',
    encryptString: (text) => mask(Buffer.from(text)),
    decryptString: (bytes) => mask(bytes).toString(),
  };
}

/** The page's vault on the shell's key wrapping. `null` is a system without a keychain. */
export function testVault(password: number | null): Vault {
  const storage = { ...fakeSafeStorage(password ?? 0), isEncryptionAvailable: () => password !== null };
  return createVault({
    createKey: async () => createKey(storage),
    unwrapKey: async (wrapped) => unwrapKey(storage, wrapped),
  });
}
