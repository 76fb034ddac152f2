// A meeting is kept only in Safari, whose user saves the backup that End offers and restores it in another browser.
import { afterAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { button, go } from './support/team.ts';

const SAFARI =
  'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Safari/605.1.15';
const apps: App[] = [];
afterAll(async () => {
  for (const app of apps) await app.close();
});

test('in Safari, End offers a backup before Send minutes, and another browser restores its last words', async () => {
  const safari = await startApp({ makesPdf: false });
  const other = await startApp({ served: { url: safari.url, close: async () => {} } });
  apps.push(other, safari);
  await safari.context.addInitScript((value) => {
    Object.defineProperty(navigator, 'userAgent', { value });
    Object.assign(window, { showSaveFilePicker: undefined });
  }, SAFARI);
  await safari.context.clock.install();
  const page = await safari.open();
  await button(page, /^Start now/).click();
  await page.locator('[data-current-minutes] :focus').waitFor();
  await page.clock.fastForward(2_000);
  await page.keyboard.type('The last words');
  await button(page, /^End meeting/).click();
  const steps = () =>
    page
      .locator('[data-clock-region] :is(a, button)')
      .filter({ hasText: /Save a backup|Send minutes/ })
      .allTextContents();
  await expect.poll(steps).toEqual(['Save a backup', 'Send minutes']);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Save a backup').click(),
  ]);
  await expect.poll(steps).toEqual(['Send minutes', 'Save a backup']);

  const next = await other.open('#/settings');
  await button(next, 'Export everything…').waitFor();
  await button(next, 'Restore…').click();
  const [chooser] = await Promise.all([
    next.waitForEvent('filechooser'),
    button(next, 'Restore from a file…').click(),
  ]);
  await chooser.setFiles(await download.path());
  await button(next, 'Restore all missing (1)').click();
  await next.getByText('Restored 1 of 1.', { exact: true }).first().waitFor();
  await Promise.all([next.waitForEvent('load'), button(next, 'Done').click()]);
  await go(next, new URL(page.url()).hash);
  await next.getByText('The last words').waitFor();
  await next.getByRole('link', { name: 'Send minutes' }).waitFor();
  expect(await button(next, 'Save a backup').count()).toBe(0);
});
