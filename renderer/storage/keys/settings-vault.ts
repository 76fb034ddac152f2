/** Encrypts the secret part of a setting. Synchronous where it has to work inside a transaction. */
export interface SettingsVault {
  encrypt(key: string, value: unknown): unknown;
  /** Throws for a value that is locked: taken for absent, it would be overwritten. */
  open(key: string, stored: unknown): unknown;
  /** Asks the keychain if needed; true when `open` will succeed. */
  unlock(key: string, stored: unknown): Promise<boolean>;
}

/** A browser has no keychain. */
export const NO_VAULT: SettingsVault = {
  encrypt: (_, value) => value,
  open: (_, stored) => stored,
  unlock: async () => true,
};
