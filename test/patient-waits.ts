// `vi.waitFor` and `vi.waitUntil` give up after one second, which a busy machine exceeds, and have no setting for that.
import { vi } from 'vitest';

const timeout = 20_000;
const patient = (options = {}) => (typeof options === 'number' ? options : { timeout, ...options });
const { waitFor, waitUntil } = vi;
vi.waitFor = (check, options) => waitFor(check, patient(options));
vi.waitUntil = (check, options) => waitUntil(check, patient(options));
