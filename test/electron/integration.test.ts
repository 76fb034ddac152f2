// The menu, the tray, the global shortcut, notifications and the keychain, with the real page.
import { join } from 'node:path';
import type { Menu } from 'electron';
import type { Page } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import type { Started } from '../doubles/started-app.ts';
import { startApp } from '../e2e/support/app.ts';
import { appendToMinutes, inviteLink, minutesOf } from '../e2e/support/meeting.ts';
import { button, chooseInMenu, isEnabled, startDesktop, switchKeychain } from './support/desktop.ts';

/** In the main process: what Electron has no getter for. */
declare const seen: { tray?: Menu; shortcut?: () => void; recent?: string };

function watchSystem(app: Started): Promise<void> {
  return app.evaluate(({ app: running, Tray, globalShortcut }) => {
    Object.assign(globalThis, { seen: {} });
    const { setContextMenu } = Tray.prototype;
    Tray.prototype.setContextMenu = function (menu) {
      if (menu) seen.tray = menu;
      setContextMenu.call(this, menu);
    };
    const register = globalShortcut.register.bind(globalShortcut);
    globalShortcut.register = (keys, callback) => {
      seen.shortcut = callback;
      return register(keys, callback);
    };
    running.addRecentDocument = (path) => {
      seen.recent = path;
    };
  }, null);
}

const trayStatus = (app: Started) => app.evaluate(() => seen.tray?.items[0]?.label, null);
const isVisible = (app: Started) =>
  app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible(), null);
const closeWindow = (app: Started) =>
  app.evaluate(
    ({ BrowserWindow }) => void setImmediate(() => BrowserWindow.getAllWindows()[0]?.close()),
    null,
  );

async function closeToTray(app: Started): Promise<void> {
  await closeWindow(app);
  await expect.poll(() => isVisible(app)).toBe(false);
}

async function select(page: Page, label: string, option: string): Promise<void> {
  await page.getByRole('button', { name: new RegExp(`${label}$`) }).click();
  await page.getByRole('option', { name: option, exact: true }).click();
}

const toggle = (page: Page, name: string | RegExp) => page.getByRole('switch', { name }).press('Space');

