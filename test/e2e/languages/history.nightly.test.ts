import { test } from 'vitest';
import { shortcut } from '../support/keys.ts';
import { attachFiles, checkWideAndNarrow, minutesOf } from '../support/minutes-tour.ts';
import { byRole, checkScreen, own, startTour, t, tourSample, tourView } from '../support/tour.ts';

/** The sample's notes name dates, which move with today's. */
const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Sept Oct Nov Dec'.split(' ');

test('History: saving, comparing and restoring a version', async () => {
  const { page } = await startTour();
  await tourSample(page);
  await tourView(page, 'run');
  await minutesOf(page).click();
  await page.keyboard.type(`1\n2\n3\n4\na: ${own('Get a quote')}\n5`);
  await page.keyboard.press(shortcut('history'));
  await byRole(page, 'button', 'history.save.title').click();
  const dialog = page.getByRole('dialog');
  await byRole(dialog, 'button', 'common.save').click();
  await dialog.getByText(t('history.save.nameMissing')).waitFor();
  await checkScreen(page, 'history-save', MONTHS);
  await dialog.getByRole('textbox').fill(own('First draft'));
  await byRole(dialog, 'button', 'common.save').click();
  await page.getByText(t('history.noChangesHint')).waitFor();
  await checkScreen(page, 'history-no-changes');

  await tourView(page, 'run');
  await byRole(minutesOf(page), 'checkbox', 'common.status.done').click();
  await minutesOf(page).getByText('5', { exact: true }).click();
  await page.keyboard.press('Backspace');
  await page.keyboard.type(
    `d: ${own('Fix the roof')}\nq: ${own('Who pays?')}\ntodo: ${own('Pay')} by Friday\n`,
  );
  await attachFiles(page, { 'quote.txt': Buffer.from('4000') });
  await byRole(page, 'button', 'attachments.options', { name: 'quote.txt' }).waitFor();
  await page.keyboard.press(shortcut('history'));
  await byRole(page, 'button', 'history.nextChange').click();
  await checkWideAndNarrow(page, 'history-changes');

  await page.getByRole('option', { name: own('First draft') }).click();
  await page.getByText(t('history.fullText')).click();
  await page.getByRole('article').waitFor();
  await checkWideAndNarrow(page, 'history-full-text', MONTHS);
  await byRole(page, 'button', 'history.restore.open').click();
  await page.getByRole('alertdialog').waitFor();
  await checkScreen(page, 'history-restore', MONTHS);
  await byRole(page.getByRole('alertdialog'), 'button', 'common.restore').click();
  await page.getByText(t('history.deletionsNote')).waitFor();
  await checkScreen(page, 'history-restored');

  await page.goto(page.url().replace(/history.*/, 'history/999'));
  await page.getByText(t('history.goneHint')).waitFor();
  await checkScreen(page, 'history-gone');
});
