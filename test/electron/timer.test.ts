import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type LaunchedApp, launchApp, SHELL_RUNS_ON } from '../doubles/launch-app.ts';

let app: LaunchedApp;

beforeAll(async () => {
  app = await launchApp({ renderer: join(import.meta.dirname, 'page') });
});
afterAll(() => app.dispose());

/** The addresses of the windows that are shown, which they are once their page is there; with a sign for one that stays on top. */
const shown = () =>
  app.evaluate(
    ({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()
        .filter((window) => window.isVisible())
        .map((window) => window.webContents.getURL() + (window.isAlwaysOnTop() ? ' on top' : ''))
        // Which one comes first is Electron's affair.
        .sort(),
    null,
  );

test.runIf(SHELL_RUNS_ON === 'electron')(
  'the small timer comes back where its own button closed it',
  async () => {
    const page = await app.page();
    const openMoveAndClose = async (): Promise<number[] | undefined> => {
      await page.evaluate(() => window.desktop?.openTimer({ kind: 'mini', meeting: 'spring' }));
      await expect.poll(shown).toHaveLength(2);
      const openedAt = await app.evaluate(({ BrowserWindow }) => {
        const timer = BrowserWindow.getAllWindows().find((window) => window.isAlwaysOnTop());
        const position = timer?.getPosition();
        timer?.once('move', () => void timer.webContents.executeJavaScript('window.close()'));
        timer?.setPosition((position?.[0] ?? 0) - 30, 90);
        return position;
      }, null);
      await expect.poll(shown).toHaveLength(1);
      return openedAt;
    };
    const [x = 0] = (await openMoveAndClose()) ?? [];
    expect(await openMoveAndClose()).toEqual([x - 30, 90]);
  },
);

test('a timer is one window beside the app, shows the meeting last asked for, and goes with it', async () => {
  const page = await app.page();
  const open = (kind: 'timer' | 'mini', meeting: string) =>
    page.evaluate((timer) => window.desktop?.openTimer(timer), { kind, meeting });
  // Without a window manager no window has the focus, so count the calls that ask for it.
  await app.evaluate(({ BrowserWindow }) => {
    const activations: string[] = [];
    Object.assign(globalThis, { activations });
    for (const name of ['show', 'focus'] as const) {
      const original = BrowserWindow.prototype[name];
      BrowserWindow.prototype[name] = function (this: Electron.BrowserWindow) {
        if (this.webContents.getURL().includes('#/m/')) activations.push(name);
        original.call(this);
      };
    }
  }, null);
  await open('timer', 'spring');
  await expect.poll(shown).toEqual(['app://quorum/', 'app://quorum/#/m/spring/timer']);
  await open('timer', 'autumn');
  await expect.poll(shown).toEqual(['app://quorum/', 'app://quorum/#/m/autumn/timer']);
  await open('mini', 'autumn');
  await expect
    .poll(shown)
    .toEqual(['app://quorum/', 'app://quorum/#/m/autumn/mini on top', 'app://quorum/#/m/autumn/timer']);
  expect(
    await app.evaluate(() => Reflect.get(globalThis, 'activations'), null),
    'takes the keyboard',
  ).toEqual([]);

  await app
    .evaluate(({ BrowserWindow }) => {
      const all = BrowserWindow.getAllWindows();
      all.find(({ webContents }) => webContents.getURL() === 'app://quorum/')?.close();
    }, null)
    .catch(() => undefined);
  await app.ended;
});