describe.runIf(SHELL_RUNS_ON === 'electron')('on real Electron', () => {
  test('the system’s parts of the window take the theme that is chosen in Settings', async () => {
    const { app, page } = await startDesktop();
    await page.getByRole('link', { name: 'Settings' }).click();
    for (const theme of ['Dark', 'System']) {
      await page.getByRole('radiogroup', { name: 'Theme' }).getByText(theme).click();
      await expect
        .poll(() => app.evaluate(({ nativeTheme }) => nativeTheme.themeSource, null))
        .toBe(theme.toLowerCase());
    }
  });

  test('the menu and the tray follow the meeting and the language', async () => {
    const { app, page } = await startDesktop();
    await watchSystem(app);
    await expect.poll(() => isEnabled(app, 'save-pdf')).toBe(false);
    await button(page, 'library.startNow').click();
    await expect.poll(() => trayStatus(app)).toMatch(/^Now: ./);
    expect([await isEnabled(app, 'run-start'), await isEnabled(app, 'run-next')]).toEqual([false, false]);
    const item = page.url();
    await chooseInMenu(app, 'run-pause');
    await expect.poll(() => trayStatus(app)).toMatch(/^Paused: ./);
    await chooseInMenu(app, 'run-resume');
    await chooseInMenu(app, 'settings');
    await expect.poll(() => isEnabled(app, 'run-pause')).toBe(false);
    await page.getByText('Installed this way, Quorum doesn’t update itself.').waitFor();
    await select(page, 'Language', 'Deutsch');
    await expect.poll(() => trayStatus(app)).toMatch(/^Jetzt: ./);
    expect(
      await app.evaluate(({ Menu }) => Menu.getApplicationMenu()?.items.map(({ label }) => label), null),
    ).toContain('Datei');
    expect(await page.evaluate(() => window.desktop?.listBackups('restore'))).toMatchObject({
      error: { message: 'Wählen Sie zuerst einen Ordner.' },
    });

    await closeToTray(app);
    await app.evaluate(() => seen.tray?.items[0]?.click(), null);
    await page.waitForURL(item);
    await expect.poll(() => isVisible(app)).toBe(true);
    await chooseInMenu(app, 'settings');
    await toggle(page, 'Im Hintergrund weiterlaufen');
    await page.getByRole('switch', { name: 'Im Hintergrund', checked: false }).waitFor();
    await closeWindow(app);
    await app.ended;
  });

  test('the global shortcut adds an action item to a recent meeting', async () => {
    const { app, page } = await startDesktop();
    await watchSystem(app);
    const file = join(ROOT, 'test/fixtures/released-4f8ff74/meeting.quorum');
    await app.startAgain([file]);
    await page.getByRole('button', { name: 'Import this meeting' }).click();
    await page.waitForURL(/#\/m\//);
    expect(await app.evaluate(() => seen.recent, null)).toBe(file);
    await chooseInMenu(app, 'settings');
    const isRegistered = () =>
      app.evaluate(({ globalShortcut }) => globalShortcut.isRegistered('CmdOrCtrl+Alt+Enter'), null);
    expect(await isRegistered()).toBe(false);
    await select(page, 'Shortcut for a new action item', 'Ctrl Alt Enter');
    await expect.poll(isRegistered).toBe(true);

    await closeToTray(app);
    await app.evaluate(() => seen.shortcut?.(), null);
    await page.getByRole('textbox', { name: 'What needs doing?' }).fill('Order <b>crates</b>');
    await select(page, 'Assignee', 'Jonas Lindqvist');
    await page.getByLabel('Due', { exact: true }).fill('2031-05-17');
    await page.keyboard.press('Enter');
    await page.getByText('Action item added to').first().waitFor();
    await select(page, 'Shortcut for a new action item', 'Off');
    await expect.poll(isRegistered).toBe(false);
    await app.evaluate(
      ({ Menu }) => Menu.getApplicationMenu()?.getMenuItemById('recent')?.submenu?.items[0]?.click(),
      null,
    );
    await expect.poll(() => page.title()).toContain('spring review');
    await chooseInMenu(app, 'actions');
    await expect
      .poll(() => page.getByRole('row').filter({ hasText: 'Order <b>crates</b>' }).textContent())
      .toMatch(/Jonas.*17/);
  });

  test('a notification brings the window back at its item', async () => {
    const { app, page } = await startDesktop();
    await page.clock.install();
    await page.reload();
    await button(page, 'library.openSample').click();
    await page.waitForURL(/#\/m\//);
    await chooseInMenu(app, 'settings');
    await toggle(page, /notifications/i);
    await page.getByRole('switch', { name: /notifications/i, checked: true }).waitFor();
    await page.goBack();
    // A fixed date, on which the sample is certainly not planned.
    await page.clock.setSystemTime('2099-01-05T09:00');
    await watchSystem(app);
    await chooseInMenu(app, 'run');
    await chooseInMenu(app, 'run-start');
    await button(page, 'run.otherDate.confirm').click();
    await expect.poll(() => trayStatus(app)).toMatch(/^Now: ./);
    const title = (await trayStatus(app))?.slice('Now: '.length) ?? '';
    await chooseInMenu(app, 'actions');
    await page.waitForURL(/actions/);
    await closeToTray(app);
    await page.evaluate(() => {
      // Playwright makes every page believe that it has the focus.
      document.hasFocus = () => false;
      window.Notification = class extends Notification {
        constructor(text: string) {
          super(text);
          queueMicrotask(() => this.dispatchEvent(new Event('click')));
        }
      };
    });
    await page.clock.fastForward('02:00:00');
    await page.waitForURL(/\/run\/[\w-]+$/);
    await page.getByRole('article').getByRole('heading', { name: title }).waitFor();
    await expect.poll(() => isVisible(app)).toBe(true);
  });

  test('"Open in Quorum" joins; the meeting syncs from the tray and outlasts a changed keychain', async () => {
    const browser = await startApp();
    onTestFinished(browser.close);
    const host = await browser.open();
    await button(host, 'library.startNow').click();
    const invited = await browser.open(new URL(await inviteLink(host)).hash);
    const link = await invited.getByRole('link', { name: 'Open in Quorum' }).getAttribute('href');
    await invited.close();

    const { app, page } = await startDesktop({ args: [link ?? ''] });
    await watchSystem(app);
    await page.getByRole('textbox', { name: 'Your name' }).fill('Ben');
    await page.getByRole('button', { name: 'Join', exact: true }).click();
    await appendToMinutes(page, 'From Ben.');
    await minutesOf(host).getByText('From Ben.').waitFor();
    await page
      .getByRole('banner')
      .getByText(/Synced/)
      .first()
      .waitFor();

    await switchKeychain(app, 1);
    await minutesOf(page).waitFor();
    await switchKeychain(app, 2);
    await button(page, 'desktop.keys.continue').click();
    await minutesOf(page).getByText('From Ben.').waitFor();
    await switchKeychain(app, 1);
    await appendToMinutes(page, ' Unlocked.');
    await minutesOf(host).getByText('Unlocked.').waitFor();

    await chooseInMenu(app, 'home');
    await expect.poll(() => trayStatus(app)).toMatch(/^Now/);
    await closeToTray(app);
    await host.getByRole('button', { name: 'Pause', exact: true }).click();
    await expect.poll(() => trayStatus(app)).toMatch(/^Paused/);
    await app.quit();
  });
});
