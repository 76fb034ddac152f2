import { afterEach, expect, test, vi } from 'vitest';
import { optionalTool } from '../../build/scripts/tools.ts';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

/** With an empty PATH there is neither the program nor an apt-get to install it with. */
function lookForNginx(required: string): string | null {
  vi.stubEnv('PATH', '');
  vi.stubEnv('QUORUM_REQUIRE_TOOLS', required);
  return optionalTool(['nginx'], ['nginx-light']);
}

test('a missing program is an error in CI', () => {
  expect(() => lookForNginx('1')).toThrow('CI needs nginx (on Debian: nginx-light).');
});

test('elsewhere it is a message', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  expect(lookForNginx('')).toBeNull();
  expect(warn).toHaveBeenCalledWith('SKIPPED: some tests need nginx (on Debian: nginx-light).');
});
