import { test } from 'vitest';

/** For what needs Web Locks, which Node has from 24.5 on. On an older Node the test is skipped. */
export const testWithLocks = test.skipIf(!navigator.locks);
