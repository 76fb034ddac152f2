import { KeyObject, sign, verify, type webcrypto } from 'node:crypto';
import { vi } from 'vitest';

/** For tests on a fake clock: Web Crypto signs and verifies on other threads, which takes real time. */
export function verifyAtOnce(): void {
  const { subtle } = crypto as webcrypto.Crypto;
  const importKey = subtle.importKey.bind(subtle);
  // Node makes a KeyObject without a warning only from an extractable key.
  vi.spyOn(subtle, 'importKey').mockImplementation((format, data, algorithm, _, usages) =>
    importKey(format, data, algorithm, true, usages),
  );
  vi.spyOn(subtle, 'sign').mockImplementation(
    async (_, key, data) => Uint8Array.from(sign(null, data as Uint8Array, KeyObject.from(key))).buffer,
  );
  vi.spyOn(subtle, 'verify').mockImplementation(async (_, key, signature, data) =>
    verify(null, data as Uint8Array, KeyObject.from(key), signature as Uint8Array),
  );
}
