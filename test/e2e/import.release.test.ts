// Importing through the app's own window: questions, archives, duplicates and transcripts.

import { readFile } from 'node:fs/promises';
import { PDFDocument, PDFString } from '@cantoo/pdf-lib';
import { zipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { documentBytes } from '../shared/import/documents.ts';
import { pdfFile, pdfLine } from '../shared/import/office-files.ts';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { selectedItem } from './support/meeting.ts';

let app: App;
let page: Page;

beforeEach(async () => {
  app = await startApp();
  page = await app.open();
});

afterEach(() => app.close());

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first();

async function choose(files: Record<string, string | Uint8Array>, opener = /^Import/): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await button(opener).click();
  await (await chooser).setFiles(
    Object.entries(files).map(([name, content]) => ({
      name,
      mimeType: 'application/octet-stream',
      buffer: Buffer.from(content),
    })),
  );
}

const original = () => page.getByRole('checkbox', { name: /^Attach the original/ });

async function goHome(): Promise<void> {
  await page.evaluate(() => location.assign('#/'));
  await page.getByRole('heading', { level: 1, name: 'Import', exact: true }).waitFor({ state: 'detached' });
}

test('reads old minutes in the chosen encoding, and holds the next meeting when they say', async () => {
  const day = (weeks: number): string => new Date(Date.now() + weeks * 7 * 864e5).toISOString().slice(0, 10);
  const minutes = (weeks: number, more = ''): Uint8Array =>
    Buffer.from(
      `# Board minutes\n\nDate: ${day(weeks)}\n\nTime: 14:00\n\n## Roof\n\nIt leaks.\n\n${more}`,
      'latin1',
    );
  const last = minutes(-1, `Action: \xa3ukasz to fix it\n\nNext meeting: ${day(3)}, 10:00`);
  await choose({ 'a.md': last, 'b.md': minutes(-2), 'c.md': minutes(-3) });
  await button(/^Review/).click();
  await button(/Text encoding/).click();
  await page.getByRole('option', { name: 'Central European (WINDOWS-1250)' }).click();
  await page.getByText('Łukasz').first().waitFor();
  await button('Back to list').click();
  expect(await page.getByRole('checkbox', { name: /^Hold the next meeting on .*10:00/ }).isChecked()).toBe(
    true,
  );
  await button('Import 3 meetings').click();
  await page.getByRole('region', { name: 'Next meeting' }).getByText(/10:00/).first().waitFor();
});

test('asks about an ambiguous date, and before a second import, and opens on the minutes', async () => {
  for (const confirm of ['Import this meeting', 'Import a second copy']) {
    await goHome();
    await choose({
      'a.txt':
        'Harbour board\nDate: 3/9/2021\nPresent: Ann Lee, Bo Ek (absent)\n\n1. Moorings\n   - Two are free.\n   - Action: Ann Lee to paint them by 2021-04-06',
    });
    await expect.poll(() => button('Import this meeting').isDisabled()).toBe(true);
    await button(/Date order/).click();
    await page.getByRole('option', { name: 'Month first' }).click();
    await page.getByRole('heading', { name: /Mar.* 2021/ }).waitFor();
    expect(await original().isChecked()).toBe(false);
    if (confirm === 'Import a second copy') await original().press('Space');
    await button(confirm).click();
    await page.locator('[data-results]').waitFor();
    await page.getByText('Two are free.').waitFor();
  }
  await page.locator('[data-results] dl').getByText('Ann Lee').waitFor();
  await page.getByRole('group', { name: /due Tue,? 6 Apr 2021/ }).waitFor();
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  await page.getByText('1 attendee').waitFor();
  await page.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  const download = page.waitForEvent('download');
  await button('Imported original').click();
  expect((await download).suggestedFilename()).toBe('a.txt');
});

test('imports a scan that has a comment, and attaches it without the comment', async () => {
  const scan = await PDFDocument.load(pdfFile(['7 7 77 77 re f']));
  const note = { Subtype: 'Text', Rect: [0, 0, 9, 9], Contents: PDFString.of('Ask the lawyer') };
  scan.getPage(0).node.addAnnot(scan.context.register(scan.context.obj(note)));
  await choose({ 'Harbour board 2021-03-19.pdf': await scan.save() });
  expect(await original().isChecked()).toBe(true);
  await button('Import this meeting').click();
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  await page.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  const download = page.waitForEvent('download');
  await button('Imported original').click();
  await button('Save as…').click();
  const kept = await PDFDocument.load(await readFile(await (await download).path()));
  const plain = Buffer.from(await kept.save({ useObjectStreams: false })).toString('latin1');
  expect(plain).toContain('7 7 77 77 re f');
  expect(plain).not.toContain('lawyer');
});

