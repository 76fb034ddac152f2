// The next meeting approves the minutes. They are locked, an amendment shows, and the version stays as it was.

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { occurrenceId, seriesIdFrom } from '../../shared/domain/series/next-id.ts';
import type { CalendarDate } from '../../shared/domain/time.ts';
import { startApp } from './support/app.ts';
import { appendToMinutes, exportAs, minutesOf, openView } from './support/meeting.ts';
import { showOptions } from './support/publish.ts';
import { approvalStrip, minutesToApprove, pickVersion, publishVersion } from './support/versions.ts';

test('minutes are approved in the next meeting, amended on purpose, and rid of an erased passage', async () => {
  const app = await startApp();
  onTestFinished(() => app.close());
  await app.context.clock.install({ time: '2026-10-20T10:00+02:00' });
  const page = await app.open();
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const markdown = async (): Promise<string> => String(await exportAs(page, 'Quorum Markdown'));
  await button(/^Start now/).click();
  await minutesOf(page).and(page.locator(':focus')).waitFor();
  page.on('filechooser', (chooser) => chooser.setFiles(join(ROOT, 'build', 'icons', 'icon.png')));
  await button('Insert').click();
  await page.getByRole('menuitem', { name: /^Image/ }).click();
  await minutesOf(page).locator('figure img').waitFor();
  await page.keyboard.type('The lamp is new.\nCode 8026');
  const first = page.url();
  await openView(page, 'Plan');
  await button('Repeat: Does not repeat').click();
  await button('Save').click();
  await button(/^Repeat: (?!Does not)/).waitFor();
  await openView(page, 'Publish');
  await showOptions(page);
  await button('Add logo…').click();
  await page.getByRole('img', { name: 'Logo' }).waitFor();
  await publishVersion(page, 1);

  const id = /#\/m\/([^/]+)/.exec(first)?.[1] ?? '';
  await page.goto(`${app.url}#/m/${occurrenceId(seriesIdFrom(id), '2026-10-27' as CalendarDate)}/plan`);
  await page.getByLabel('Add an item').last().fill('Approve the minutes');
  await page.keyboard.press('Enter');
  await openView(page, 'Run');
  await page.getByText('Approve the minutes').first().click();
  await button('Mark version 1 as approved').waitFor();
  await button('Mark version 1 as approved').click();
  await minutesToApprove(page)
    .getByText(/^Version 1 was approved on .*\b20\b/)
    .waitFor();

  await page.goto(first);
  await approvalStrip(page)
    .getByText(/locked/)
    .waitFor();
  expect(await page.locator('[contenteditable="true"]').count()).toBe(0);
  const approved = await markdown();
  expect(approved).toContain('Code 8026');
  await page.goto(first);
  await button('Amend').click();
  await appendToMinutes(page, '1');
  await approvalStrip(page)
    .getByText(/now differ from that version/)
    .waitFor();
  await button('Options for icon.png').click();
  await page.getByRole('menuitem', { name: /^Remove/ }).click();
  expect(await markdown()).toContain('Code 8026 → Code 80261');
  await pickVersion(page, 'Version 1, approved');
  expect(await markdown()).toBe(approved);
  const printedPictures = (): number => {
    dispatchEvent(new Event('beforeprint'));
    const images = [...(document.querySelector('.print-sheet')?.shadowRoot?.querySelectorAll('img') ?? [])];
    dispatchEvent(new Event('afterprint'));
    return images.filter(({ src }) => src.startsWith('blob:')).length;
  };
  await expect.poll(() => page.evaluate(printedPictures)).toBe(2);
  await page.goto(first.replace(/run.*$/, 'history/v1'));
  await page.getByText('Full text').click();
  await page.locator('article figure img').waitFor();
  await pickVersion(page, 'Version 1, approved');

  await button('Meeting options').click();
  await page.getByRole('menuitem', { name: /^Erase deleted text/ }).click();
  await page.getByRole('checkbox', { name: 'Code 8026', exact: true }).check();
  await page
    .getByRole('alertdialog')
    .getByRole('button', { name: /^Erase/ })
    .click();
  await page.getByRole('alertdialog').waitFor({ state: 'detached' });
  const erased = await markdown();
  expect(erased).toContain('The lamp is new.');
  expect(erased).not.toContain('8026');
});
