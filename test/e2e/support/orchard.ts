// What the first meeting of test/fixtures/released-881e2861 shows.
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { openView } from './meeting.ts';
import { approvalStrip } from './versions.ts';

const LINES = [
  'Frozen minutes: Ærøskøbing, Größe, 予算.',
  'The press needs a new belt.',
  'We sold forty crates.',
  'Keep the old pear trees',
  'prune the north row',
];
const CELLS = ['Variety', 'Trees', 'Kilos', 'Boskoop', '12', '480', 'Topaz', '7', '215'];

export async function openMinutes(page: Page, name: string): Promise<Locator> {
  await openView(page, 'Run');
  await page.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name }).click();
  // The last release, which a test drives too, has no sections.
  await page.locator('[data-current-minutes]').getByLabel(`Minutes of ${name}`).first().waitFor();
  return page.getByRole('region', { name: 'Minutes', exact: true });
}

export async function expectOrchardMinutes(page: Page): Promise<void> {
  const harvest = await openMinutes(page, 'Harvest');
  for (const line of LINES)
    await expect.poll(() => harvest.getByText(line).count(), { message: line }).toBe(1);
  await expect.poll(() => harvest.locator('th, td').allTextContents()).toEqual(CELLS);
  const finance = await openMinutes(page, 'Finance');
  await expect
    .poll(() => finance.textContent())
    .toMatch(/Carried: 2 for, 0 against, 0 abstentions.*two thirds/);
}

/** Amends the minutes. */
export async function expectOrchardDispute(page: Page): Promise<void> {
  const minutes = await openMinutes(page, 'Harvest');
  await approvalStrip(page)
    .getByText(/Version 1 was approved/)
    .waitFor();
  expect(await approvalStrip(page).textContent()).not.toContain('amended');
  await approvalStrip(page).getByRole('button', { name: 'Amend', exact: true }).click();
  const conflict = page.getByRole('group', { name: /^Conflicting edits/ });
  await conflict.getByText('The ladder is blue.').first().waitFor();
  await conflict.getByRole('button', { name: 'Keep this edit: Marit Solberg' }).click();
  await conflict.waitFor({ state: 'detached' });
  await expect.poll(() => minutes.textContent()).toContain('The ladder is red.');
}
