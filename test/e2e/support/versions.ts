// Publishing, exporting and approving versions of the minutes.
import type { Locator, Page } from 'playwright-core';
import { openView } from './meeting.ts';

export async function publishVersion(page: Page, version: number): Promise<void> {
  await openView(page, 'Publish');
  await page.getByRole('button', { name: `Publish version ${version}…` }).click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Publish', exact: true }).click();
  await page.getByRole('alertdialog').waitFor({ state: 'detached' });
}

/** "Version 1", "Version 2, approved" or "Draft". */
export async function pickVersion(page: Page, name: string): Promise<void> {
  await openView(page, 'Publish');
  await page.getByRole('button', { name: 'Version to export' }).click();
  await page.getByRole('option', { name, exact: true }).click();
  await page.getByRole('listbox').waitFor({ state: 'detached' });
}

/** In Run, under the item "Approve the minutes". */
export const minutesToApprove = (page: Page): Locator => page.getByRole('region', { name: /^Minutes of / });

/** Above approved minutes. */
export const approvalStrip = (page: Page): Locator => page.getByRole('region', { name: 'Approval' });
