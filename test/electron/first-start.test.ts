// The launcher with the built app on a real Electron, and the app's wait for the keychain.
import { appendFileSync, chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { runElectron } from '../../build/scripts/run-electron.ts';
import { LAUNCHER } from '../../shared/ipc/launcher.ts';
import { usableElectron } from '../doubles/launch-electron.ts';
import { stageApp } from '../doubles/stage-app.ts';
import { button, RENDERER, startDesktop, temporaryFolder } from './support/desktop.ts';

const electron = usableElectron();
const REPORTED = 7;
const CLOSE_WHEN_LOADED = `
  E.app.on('web-contents-created', (_, page) => page.on('did-stop-loading', () => setImmediate(() => E.app.exit(0))));`;

/** Runs `script` in the main process, with Electron as `E`. The app exits with `REPORTED` when it reports success. */
async function launch(script: string, prepare = (_dist: string) => {}, profile = temporaryFolder()) {
  const app = await stageApp(RENDERER);
  onTestFinished(app.remove);
  prepare(join(app.folder, 'dist'));
  const exitOnReport = `
    const write = process.stdout.write.bind(process.stdout);
    process.stdout.write = (text) => write(text, () => text.includes('${LAUNCHER.line}') && E.app.exit(${REPORTED}));`;
  writeFileSync(`${app.mainFile}.test.js`, `import E from 'electron'; ${exitOnReport} ${script}`);
  appendFileSync(app.mainFile, `\nimport './main.js.test.js';`);
  const path = 'path' in electron ? electron.path : '';
  return runElectron(path, [app.folder, `--user-data-dir=${profile}`]);
}

describe.runIf('path' in electron && process.getuid?.() !== 0)('the launcher', () => {
  test('keeps an app whose window is never shown and whose keychain never answers', async () => {
    const end = await launch(`
      E.app.on('browser-window-created', (_, window) => { window.show = () => {}; });
      const handle = E.ipcMain.handle.bind(E.ipcMain);
      E.ipcMain.handle = (name, answer) => handle(name, name.startsWith('key:') ? () => new Promise(() => {}) : answer);`);
    expect(end).toEqual({ exitCode: REPORTED });
  });

  test.skipIf(process.platform === 'win32')('falls back when the data folder is read-only', async () => {
    const profile = temporaryFolder();
    chmodSync(profile, 0o500);
    expect(await launch('', undefined, profile)).toEqual({
      failure: 'Electron could not start here, see above',
    });
  });

  test('falls back when a window is closed whose script did not run', async () => {
    const end = await launch(CLOSE_WHEN_LOADED, (dist) => {
      const page = join(dist, 'renderer', 'index.html');
      writeFileSync(page, readFileSync(page, 'utf8').replace(/<script.*?<\/script>/gs, ''));
    });
    expect(end).toEqual({ failure: 'Electron was closed before it showed the app' });
  });

  test('falls back when a window is closed whose requests got no answer', async () => {
    const end = await launch(`E.ipcMain.handle = () => {}; ${CLOSE_WHEN_LOADED}`);
    expect(end).toEqual({ failure: 'Electron was closed before it showed the app' });
  });
});

test('the app says that it waits for the keychain, and starts once that answers', async () => {
  const { app, page } = await startDesktop();
  await button(page, 'library.startNow').waitFor();
  await app.evaluate(({ safeStorage }) => {
    const prompt = new Promise<never>((_, deny) => Object.assign(globalThis, { deny }));
    safeStorage.getSelectedStorageBackend = () => 'gnome_libsecret';
    safeStorage.isAsyncEncryptionAvailable = async () => true;
    safeStorage.encryptStringAsync = () => prompt;
    safeStorage.decryptStringAsync = () => prompt;
  }, null);
  await page.reload();
  await page.getByRole('alert').getByText('Waiting for your system keychain').waitFor();
  await app.evaluate(() => Reflect.get(globalThis, 'deny')(new Error('Denied')), null);
  await button(page, 'library.startNow').waitFor();
});
