import { expect, test } from 'vitest';
import { addonError } from '../../../electron/cli/native-addon.ts';

const withCode = (code: string, message: string): Error => Object.assign(new Error(message), { code });
const ABSENT = withCode('MODULE_NOT_FOUND', "Cannot find module './typst.node'");

/** As the loader of napi-rs throws it. */
function explain(platform: NodeJS.Platform, ...cause: Error[]): string {
  return addonError('It', new Error('Failed to load native binding', { cause }), { platform, arch: 'x64' })
    .message;
}

test('an addon that Windows cannot load needs the Visual C++ runtime', () => {
  const message = explain('win32', ABSENT, withCode('ERR_DLOPEN_FAILED', 'Das Modul wurde nicht gefunden.'));
  expect(message).toMatch(/Visual C\+\+ runtime \(VCRUNTIME140\.dll\).*vc_redist\.x64\.exe/);
  expect(message).not.toContain('optional');
});

test('elsewhere the system names the missing library', () => {
  const refused = withCode(
    'ERR_DLOPEN_FAILED',
    'libgcc_s.so.1: cannot open shared object file\nRequire stack',
  );
  expect(explain('linux', ABSENT, refused)).toBe(
    'It could not be loaded: libgcc_s.so.1: cannot open shared object file',
  );
});

test('only an addon that is not there needs the optional dependencies', () => {
  expect(explain('win32', ABSENT)).toMatch(/not installed for win32-x64.*optional dependencies/);
});
