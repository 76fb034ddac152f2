// Files of a meeting as its people use them: attached in each way, looked at in the app, and taken away together.

import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PDFDocument } from '@cantoo/pdf-lib';
import { unzipSync } from 'fflate';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { type App, startApp } from './support/app.ts';
import { importPage } from './support/import-page.ts';
import { exportAs, minutesOf, selectedItem } from './support/meeting.ts';
import { choose, chooseFormat } from './support/publish.ts';
import { openSample } from './support/sample-meeting.ts';

let app: App;
let page: Page;
let folder: string;
const PICTURES = join(ROOT, 'docs', 'pictures');
const PICTURE = join(PICTURES, 'run.png');

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorum-attachments-'));
  app = await startApp();
  page = await app.open();
  // Without a picker of its own, Chromium downloads: the test can read that.
  await page.addInitScript(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  await page.reload();
  await page.getByRole('heading', { level: 1 }).waitFor();
  await openSample(page);
});
afterAll(async () => {
  await app?.close();
  await rm(folder, { recursive: true, force: true });
});

async function slides(pages: number): Promise<Buffer> {
  const pdf = await PDFDocument.create();
  for (let number = 1; number <= pages; number++)
    pdf.addPage([595, 842]).drawText(`Slide ${number}`, { x: 80, y: 700 });
  return Buffer.from(await pdf.save());
}

/** As a file manager does it. */
async function drop(selector: string, name: string, type: string, bytes: Buffer): Promise<void> {
  const data = await page.evaluateHandle(
    ([fileName, fileType, content]) => {
      const transfer = new DataTransfer();
      const binary = Uint8Array.from(atob(content), (letter) => letter.charCodeAt(0));
      transfer.items.add(new File([binary], fileName, { type: fileType }));
      return transfer;
    },
    [name, type, bytes.toString('base64')] as const,
  );
  const target = page.locator(selector).first();
  await target.dispatchEvent('dragover', { dataTransfer: data });
  await page.getByText(/^Attach to/).waitFor();
  await target.dispatchEvent('drop', { dataTransfer: data });
}

const files = () => page.getByRole('region', { name: 'Files', exact: true });

test('files are attached to an item, shown, renamed, removed and brought back, and leave as one archive', async () => {
  await page.getByRole('link', { name: 'Run', exact: true }).click();
  const chosen = page.waitForEvent('filechooser');
  await selectedItem(page).getByRole('button', { name: 'Attach files' }).click();
  await (await chosen).setFiles([
    { name: 'Slides.pdf', mimeType: 'application/pdf', buffer: await slides(3) },
  ]);
  await files().getByRole('button', { name: 'Slides.pdf', exact: true }).waitFor();

  await drop('main [data-selected]', 'Room.png', 'image/png', await readFile(PICTURE));
  await files().getByRole('button', { name: 'Room.png', exact: true }).waitFor();

  await files().getByRole('button', { name: 'Slides.pdf', exact: true }).click();
  const preview = page.getByRole('dialog');
  await preview.getByText('Page 1 of 3').waitFor();
  await preview.getByText('Slide 1').waitFor();
  await page.keyboard.press('End');
  await preview.getByText('Page 3 of 3').waitFor();
  await preview.getByText('Slide 3').waitFor();
  await page.keyboard.press('+');
  await preview.getByText('125%').waitFor();
  await page.keyboard.press('Alt+ArrowRight');
  await preview.getByRole('heading', { name: 'Room.png' }).waitFor();
  const picture = preview.getByRole('img', { name: 'Room.png' });
  await picture.waitFor();
  expect(await picture.evaluate((img: HTMLImageElement) => img.naturalWidth)).toBeGreaterThan(100);
  await page.keyboard.press('Alt+ArrowLeft');
  await preview.getByText('Page 1 of 3').waitFor();
  await page.keyboard.press('Escape');
  await preview.waitFor({ state: 'detached' });

  await files().getByRole('button', { name: 'Options for Slides.pdf' }).click();
  await page.getByRole('menuitem', { name: /^Rename/ }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Formats, final');
  await page.keyboard.press('Enter');
  await files().getByRole('button', { name: 'Formats, final.pdf', exact: true }).waitFor();

  await files().getByRole('button', { name: 'Options for Room.png' }).click();
  await page.getByRole('menuitem', { name: 'Remove' }).click();
  await files().getByRole('button', { name: 'Room.png', exact: true }).waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  await files().getByRole('button', { name: 'Room.png', exact: true }).waitFor();

  await page.reload();
  await files().getByRole('button', { name: 'Room.png', exact: true }).waitFor();
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  await page.getByRole('button', { name: /^\d+ files?$/ }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save all as zip' }).click();
  const entries = unzipSync(await readFile(await (await download).path()));
  const paths = Object.keys(entries).filter((path) => /Formats|Room/.test(path));
  expect(paths).toEqual([
    expect.stringMatching(/^\d\d .+\/Formats, final\.pdf$/),
    expect.stringMatching(/\/Room\.png$/),
  ]);
  expect(Buffer.compare(entries[paths[1] ?? ''] ?? new Uint8Array(), await readFile(PICTURE))).toBe(0);
  expect(app.problems).toEqual([]);
});

test('an image pasted into the minutes is a file of the item, in print, and in the Quorum file that others open', async () => {
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await page.getByRole('link', { name: 'Run', exact: true }).click();
  const minutes = minutesOf(page);
  await minutes.click();
  await page.keyboard.type('The whiteboard:');
  await minutes.evaluate(
    async (field, content) => {
      const data = new DataTransfer();
      const bytes = Uint8Array.from(atob(content), (letter) => letter.charCodeAt(0));
      data.items.add(new File([bytes], 'Whiteboard.png', { type: 'image/png' }));
      field.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }),
      );
    },
    await readFile(join(PICTURES, 'plan.png'), 'base64'),
  );
  await files().getByRole('button', { name: 'Whiteboard.png', exact: true }).waitFor();
  const image = minutes.getByRole('group', { name: /^Image/ });
  await image.getByRole('button', { name: 'Add description' }).click();
  await page.keyboard.type('Four boxes and an arrow');
  await page.keyboard.press('Enter');
  await image.getByRole('slider').focus();
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowLeft');
  await expectWidth(image.getByRole('slider'), '95% of the text width');

  await page.getByRole('link', { name: 'Publish', exact: true }).click();
  // Before it has begun, an agenda is offered.
  await choose(page, 'Document', 'Minutes');
  const printed = await exportAs(page, 'PDF');
  expect(printed.includes('/Alt (Four boxes and an arrow)') && printed.includes('/Subtype /Image')).toBe(
    true,
  );
  await chooseFormat(page, 'Quorum file');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save Quorum file' }).click();
  const bundle = join(folder, 'review.quorum');
  await (await download).saveAs(bundle);

  const other = await startApp();
  try {
    const there = await other.open();
    await importPage(there, bundle);
    await there.getByRole('link', { name: 'Run', exact: true }).click();
    const arrived = there.getByRole('img', { name: 'Four boxes and an arrow' });
    await arrived.waitFor();
    expect(await arrived.evaluate((img: HTMLImageElement) => img.naturalWidth)).toBeGreaterThan(100);
    expect(other.problems).toEqual([]);
  } finally {
    await other.close();
  }
  expect(app.problems).toEqual([]);
});

