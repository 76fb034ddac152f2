// Steps in an open meeting that several journeys share.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { ENGLISH } from '../../../shared/i18n/message.ts';
import type { FormatId } from '../../../shared/publish/export-formats.ts';
import { chooseFormat } from './publish.ts';

/** The section of Run's page that has the controls and takes typing. */
export const selectedItem = (page: Page): Locator => page.locator('main [data-selected][data-files-of]');

/** The heading of the selected item, if it has this name. */
export const selectedTitle = (page: Page, name?: string | RegExp): Locator =>
  selectedItem(page)
    .getByRole('heading', { level: 2, ...(name && { name }) })
    .first();

/** The editor of the selected item's minutes. */
export const minutesOf = (page: Page): Locator =>
  page.locator('[data-current-minutes]').getByRole('textbox', { name: /^Minutes/ });

export async function openView(page: Page, name: string): Promise<void> {
  await page.getByRole('navigation', { name: 'Meeting views' }).getByRole('link', { name }).click();
}

/** In Plan. They may be open already. */
export async function openDetails(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: 'Meeting details' });
  if ((await button.getAttribute('aria-expanded')) === 'false') await button.click();
}

/** In Plan, which opens without the column while there are no proposals. */
export async function openProposals(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Proposals/ }).click();
}

export async function addDate(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Dates?: / }).click();
  await page.getByRole('button', { name: 'Add another date' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

export async function appendToMinutes(page: Page, text: string): Promise<void> {
  await minutesOf(page).click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type(text);
}

/** Answers "Who can read…?" with everybody, so that the mark only keeps the item out of exports. */
export async function leaveOpen(page: Page): Promise<void> {
  const question = page.getByRole('alertdialog', { name: /^Who can read/ });
  const answered = await question.elementHandle();
  await question.getByText(/^Everyone invited/).click();
  await question.getByRole('button', { name: 'Mark as confidential' }).click();
  await answered?.waitForElementState('hidden');
}

/** In a series, the team's link. Share first asks once about the `marked` items, which are left open. */
export async function inviteLink(page: Page, marked = 0): Promise<string> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  if (marked > 0) await leaveOpen(page);
  const field = page.getByRole('textbox', { name: 'Invite link' });
  const team = page.getByRole('button', { name: 'Copy team link' });
  await field.or(team).first().waitFor();
  if (await team.isVisible()) await team.click();
  const invite = await field.inputValue();
  await page.keyboard.press('Escape');
  return invite;
}

export function saveExport(page: Page, format: FormatId): Promise<Buffer> {
  return exportAs(page, ENGLISH.format(`publish.format.${format}`), ENGLISH.format(`publish.save.${format}`));
}

export async function exportAs(page: Page, format: string, button = `Save ${format}`): Promise<Buffer> {
  // Without a file picker the browser downloads.
  await page.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  await openView(page, 'Publish');
  await chooseFormat(page, format);
  const save = page.getByRole('button', { name: button });
  const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
  return readFileSync(await download.path());
}
