// The typesetter starts when a meeting ends, but not for a guest, not during typing, and never at the price of a stale file.

import type { Page, Worker } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { startApp } from './support/app.ts';
import { appendToMinutes, inviteLink, minutesOf, openView } from './support/meeting.ts';
import { button, join } from './support/team.ts';

test('the PDF is prepared in the first pause after the end, and has what was typed since', async () => {
  const app = await startApp({ listsOfflineFiles: true });
  onTestFinished(app.close);
  const other = await startApp({ served: { url: app.url, close: async () => {} } });
  onTestFinished(other.close);
  for (const { context } of [app, other]) await context.clock.install();
  const page = await app.open();
  await button(page, /^Start .*now/)
    .first()
    .click();
  await appendToMinutes(page, 'Roof');
  const guest = await other.open(new URL(await inviteLink(page)).hash);
  await page.keyboard.press('Escape');
  await join(guest, 'Ben');
  await minutesOf(guest).getByText('Roof').waitFor();
  const asked: Page[] = [];
  for (const each of [page, guest])
    each.on('request', (request) => request.url().includes('/warm-up-') && asked.push(each));

  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 10_000));
  await button(page, /^End meeting/).click();
  await guest.getByRole('link', { name: 'Send minutes' }).waitFor();
  await appendToMinutes(page, ' ');
  for (const key of 'secret') {
    await page.keyboard.type(key);
    await page.clock.runFor(600);
  }
  expect(asked).toHaveLength(0);
  await page.clock.resume();
  const workers = (): Worker[] => page.workers().filter((worker) => /(export|pdf)-worker/.test(worker.url()));
  await expect.poll(() => workers().length).toBe(2);
  const started = workers();

  for (const _ of 'secret') await page.keyboard.press('Backspace');
  await page.keyboard.type('mended');
  await openView(page, 'Publish');
  const preview = page.locator('[data-page="1"]');
  await preview.getByText('Roof mended').waitFor();
  expect(await preview.textContent()).not.toContain('secret');
  expect(workers().includes(started.find((worker) => worker.url().includes('export')) as Worker)).toBe(true);

  // Opening the ended meeting again starts the typesetter too.
  await openView(page, 'Run');
  await page.reload();
  await expect.poll(() => workers().filter((worker) => !started.includes(worker)).length).toBe(2);
  await guest.clock.runFor(5_000);
  expect(asked.includes(guest)).toBe(false);
});
