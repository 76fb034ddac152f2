import { expect, onTestFinished, test } from 'vitest';
import { startApp } from './support/app.ts';

test('Escape closes a dialog that opened over a menu, and then the menu', async () => {
  const app = await startApp();
  onTestFinished(() => app.close());
  const page = await app.open();
  await page.getByRole('button', { name: 'Start now' }).click();
  const share = await page.getByRole('button', { name: 'Share', exact: true }).elementHandle();
  await page.getByRole('button', { name: 'Options for Discussion' }).click();
  await page.getByRole('menu').waitFor();
  // As a dialog that comes without a press.
  await share?.evaluate((button: HTMLElement) => button.click());
  const link = page.getByRole('textbox', { name: 'Invite link' });
  await link.press('Escape');
  await link.waitFor({ state: 'detached' });
  await page.keyboard.press('Escape');
  await expect.poll(() => page.getByRole('menu').count()).toBe(0);
});
