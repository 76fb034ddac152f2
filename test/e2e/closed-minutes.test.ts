// A clerk publishes the minutes of a closed item, and the next meeting approves them apart from the open ones.

import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { occurrenceId, seriesIdFrom } from '../../shared/domain/series/next-id.ts';
import type { CalendarDate } from '../../shared/domain/time.ts';
import { startApp } from './support/app.ts';
import { appendToMinutes, minutesOf, openView } from './support/meeting.ts';
import { pdfText } from './support/publish.ts';
import { button } from './support/team.ts';
import { minutesToApprove, publishVersion } from './support/versions.ts';
import { copyLink, meetingOf, startWeekly, WEEKS } from './support/weekly-team.ts';

test('closed minutes are published, approved in the next meeting and locked, and their PDF says so', async () => {
  const app = await startApp();
  onTestFinished(() => app.close());
  await app.context.clock.install({ time: WEEKS[0] });
  const page = await app.open();
  await startWeekly(page, '');
  const first = meetingOf(page) ?? '';
  await button(page, 'Options for Discussion').click();
  await page.getByRole('menuitem', { name: 'Mark as confidential' }).click();
  await button(page, 'Share').click();
  await button(page, 'Make it a closed session').click();
  await copyLink(page);
  await openView(page, 'Run');
  await page.getByText('What is written here goes only to you.').waitFor();
  await appendToMinutes(page, 'Quince asks.\na: @Rowan ring Alder\n');
  await page.locator('[data-toasts]').getByText('Rowan can’t read this closed session').waitFor();
  await openView(page, 'Publish');
  await page.getByRole('radio', { name: /^Closed: / }).click();
  await page.getByRole('heading', { name: 'Closed session minutes' }).waitFor();
  await publishVersion(page, 1);

  await page.goto(`${app.url}#/m/${occurrenceId(seriesIdFrom(first), '2026-10-27' as CalendarDate)}/plan`);
  await page.getByLabel('Add an item').last().fill('Approve the minutes');
  await page.keyboard.press('Enter');
  await openView(page, 'Run');
  await page.getByText('Approve the minutes').first().click();
  const panel = minutesToApprove(page).filter({ hasText: 'closed session, item' });
  await panel.getByRole('button', { name: 'Mark version 1 as approved' }).click();
  await panel.getByText(/^Version 1 was approved/).waitFor();

  await page.goto(`${app.url}#/m/${first}/run`);
  await page.getByText('Its minutes are approved.').waitFor();
  expect(await page.locator('[contenteditable="true"]', { hasText: 'Quince' }).count()).toBe(0);
  await button(page, 'Amend').click();
  await minutesOf(page).and(page.locator('[contenteditable="true"]')).waitFor();
  await openView(page, 'Publish');
  await page.getByRole('radio', { name: /^Closed: / }).click();
  await page
    .getByText(/^Version 1 was approved/)
    .first()
    .waitFor();
  // Without a file picker the browser downloads.
  await page.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save PDF').click()]);
  expect(pdfText(readFileSync(await download.path()))).toMatch(/Approved minutes, version 1.*Quince.*A101/);
});
