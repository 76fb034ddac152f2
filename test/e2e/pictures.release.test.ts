// A pasted picture belongs to its text: it travels with a copy, and its file goes when it is deleted.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { type App, startApp } from './support/app.ts';
import { shortcut } from './support/keys.ts';
import { exportAs, minutesOf, openView, selectedItem } from './support/meeting.ts';
import { choose, chooseFormat, pdfText } from './support/publish.ts';
import { openSample } from './support/sample-meeting.ts';

let app: App;
let page: Page;
let photo: Buffer;

async function openMinutes(of: App): Promise<Page> {
  const opened = await of.open();
  await opened.addInitScript(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  await opened.reload();
  await opened.getByRole('heading', { level: 1 }).waitFor();
  await openSample(opened);
  await openView(opened, 'Run');
  await minutesOf(opened).click();
  return opened;
}

beforeAll(async () => {
  const entries = unzipSync(await readFile(join(ROOT, 'test/fixtures/export/phone-photo.quorum')));
  const files = Object.values(entries).map((bytes) => Buffer.from(bytes));
  photo = files.find((bytes) => bytes.includes('Exif')) as Buffer;
  app = await startApp();
  page = await openMinutes(app);
  await page.keyboard.type('The whiteboard:');
  await minutesOf(page).evaluate((field, content) => {
    const clipboardData = new DataTransfer();
    const bytes = Uint8Array.from(atob(content), (letter) => letter.charCodeAt(0));
    clipboardData.items.add(new File([bytes], 'Payroll.jpg', { type: 'image/jpeg' }));
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, photo.toString('base64'));
  await picture(page).waitFor();
});
afterEach(() => expect(app.problems).toEqual([]));
afterAll(() => app?.close());

const picture = (of: Page): Locator => minutesOf(of).locator('figure img');
const files = (of = page): Locator => of.getByRole('region', { name: 'Files', exact: true });
const row = (name: string): Locator => files().getByRole('button', { name, exact: true });
const toast = (text: RegExp, of = page): Locator => of.locator('[data-toasts]').getByText(text).first();

async function expectDrawn(img: Locator): Promise<void> {
  await expect.poll(() => img.evaluate((it: HTMLImageElement) => it.naturalWidth)).toBeGreaterThan(0);
}

/** Presses Ctrl C, and gives the HTML that another app would get. */
async function copy(): Promise<string> {
  await page.keyboard.press('ControlOrMeta+c');
  const pasted = await page.evaluateHandle(() => ({
    html: new Promise<string>((resolve) => {
      const take = (event: ClipboardEvent) => {
        event.preventDefault();
        event.stopPropagation();
        resolve(event.clipboardData?.getData('text/html') ?? '');
      };
      addEventListener('paste', take, { capture: true, once: true });
    }),
  }));
  await page.keyboard.press('ControlOrMeta+v');
  return pasted.evaluate(({ html }) => html);
}

async function copyWithPhoto(): Promise<string> {
  await expect.poll(copy).toContain('src="data:image/jpeg');
  const html = await copy();
  const bytes = Buffer.from(/base64,([^"]+)/.exec(html)?.[1] ?? '', 'base64');
  expect([photo.includes('Exif'), bytes.includes('Exif')]).toEqual([true, false]);
  return html;
}

function paste(into: Page, html: string): Promise<void> {
  return minutesOf(into).evaluate((field, rich) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/html', rich);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, html);
}

test('a copy holds the picture without camera data, and another meeting shows it or says that it is missing', async () => {
  await page.keyboard.press('ControlOrMeta+a');
  const html = await copyWithPhoto();
  await paste(page, html);
  await expectDrawn(picture(page));
  expect(await files().getByRole('listitem').allInnerTexts()).toEqual([expect.stringContaining('Payroll')]);

  const other = await startApp();
  try {
    const there = await openMinutes(other);
    // A copy has no picture while its file is missing.
    await paste(there, html.replace(/<img[^>]*>/, ''));
    await toast(/wasn’t pasted/, there).waitFor();
    expect(await minutesOf(there).textContent()).toMatch(/The whiteboard:\s*\[Image\]/);
    await paste(there, html);
    await expectDrawn(picture(there));
    await files(there).getByRole('button', { name: 'image.jpeg', exact: true }).waitFor();
    expect(other.problems).toEqual([]);
  } finally {
    await other.close();
  }
});

test('the file of a picture that is shown cannot be removed', async () => {
  await row('Options for Payroll.jpg').click();
  await page.getByRole('menuitem', { name: 'Remove' }).click();
  await toast(/Payroll\.jpg is shown in “.+”/).waitFor();
  expect(await row('Payroll.jpg').count()).toBe(1);
});

test('a deleted picture is in neither the files, the PDF nor a Quorum file, and undo brings it back', async () => {
  await picture(page).click();
  await page.keyboard.press('Backspace');
  await row('Payroll.jpg').waitFor({ state: 'detached' });
  await openView(page, 'Publish');
  await choose(page, 'Document', 'Minutes');
  const printed = pdfText(await exportAs(page, 'PDF'));
  expect([printed.includes('The whiteboard'), printed.includes('Payroll')]).toEqual([true, false]);
  await chooseFormat(page, 'Quorum file');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save Quorum file' }).click();
  const entries = Object.values(unzipSync(await readFile(await (await download).path())));
  expect(entries.some((bytes) => photo.equals(bytes))).toBe(false);

  await openView(page, 'Run');
  await minutesOf(page).getByText('The whiteboard:').click();
  await page.keyboard.press('ControlOrMeta+z');
  await row('Payroll.jpg').waitFor();
  await expectDrawn(picture(page));
});

test('attaching under a name that is taken asks whether to replace the file or keep both', async () => {
  const attach = async (content: string, answer?: string): Promise<void> => {
    const chooser = page.waitForEvent('filechooser');
    await row('Attach').click();
    await (await chooser).setFiles({ name: 'Slides.txt', mimeType: '', buffer: Buffer.from(content) });
    if (!answer) return;
    await page.getByRole('alertdialog').getByRole('button', { name: answer }).click();
    await page.getByRole('alertdialog').waitFor({ state: 'detached' });
  };
  await attach('draft');
  await row('Slides.txt').waitFor();
  await attach('wrong', 'Cancel');
  await attach('corrected', 'Replace');
  await attach('more', 'Keep both');
  await row('Slides (2).txt').waitFor();
  expect(await files().getByRole('listitem').count()).toBe(3);
  const download = page.waitForEvent('download');
  await row('Slides.txt').click();
  expect(await readFile(await (await download).path(), 'utf8')).toBe('corrected');
});

test('a copy of minutes that are only read holds the picture too', async () => {
  await page.keyboard.press(shortcut('history'));
  const version = page.getByRole('main', { name: 'Version' });
  await version.getByText('Full text').click();
  const img = version.locator('figure img');
  await expectDrawn(img);
  await version.getByRole('article').evaluate((article) => getSelection()?.selectAllChildren(article));
  const html = await copyWithPhoto();
  await expect.poll(() => img.getAttribute('src')).toMatch(/^blob:/);
  await openView(page, 'Run');
  await minutesOf(page).getByText('The whiteboard:').click();
  await paste(page, html);
  await expectDrawn(picture(page).nth(1));
});

test('a deleted picture is copied from History, and the item that it is pasted into lists its file', async () => {
  await page.keyboard.press(shortcut('history'));
  await page.getByRole('button', { name: 'Save version' }).click();
  await page.keyboard.type('With the photo');
  await page.keyboard.press('Enter');
  await page.getByRole('option', { name: /With the photo/ }).waitFor();
  await openView(page, 'Run');
  await minutesOf(page).getByText('The whiteboard:').first().click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('Gone');
  await page.keyboard.press(shortcut('history'));
  const line = page.getByRole('listitem').filter({ hasText: 'Image' }).first();
  await line.getByRole('button', { name: 'Copy this line' }).click();
  await toast(/copied/i).waitFor();
  await openView(page, 'Run');
  await page.getByRole('navigation', { name: 'Agenda' }).getByRole('link').nth(2).click();
  await selectedItem(page).getByText('Slides.txt').waitFor({ state: 'detached' });
  await minutesOf(page).click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('Backspace');
  await page.keyboard.press('ControlOrMeta+v');
  expect(await minutesOf(page).locator('figure').count()).toBe(1);
  await expectDrawn(picture(page));
  await expect
    .poll(() => selectedItem(page).locator(files()).getByRole('listitem').allInnerTexts())
    .toEqual([expect.stringMatching(/\.jpe?g/)]);
});