test('imports files of every format as a series, and undoes that in one step', async () => {
  const names = ['08-rolling-notes.md', '13-word-minutes.docx', '14-outlook-invite.ics', '16-agenda.xlsx'];
  await choose({
    ...Object.fromEntries(names.map((name) => [name, documentBytes(name)])),
    'undated.doc': 'MIME-Version: 1.0\nContent-Type: text/html\n\n<h1>Docks</h1><h2>Cranes</h2>',
    'broken.docx': 'x',
    'more.zip': zipSync({
      'fair.pdf': pdfFile([pdfLine('Book fair', 80, 20) + pdfLine('Date: 2025-03-25', 110)]),
      'photo.png': new Uint8Array(1),
    }),
  });
  await page.getByText(/^broken.docx: This Word document is damaged/).waitFor();
  await page.getByText(/^photo.png: This kind of file/).waitFor();
  await expect.poll(() => button('Import 8 meetings').isDisabled()).toBe(true);
  expect(await axeViolations(page)).toEqual([]);
  await page.getByLabel('Date of undated.doc').fill('2025-01-02');
  await page.getByRole('textbox', { name: 'Series' }).fill('Old minutes');
  await button('Import 8 meetings').click();
  await page.getByRole('heading', { level: 1, name: 'Old minutes' }).waitFor();
  await page.getByText('Library refit meeting').waitFor();
  await button(/^Undo/).click();
  await page.getByRole('heading', { level: 1, name: 'Plan your first meeting' }).waitFor();
});

test('corrects one file by keyboard, and with it the rest of the archive, and keeps that after Back', async () => {
  const minutes = (day: number, topic: string): string =>
    `# Club ${day}\n\nDate: ${day} May 2025\n\n*${topic}*\n\nIt was looked at.\n\n*Dues*\n\nThey stay.`;
  const files = { 'a.md': minutes(5, 'Oars'), 'b.md': minutes(6, 'Boats') };
  await choose(files);
  await button('Review Club 5').click();
  const source = page.getByRole('listbox', { name: 'Source' });
  await source.getByRole('option', { name: /^Oars/ }).click();
  await page.keyboard.press('2');
  await page
    .getByRole('status')
    .getByText(/^This line has no date/)
    .waitFor();
  await page.keyboard.press('ControlOrMeta+z');
  await page
    .getByRole('heading', { name: /^Corrections/ })
    .first()
    .waitFor({ state: 'detached' });
  await page.getByRole('radio', { name: 'Same style 2' }).click();
  const inAllFiles = page.getByRole('checkbox', { name: 'In all files' });
  expect(await inAllFiles.isChecked()).toBe(false);
  await inAllFiles.press('Space');
  await source.press('5');
  await page.getByRole('complementary').getByText('Also applied to 2 lines: b.md (2)').waitFor();
  await page.getByRole('main').getByText('Dues', { exact: true }).waitFor();
  await button(/^Edit title/).click();
  await page.getByRole('textbox', { name: 'Title' }).fill('Rowing club');
  await page.getByText(/^This replaces “Club 5”/).waitFor();
  await page.getByRole('textbox', { name: 'Attendees' }).fill('Ann Lee\nBo Ek');
  await button('Save').click();
  await page.getByRole('main').getByText('Ann Lee, Bo Ek').waitFor();
  await button('Back to list').click();
  await button('Review Rowing club').click();
  await source.waitFor();
  await page.goBack();
  await button('Review Rowing club').waitFor();
  await page.getByRole('textbox', { name: 'Series' }).fill('Boats');
  await page.goBack();
  await page
    .locator('[data-toasts]')
    .getByText(/^Your corrections to a.md are kept/)
    .waitFor();
  await choose(files);
  await page.getByText(/^b.md · 2 items/).waitFor();
  await expect.poll(() => page.getByRole('textbox', { name: 'Series' }).inputValue()).toBe('Boats');
  await button('Import 2 meetings').click();
  await page.locator('[data-toasts]').getByText('Imported 2 meetings', { exact: true }).waitFor();
  await button(/^Undo/).click();
  await page
    .locator('[data-toasts]')
    .getByText(/^Your corrections to a.md are kept/)
    .waitFor();
  await goHome();
  await choose(files);
  await button('Review Rowing club').waitFor();
  await button('Import 2 meetings').click();
  await page.getByRole('heading', { level: 1, name: 'Boats' }).waitFor();
  await goHome();
  await choose({ 'renamed.md': files['a.md'] });
  await button('Import a second copy').waitFor();
  await button(/^Edit title/).click();
  await page.getByRole('dialog').getByLabel('Date', { exact: true }).fill('2025-05-09');
  await button('Save').click();
  await page.getByText('You have imported this file before, with another date.').waitFor();
  await goHome();
  await page.getByRole('link', { name: 'Deleted meetings' }).click();
  await page.getByText(/^You seem to have 2 of its meetings already/).waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await button('Restore Boats').click();
  await page.getByText('Restored Boats. You now seem to have 2 meetings twice.').first().waitFor();
  await page.evaluate(() => location.assign('#/meetings'));
  await expect.poll(() => page.getByText('Imported more than once').count()).toBe(4);
});

