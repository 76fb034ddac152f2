// Runs before each test file.
import fc from 'fast-check';
import { afterAll, vi } from 'vitest';

// The same commit gives the same result. QUORUM_SEED tries other cases.
fc.configureGlobal({ seed: Number(process.env.QUORUM_SEED ?? 1) });

// The next file may run in the same worker.
afterAll(() => {
  vi.useRealTimers().restoreAllMocks().unstubAllGlobals().unstubAllEnvs();
});

// Vitest's waits give up after one second, which a busy machine exceeds, and have no setting for that.
const patient = (options = {}) => (typeof options === 'number' ? options : { timeout: 20_000, ...options });
const { waitFor, waitUntil } = vi;
vi.waitFor = (check, options) => waitFor(check, patient(options));
vi.waitUntil = (check, options) => waitUntil(check, patient(options));

// `test:release` simulates other systems: libraries choose their key bindings by `navigator.platform`.
const platform = process.env.QUORUM_PLATFORM;
if (platform) Object.defineProperty(navigator, 'platform', { value: platform, configurable: true });
// All other runs are in UTC, so that their result does not depend on where the computer is.
else process.env.TZ = 'UTC';
// The app chooses by the user agent, which names the system in a page, but not in Node.
if (platform && 'document' in globalThis)
  Object.defineProperty(navigator, 'userAgent', { value: `Mozilla/5.0 (${platform})`, configurable: true });