test('pasted HTML brings its embedded picture, and a linked one is named', async () => {
  await page.getByRole('link', { name: 'Run', exact: true }).click();
  const minutes = minutesOf(page);
  await minutes.getByText('The whiteboard:').click();
  await page.keyboard.press('End');
  const bytes = await readFile(join(PICTURES, 'votes.png'), 'base64');
  await minutes.evaluate((field, html) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/html', html);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, `<p> 10<sup>6</sup> t CO<sub>2</sub> <mark>at most</mark></p><img alt="Chart" src="data:image/png;base64,${bytes}"><img src="https://remote.example/plan.png">`);
  const chart = minutes.getByRole('img', { name: 'Chart' });
  await expect.poll(() => chart.evaluate((img: HTMLImageElement) => img.naturalWidth)).toBeGreaterThan(100);
  await page
    .getByText(/wasn’t pasted: plan\.png/)
    .first()
    .waitFor();
  expect(app.problems).toEqual([]);
});

test('a file that is pasted in a dialog about something else is not attached behind it', async () => {
  const isTaken = (): Promise<boolean> =>
    page.evaluate(() => {
      const clipboardData = new DataTransfer();
      clipboardData.items.add(new File(['%PDF'], 'Salaries.pdf', { type: 'application/pdf' }));
      const paste = new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true });
      return !document.activeElement?.dispatchEvent(paste);
    });
  await page.getByRole('link', { name: 'Run', exact: true }).press('ControlOrMeta+k');
  await page.getByRole('dialog').locator(':focus').waitFor();
  expect(await isTaken()).toBe(false);
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(await isTaken()).toBe(true);
  await files().getByRole('button', { name: 'Salaries.pdf', exact: true }).waitFor();
});

test('a film is attached only after a question about its camera data', async () => {
  const question = page.getByRole('alertdialog', { name: 'Attach this file with its camera data?' });
  await page.getByRole('link', { name: 'Run', exact: true }).click();
  for (const [name, answer] of [
    ['Home.mov', 'Cancel'],
    ['Site.mov', 'Attach anyway'],
  ] as const) {
    await drop('main [data-selected]', name, 'video/quicktime', Buffer.from(name));
    await question.getByRole('button', { name: answer }).click();
    await question.waitFor({ state: 'detached' });
  }
  await files().getByRole('button', { name: 'Site.mov', exact: true }).waitFor();
  expect(await files().getByText('Home.mov').count()).toBe(0);
});

async function expectWidth(slider: Locator, words: string): Promise<void> {
  await expect.poll(() => slider.getAttribute('aria-valuetext')).toBe(words);
}