test('names the files of a useless archive, and offers a later file the series of its siblings', async () => {
  await choose({ 'a.zip': zipSync({ 'photo.png': new Uint8Array(1), 'torn.docx': new Uint8Array(1) }) });
  await page.getByText('None of these files can be imported.').waitFor();
  await page.getByText(/^photo.png: /).waitFor();
  await page.getByText(/^torn.docx: /).waitFor();
  const minutes = (day: number): string =>
    `# Club minutes\n\nDate: ${day} May 2025\n\nTea was served.\n\nPresent: Ann Lee, Bo Ek\n\n## Oars\n\nTwo broke.${[...'ABCDEFGH'].map((boat) => `\n\n## Boat ${boat}\n\nIt floats.`).join('')}`;
  await choose({ 'a.md': minutes(5), 'b.md': minutes(6) }, /^Choose files/);
  await page.getByRole('textbox', { name: 'Series' }).fill('Rowing');
  await button('Import 2 meetings').click();
  await page.getByRole('heading', { level: 1, name: 'Rowing' }).waitFor();
  await goHome();
  await choose({ 'c.md': minutes(7) });
  await page.getByRole('checkbox', { name: 'Add this meeting to the series “Rowing”' }).press('Space');
  expect(await axeViolations(page)).toEqual([]);
  await button('Import this meeting').click();
  await page.getByRole('textbox', { name: /Oars/ }).waitFor();
  const title = await page.getByRole('article').getByRole('heading', { level: 1 }).boundingBox();
  expect(title?.y).toBeGreaterThan((await page.getByRole('main').boundingBox())?.y ?? Number.NaN);
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  await page.getByRole('main').getByRole('link', { name: 'Rowing' }).waitFor();
  await button('Meeting details').click();
  await page.getByRole('region', { name: 'Other details' }).getByText('Tea was served.').waitFor();
});

test('five monthly minutes fill in the card, and their import starts a monthly series', async () => {
  const minutes = (date: string, names: string): [string, string] => [
    `harbour-board-${date}.md`,
    `# Meeting Minutes\n\nDate: ${date}\nTime: 18:30\n\nTea was served.\n\nPresent: ${names}\n\n## Finances\n\nAction: Bo to pay the bill of ${date}\n\n## Visit ${date}\n\nIt went well.`,
  ];
  await choose(
    Object.fromEntries([
      minutes('2025-01-07', 'Ann Lee <ann@example.org>, Bo Ek, Cy Young'),
      minutes('2025-02-04', 'Anne Lee, Bo Ek'),
      ...['2025-03-04', '2025-04-01', '2025-05-06'].map((date) => minutes(date, 'Ann Lee, Bo Ek')),
    ]),
  );
  await page.getByText('Also written Anne Lee').waitFor();
  const often = page.getByRole('button', { name: /How often/ });
  expect(await often.textContent()).toMatch(/first Tuesday/);
  await page.getByRole('textbox', { name: 'Email of Bo Ek' }).fill('bo at home');
  await expect.poll(() => button('Import 5 meetings').isDisabled()).toBe(true);
  await page.getByRole('textbox', { name: 'Email of Bo Ek' }).fill('bo@example.org');
  await page.getByRole('checkbox', { name: /^Mark 4 open action items/ }).press('Space');
  expect(await axeViolations(page)).toEqual([]);
  await button('Import 5 meetings').click();
  await page.getByRole('heading', { level: 1, name: 'Harbour board' }).waitFor();
  await page
    .getByText(/first Tuesday/)
    .first()
    .waitFor();
});

