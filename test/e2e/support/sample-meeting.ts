import type { Page } from 'playwright-core';

/** The three-day sample meeting, through the palette, as it is offered wherever the library is not empty. */
export async function openSample(page: Page): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').waitFor();
  await page.keyboard.type('three-day sample');
  await page.getByRole('menuitem', { name: /sample meeting/i }).waitFor();
  await page.keyboard.press('Enter');
  await page.waitForURL(/#\/m\/[^/]+\/plan$/);
  await page.getByRole('heading', { level: 1, name: /spring review/ }).waitFor();
}
