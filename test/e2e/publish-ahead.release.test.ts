// The typesetter starts as a meeting ends, but not for a guest, not during typing, and never at the price of a stale file.

import type { Page, Worker } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { startApp } from './support/app.ts';
import { appendToMinutes, inviteLink, minutesOf, openView } from './support/meeting.ts';
import { button, join } from './support/team.ts';
import { untilPdfKept } from './support/until-pdf-kept.ts';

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

test('during the last item, only the engine starts, and not while somebody types', async () => {
  const app = await startApp({ keepsApp: true });
  onTestFinished(app.close);
  await app.context.clock.install();
  const page = await app.open();
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  const workers = (): Worker[] => page.workers().filter((worker) => /(export|pdf)-worker/.test(worker.url()));
  await button(page, /^Start .*now/)
    .first()
    .click();
  await appendToMinutes(page, 'Roof');
  await page.getByLabel('New agenda item').fill('Dues');
  await page.keyboard.press('Enter');
  await untilPdfKept(page);

  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 10_000));
  await button(page, /^Next/).first().click();
  for (const key of 'Paid') {
    await page.keyboard.type(key);
    await page.clock.runFor(600);
  }
  expect(workers()).toHaveLength(0);
  await page.clock.resume();
  await expect.poll(() => workers().length).toBe(1);
  const [engine] = workers();
  expect(asked).not.toContainEqual(expect.stringContaining('/warm-up-'));

  await openView(page, 'Publish');
  await page.locator('[data-page="1"]').getByText('Roof').waitFor();
  expect(workers().includes(engine as Worker)).toBe(true);
});