test("next week's file starts a series with last week's, and closes its task", async () => {
  const minutes = (day: number, state: string): string =>
    `# Choir minutes\n\nDate: ${day} May 2025\n\nPresent: Ann Lee, Bo Ek\n\n## Hall\n\nAction: Bo to pay the rent${state}\n\nAction: Ann to sweep`;
  const first = { 'a.md': minutes(5, '').replace('Ann to', 'Anne Lee will') };
  await choose(first);
  await button('Merge with Ann Lee').click();
  await button('Import this meeting').click();
  await page.getByRole('textbox', { name: /Hall/ }).waitFor();
  await goHome();
  await choose(first);
  await button(/^Undo.*Merge with Ann Lee/).waitFor();
  await goHome();
  await choose({ 'b.md': minutes(12, ''), 'c.md': minutes(19, '') });
  await page.getByRole('checkbox', { name: 'Add the meeting you already have to the series' }).waitFor();
  await goHome();
  await choose({ 'b.md': minutes(12, ' - done') });
  await page.getByRole('checkbox', { name: /^Start the series “Choir”/ }).press('Space');
  await button('Import this meeting').click();
  await page.getByRole('textbox', { name: /Hall/ }).waitFor();
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  await page.getByRole('main').getByRole('link', { name: 'Choir', exact: true }).click();
  await page.getByRole('heading', { level: 1, name: 'Choir', exact: true }).waitFor();
  await page.getByRole('link', { name: 'Monday 5 May' }).waitFor();
  const open = page
    .getByRole('region', { name: 'Open action items' })
    .getByRole('button', { name: /^Action item:/ });
  await expect.poll(() => open.allTextContents()).toEqual(['sweep']);
  await goHome();
  await choose({ 'c.md': minutes(1, '') });
  await page.getByRole('checkbox', { name: /^Add this meeting to the series/ }).press('Space');
  await page.getByText(/^The series already has later meetings/).waitFor();
});

test('splits a transcript among the items, moves it, quotes from it, and finds its words', async () => {
  await choose({ 'Crew.txt': 'Nets (10 min)\nFuel (5 min)' });
  await button('Today').click();
  await button('Import this meeting').click();
  await page.waitForURL(/\/plan$/);
  await page.getByRole('link', { name: 'Run', exact: true }).click();
  const cue = (time: string, text: string): string => `${time}.000 --> ${time}.900\n<v Ann Lee>${text}\n\n`;
  await choose(
    { 'call.vtt': `WEBVTT\n\n${cue('00:05', 'Two are torn.')}${cue('09:00', 'Diesel is dear.')}` },
    /^Attach files/,
  );
  await selectedItem(page).getByText('Transcript', { exact: true }).click();
  await page.getByText('Diesel is dear.').waitFor();
  await button('Adjust timing…').click();
  await page.getByRole('textbox', { name: 'First item starts at' }).fill('-2:00');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('group', { name: 'Fuel' }).waitFor();
  await dialog.getByText('Two are torn.').click();
  await dialog.getByRole('button', { name: /Agenda item/ }).click();
  await page.getByRole('option', { name: 'Fuel', exact: true }).click();
  await dialog.getByRole('button', { name: 'This item starts here' }).click();
  await dialog.getByRole('group', { name: 'Fuel' }).getByText('Two are torn.').waitFor();
  await page.getByRole('textbox', { name: 'First item starts at' }).fill('-2:00');
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'detached' });
  const quotes = () => page.locator('[data-current-minutes] blockquote').allTextContents();
  await page.getByRole('listbox', { name: 'Transcript' }).press('ArrowDown');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect.poll(quotes).toEqual(['Ann Lee: Two are torn.']);
  await page
    .getByRole('option')
    .getByText('Two are torn.')
    .evaluate(({ lastChild }) => {
      if (lastChild) getSelection()?.setBaseAndExtent(lastChild, 8, lastChild, 12);
      return new Promise((done) =>
        document.addEventListener('selectionchange', () => done(null), { once: true }),
      );
    });
  await button('Quote in minutes').click();
  await expect.poll(quotes).toEqual(['Ann Lee: Two are torn.', 'Ann Lee: torn']);
  await page.evaluate(() => location.assign('#/search'));
  await page.getByRole('searchbox').fill('diesel');
  await page.getByRole('link').filter({ hasText: 'Diesel is dear.' }).filter({ hasText: 'Fuel' }).waitFor();
});

test('leaving while the imported minutes open is not undone by them', async () => {
  await choose({
    'a.md': '# Choir minutes, 5 May 2025\n\nPresent: Ann Lee, Bo Ek\n\n## Hall\n\nIt is cold.',
  });
  // Leaves as the notes are drawn, before the router has heard of it.
  await page.evaluate(() => {
    const create = document.createElement.bind(document);
    document.createElement = (tag: string) => {
      if (tag === 'article') location.assign('#/settings');
      return create(tag) as never;
    };
  });
  await button('Import this meeting').click();
  await page.getByRole('heading', { level: 1, name: 'Settings' }).waitFor();
});
