import { test } from 'vitest';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import type { ShellStatus } from '../../../shared/ipc/shell.ts';
import { chooseInMenu, startDesktop, switchKeychain } from '../../electron/support/desktop.ts';
import { byRole, checkScreen, LOCALE, own, t } from '../support/tour.ts';

const UPDATE_READY: ShellStatus = {
  preferences: { tray: true, autoUpdate: true, shortcut: 'Ctrl Shift F9' },
  shortcutTaken: true,
  window: { isNarrow: false, canStayOnTop: true },
  hasKeychain: true,
  update: { phase: 'ready', version: '2.0.0' },
  proxy: { address: '10.0.0.1:3128', phase: 'signed-in' },
};

test('the screens that only the desktop app has', async () => {
  const { app, page } = await startDesktop();
  await page.addInitScript((locale) => {
    Object.defineProperties(navigator, { language: { value: locale }, languages: { value: [locale] } });
  }, LOCALE);
  await switchKeychain(app, 1);
  const press = (key: MessageKey): Promise<void> => byRole(page, 'button', key).click();
  // Of the default backup folder.
  const names = ['Backups'];
  const check = async (screen: string, shows: MessageKey): Promise<void> => {
    await page.getByText(t(shows)).last().scrollIntoViewIfNeeded();
    await checkScreen(page, `desktop-${screen}`, names);
  };

  await byRole(page, 'button', 'library.startNow').waitFor();
  await chooseInMenu(app, 'quick-action');
  await check('no-meeting', 'desktop.quick.empty');
  await byRole(page.getByRole('dialog'), 'button', 'common.close').click();
  await press('library.startNow');
  await page.getByRole('article').waitFor();
  await chooseInMenu(app, 'quick-action');
  await byRole(page, 'textbox', 'desktop.quick.text').fill(own('Order crates'));
  await check('quick-action', 'desktop.quick.assignee');
  await byRole(page.getByRole('dialog'), 'button', 'common.add').click();
  await page.getByRole('article').getByText(own('Order crates')).waitFor();

  await chooseInMenu(app, 'settings');
  await press('desktop.backup.now');
  const report = (next: ShellStatus): Promise<unknown> =>
    app.evaluate(
      ({ BrowserWindow }, status) =>
        BrowserWindow.getAllWindows()[0]?.webContents.send('shell:changed', status),
      next,
    );
  await report(UPDATE_READY);
  await page.getByText(t('desktop.backup.upToDate', { time: '' })).waitFor();
  await check('settings', 'desktop.update.install');
  await report({ ...UPDATE_READY, proxy: { address: '10.0.0.1:3128', phase: 'refused' } });
  await check('proxy', 'desktop.proxy.refused');
  await report(UPDATE_READY);
  await press('desktop.restore.open');
  await check('restore', 'desktop.restore.copy');
  await press('desktop.restore.delete');
  await check('delete', 'desktop.restore.deleteAll');

  await page.evaluate(
    () =>
      new Promise((resolve) => {
        const opening = indexedDB.open('quorum');
        opening.onsuccess = () => {
          const writing = opening.result.transaction('settings', 'readwrite');
          writing
            .objectStore('settings')
            .put({ key: 'room:a', value: { room: { wrappedKey: 'AAAA', ciphertext: '' } } });
          writing.oncomplete = resolve;
        };
      }),
  );
  await page.reload();
  await check('locked-keys', 'desktop.keys.continue');

  await page.addInitScript(() => {
    indexedDB.open = () => {
      throw new DOMException('', 'UnknownError');
    };
  });
  await page.reload();
  await check('safe-mode', 'desktop.safeMode.text');
});
