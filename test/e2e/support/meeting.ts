// Steps in an open meeting that several journeys share.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';

export const minutesOf = (page: Page): Locator => page.getByRole('textbox', { name: /^Minutes/ });

export async function openView(page: Page, name: string): Promise<void> {
  await page.getByRole('navigation', { name: 'Meeting views' }).getByRole('link', { name }).click();
}

export async function appendToMinutes(page: Page, text: string): Promise<void> {
  await minutesOf(page).click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type(text);
}

export async function inviteLink(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Share' }).click();
  const invite = await page.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await page.keyboard.press('Escape');
  return invite;
}

export async function exportAs(page: Page, format: string): Promise<Buffer> {
  // Without a file picker the browser downloads.
  await page.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  await openView(page, 'Publish');
  await page.getByRole('radio', { name: new RegExp(`^${format}`) }).click();
  const save = page.getByRole('button', { name: `Save ${format}` });
  const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
  return readFileSync(await download.path());
}
