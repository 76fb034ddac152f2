// Imports a page as a user does: choose the file, look at the review, answer the zone, import.
import type { Page } from 'playwright-core';

export interface ImportSteps {
  /** Called while the review is on screen, before anything is answered. */
  readonly review?: () => Promise<void>;
  readonly zone?: string;
}

/** From Home; ends on the new meeting's Plan view. */
export async function importPage(page: Page, file: string, steps: ImportSteps = {}): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await page
    .getByRole('button', { name: /^Import/ })
    .first()
    .click();
  await (await chooser).setFiles(file);
  const confirm = page.getByRole('button', { name: /^Import (this meeting|a second copy)/ });
  await confirm.waitFor();
  await steps.review?.();
  const zone = page.getByRole('combobox', { name: 'Meeting time zone' });
  if (await zone.isVisible()) {
    await zone.fill(steps.zone ?? 'Phoenix');
    await page
      // The lines of the source are options too.
      .getByRole('listbox', { name: /^(?!Source)/ })
      .getByRole('option', { name: /Phoenix/ })
      .first()
      .click();
  }
  await confirm.click();
  await showPlan(page);
}

/** Imported minutes open on their notes. */
export async function showPlan(page: Page): Promise<void> {
  await page.waitForURL(/#\/m\/[^/]+\/(?:plan|run\/notes)$/);
  await page.evaluate(() => location.replace(location.hash.replace(/\/run\/.*/, '/plan')));
  await page.getByRole('main', { name: 'Plan' }).waitFor();
  await page.getByRole('heading', { level: 1 }).waitFor();
}
