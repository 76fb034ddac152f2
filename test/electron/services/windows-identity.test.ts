import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { ROOT } from '../../../build/scripts/project.ts';
import { registerWithWindows } from '../../../electron/system/windows-identity.ts';

function registered(platform: NodeJS.Platform, isPackaged: boolean) {
  const register = vi.fn();
  registerWithWindows(
    { isPackaged, setAppUserModelId: register, setAsDefaultProtocolClient: register },
    platform,
  );
  return register.mock.calls.flat();
}

test('the installed app on Windows takes the installer’s id, and quorum: links', () => {
  const appId = /^appId: (.+)$/m.exec(readFileSync(join(ROOT, 'build', 'electron-builder.yml'), 'utf8'))?.[1];
  expect(registered('win32', true)).toEqual([appId, 'quorum']);
});

test('`npm start` on Windows takes neither, nor does the app on other systems', () => {
  expect([registered('win32', false), registered('linux', true), registered('darwin', true)]).toEqual([
    [],
    [],
    [],
  ]);
});
