import { afterEach, expect, test, vi } from 'vitest';
import { mailtoReaches } from '../../../renderer/platform/mailto.ts';

afterEach(() => {
  vi.unstubAllGlobals();
});

test.each([
  ['Windows NT 10.0; Win64; x64', 1, true],
  ['Windows NT 10.0; Win64; x64', 2, false],
  ['Macintosh; Intel Mac OS X 10_15_7', 2, true],
  ['X11; Linux x86_64', 2, true],
])('on %s, a mailto: link is used for %i recipients: %s', (system, count, isUsed) => {
  vi.stubGlobal('navigator', { userAgent: `Mozilla/5.0 (${system})` });
  expect(mailtoReaches(['ana@example.org', 'bo@example.org'].slice(0, count))).toBe(isUsed);
});
