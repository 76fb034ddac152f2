import { join } from 'node:path';
import { PDFDocument } from '@cantoo/pdf-lib';
import { test } from 'vitest';
import { ROOT } from '../../../build/scripts/project.ts';
import { selectedItem } from '../support/meeting.ts';
import {
  attachFiles,
  checkPopup,
  checkWideAndNarrow,
  minutesOf,
  startMinutes,
} from '../support/minutes-tour.ts';
import { byRole, checkScreen, own, t, tourView } from '../support/tour.ts';

test('attachments: list, previews, transcripts and images in the minutes', async () => {
  const page = await startMinutes();
  const dialog = page.getByRole('dialog');
  const open = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  const pdf = await PDFDocument.create();
  pdf.addPage().drawText(own('Agenda'), { x: 80, y: 700 });
  await attachFiles(page, {
    'slides.pdf': Buffer.from(await pdf.save()),
    'call.vtt': Buffer.from(`WEBVTT\n\n00:00.000 --> 00:05.000\n${own('<v Sam>Good morning')}\n`),
    'broken.png': Buffer.from('no image'),
  });
  await page.getByText(t('attachments.transcript.title'), { exact: true }).click();
  await page.getByText(own('Good morning')).waitFor();
  await checkWideAndNarrow(page, 'files-item');

  await open('call.vtt');
  await byRole(dialog, 'textbox', 'attachments.transcript.offset').fill('x');
  await checkPopup(page, 'dialog', 'files-transcript');
  await open('slides.pdf');
  await dialog.getByText(own('Agenda')).waitFor();
  await checkPopup(page, 'dialog', 'files-pdf');
  await open('broken.png');
  await dialog.getByText(t('attachments.preview.notImage')).waitFor();
  await checkPopup(page, 'dialog', 'files-damaged');
  await byRole(page, 'button', 'attachments.options', { name: 'broken.png' }).click();
  await page.getByRole('menu').waitFor();
  await checkScreen(page, 'files-menu');
  await byRole(page, 'menuitem', 'attachments.editDetails').click();
  await page.getByRole('menu').waitFor({ state: 'detached' });
  await checkPopup(page, 'dialog', 'files-details');

  await byRole(page, 'button', 'editor.insert.title').click();
  const chooser = page.waitForEvent('filechooser');
  await byRole(page, 'menuitem', 'editor.insert.image').click();
  await (await chooser).setFiles(join(ROOT, 'docs', 'pictures', 'run.png'));
  await minutesOf(page).locator('figure img').hover();
  await checkScreen(page, 'files-image');
  await byRole(minutesOf(page), 'button', 'editor.image.enlarge').click();
  await dialog.getByRole('img', { name: 'run.png' }).waitFor();
  await byRole(dialog, 'button', 'attachments.preview.zoomIn').click();
  await checkWideAndNarrow(page, 'files-preview');
  await byRole(dialog, 'button', 'common.close').click();

  await minutesOf(page).locator('figure img').click();
  await page.keyboard.press('Backspace');
  await page.getByRole('button', { name: 'run.png', exact: true }).waitFor({ state: 'detached' });
  await selectedItem(page).evaluate((item) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['corrected'], 'slides.pdf'));
    item.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  });
  await checkPopup(page, 'alertdialog', 'files-replace');

  await tourView(page, 'plan');
  await byRole(page, 'button', 'attachments.count', { count: 3 }).click();
  await byRole(dialog, 'button', 'attachments.zip.save').waitFor();
  await checkWideAndNarrow(page, 'files-all');
  for (const name of ['slides.pdf', 'call.vtt', 'broken.png']) {
    await byRole(page, 'button', 'attachments.options', { name }).click();
    await byRole(page, 'menuitem', 'common.remove').click();
  }
  await page.getByText(t('attachments.emptyHint')).waitFor();
  await checkScreen(page, 'files-empty');
});
