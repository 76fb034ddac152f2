// What the first meeting of test/fixtures/released-d6bd50ea shows.
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { selectedItem } from './meeting.ts';
import { openMinutes } from './orchard.ts';

const LINES = [
  'Frozen minutes: Ærøskøbing, Größe, 予算.',
  'The old wooden north pier is closed until the ice melts.',
  'Keep the winter berths',
  'paint the slipway',
  'Twelve boats stay all winter.',
];

export async function expectHarbourMinutes(page: Page): Promise<void> {
  const moorings = await openMinutes(page, 'Moorings');
  for (const line of LINES)
    await expect.poll(() => moorings.getByText(line).count(), { message: line }).toBe(1);
  const finance = await openMinutes(page, 'Finance');
  // Without its own threshold the motion would carry, and without the proxies there would be no quorum.
  await expect.poll(() => finance.textContent()).toMatch(/Lost: 15 for, 9 against, 1 abstention.*two thirds/);
}

/** Settles the dispute, and so changes the minutes. */
export async function expectHarbourTranscriptAndDispute(page: Page): Promise<void> {
  const minutes = await openMinutes(page, 'Moorings');
  const conflict = page.getByRole('group', { name: /^Conflicting edits/ });
  await conflict.getByText('The buoy is blue.').first().waitFor();
  await conflict.getByRole('button', { name: 'Keep this edit: Ilse Varga' }).click();
  await conflict.waitFor({ state: 'detached' });
  await expect.poll(() => minutes.textContent()).toContain('The buoy is red.');
  await selectedItem(page).getByText('Transcript', { exact: true }).click();
  await page.getByRole('listbox', { name: 'Transcript' }).getByText('The tide tables are late.').waitFor();
}
