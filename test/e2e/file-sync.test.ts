// Two people who exchange Quorum files and are never connected.
import { unzipSync, zipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { startApp } from './support/app.ts';
import { appendToMinutes, exportAs, minutesOf, openView } from './support/meeting.ts';

async function newPerson(): Promise<Page> {
  const app = await startApp({ makesPdf: false });
  onTestFinished(() => app.close());
  return app.open();
}

async function openFile(page: Page, bytes: Uint8Array): Promise<void> {
  await page.goto(page.url().replace(/#.*/, '#/'));
  const chooser = page.waitForEvent('filechooser');
  await page
    .getByRole('button', { name: /^Import/ })
    .first()
    .click();
  await (await chooser).setFiles({
    name: 'meeting.quorum',
    mimeType: 'application/zip',
    buffer: Buffer.from(bytes),
  });
}

test('a returned file merges, also without deleted text, and one without history asks', async () => {
  const [anna, ben] = [await newPerson(), await newPerson()];
  await anna.getByText('sample meeting').last().click();
  await openFile(ben, await exportAs(anna, 'Quorum file'));
  await ben.getByRole('button', { name: 'Import this meeting' }).click();
  for (const [page, text] of [
    [anna, 'From Anna.'],
    [ben, 'From Ben.'],
  ] as const) {
    await openView(page, 'Run');
    await appendToMinutes(page, text);
  }
  const returned = await exportAs(ben, 'Quorum file');
  expect(await ben.getByRole('switch', { name: 'Deleted text' }).isChecked()).toBe(false);
  await openFile(anna, returned);
  await anna.getByRole('heading', { name: /^Merged into/ }).waitFor();
  await anna.getByRole('button', { name: 'Open my meeting' }).click();
  await openView(anna, 'Run');
  for (const text of ['From Anna.', 'From Ben.'])
    await expect.poll(() => minutesOf(anna).textContent()).toContain(text);

  await openFile(anna, zipSync(unzipSync(returned, { filter: ({ name }) => !name.startsWith('history/') })));
  await anna.getByRole('heading', { name: /^You already have/ }).waitFor();
  await anna.getByRole('button', { name: 'Import as a separate copy' }).click();
  await anna.getByRole('button', { name: 'Import a second copy' }).click();
  await openView(anna, 'Run');
  await expect.poll(() => minutesOf(anna).textContent()).toContain('From Ben.');
  expect(await minutesOf(anna).textContent()).not.toContain('From Anna.');
});
