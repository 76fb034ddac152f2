// Steps in the Publish view.
import { execFileSync } from 'node:child_process';
import type { Locator, Page } from 'playwright-core';

export const previewOf = (page: Page): Locator => page.getByRole('main', { name: 'Preview' });

export async function choose(page: Page, field: string, option: string): Promise<void> {
  await page.locator(`button[aria-label="${field}"]`).click();
  await page.getByRole('option', { name: option, exact: true }).click();
}

export function pdfText(pdf: Uint8Array): string {
  return execFileSync('pdftotext', ['-q', '-raw', '-enc', 'UTF-8', '-', '-'], {
    input: pdf,
    encoding: 'utf8',
  }).replace(/\s+/g, ' ');
}
