// Steps shared by the tours of the editor, attachments and History.
import type { Locator, Page } from 'playwright-core';
import type { AppOptions } from './app.ts';
import { selectedItem } from './meeting.ts';
import { byRole, checkScreen, own, startTour, t, tourView } from './tour.ts';

export const minutesOf = (page: Page): Locator => byRole(page, 'textbox', 'common.minutes');

/** A meeting that has just started, with the caret in its minutes. */
export async function startMinutes(options?: AppOptions): Promise<Page> {
  const { page } = await startTour(options);
  await byRole(page, 'button', 'library.startNow').click();
  await tourView(page, 'plan');
  await page.getByRole('heading', { level: 1, name: /\d/ }).getByRole('button').click();
  await byRole(page, 'textbox', 'plan.meetingTitle').fill(own('House committee'));
  await page.keyboard.press('Enter');
  await tourView(page, 'run');
  await minutesOf(page).click();
  return page;
}

async function resize(page: Page, width: number): Promise<void> {
  await page.setViewportSize({ width, height: 800 });
  // Media query listeners run with the next frame.
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

export async function checkWideAndNarrow(
  page: Page,
  screen: string,
  names?: readonly string[],
): Promise<void> {
  await checkScreen(page, screen, names);
  await resize(page, 390);
  await checkScreen(page, `${screen}-390`, names);
  await resize(page, 1280);
}

/** Checks the open menu, list or dialog, then closes it. */
export async function checkPopup(
  page: Page,
  role: 'menu' | 'listbox' | 'dialog' | 'alertdialog',
  screen: string,
  names?: readonly string[],
): Promise<void> {
  await page.getByRole(role).waitFor();
  await checkScreen(page, screen, names);
  await page.keyboard.press('Escape');
  await page.getByRole(role).waitFor({ state: 'hidden' });
}

export async function attachFiles(page: Page, files: Readonly<Record<string, Buffer>>): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await selectedItem(page)
    .getByRole('button', { name: t('attachments.attachFiles') })
    .click();
  await (await chooser).setFiles(
    Object.entries(files).map(([name, buffer]) => ({ name, buffer, mimeType: '' })),
  );
}
