// What people do without thinking: reload in the middle of a word, look at Home, press keys on their own layout, print.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pagesOf, poppler } from '../cli/pdf-reading.ts';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { importPage } from './support/import-page.ts';
import { appendToMinutes, minutesOf, openDetails, openProposals, openView } from './support/meeting.ts';

const numbered = (word: string, count: number) => Array.from({ length: count }, (_, i) => `${word}${i + 1}x`);
const [NOTES, LATER, TASKS] = [numbered('Note', 120), numbered('Later', 30), numbered('Task', 60)];
const folder = mkdtempSync(join(tmpdir(), 'quorum-habits-'));
let app: App;
let page: Page;

beforeAll(async () => {
  const file = join(folder, 'minutes.md');
  const lines = ['# Board', 'Date: 10 March 2026', '## 1. Budget', ...NOTES, '## 2. Hiring', ...LATER];
  writeFileSync(file, [...lines, ...TASKS.map((task) => `ACTION: ${task}`)].join('\n\n'));
  app = await startApp({ colorScheme: 'dark' });
  page = await app.open();
  await importPage(page, file);
});
afterAll(async () => {
  await app?.close();
  rmSync(folder, { recursive: true, force: true });
});

const heading = (name: string) => page.getByRole('heading', { level: 1, name, exact: true });
const saved = () => page.getByText('Saved on this device').first().waitFor({ state: 'attached' });

async function typeTitle(title: string) {
  await page.getByRole('heading', { level: 1 }).getByRole('button').click();
  await page.getByRole('textbox', { name: 'Meeting title' }).fill(title);
}

async function visitHome(meanwhile = async () => {}) {
  await page.getByRole('link', { name: 'Home' }).click();
  await page.getByRole('button', { name: /^Start now/ }).waitFor();
  await meanwhile();
  await page.goBack();
  await page.getByRole('navigation', { name: 'Meeting views' }).waitFor();
}

/** Ctrl, or Command, with the key of the US letter `latin` on a layout where it types `key`. */
async function pressAs(key: string, latin: string, shift = false) {
  const chrome = await app.context.newCDPSession(page);
  const modifiers = (process.platform === 'darwin' ? 4 : 2) + (shift ? 8 : 0);
  const press = { key, code: `Key${latin}`, windowsVirtualKeyCode: latin.charCodeAt(0), modifiers };
  for (const type of ['rawKeyDown', 'keyUp'] as const)
    await chrome.send('Input.dispatchKeyEvent', { type, ...press });
  await chrome.detach();
}

test('a title without Enter survives a reload and the closing of the tab', async () => {
  await typeTitle('Reloaded');
  await page.reload();
  await heading('Reloaded').waitFor();

  await typeTitle('Closed');
  const { hash } = new URL(page.url());
  const next = await app.context.newPage();
  // As a user closes it. Without a listener, Playwright accepts the browser's question.
  await Promise.all([page.waitForEvent('close'), page.close({ runBeforeUnload: true })]);
  page = next;
  await page.goto(app.url + hash);
  await heading('Closed').waitFor();
});

test('Escape takes back what was saved meanwhile', async () => {
  await typeTitle('Mistake');
  await page.getByRole('banner').getByText('Mistake').waitFor();
  await page.keyboard.press('Escape');
  await heading('Closed').waitFor();
  await saved();
});

test('a half-typed duration is not called saved, and reloading asks', async () => {
  const cell = page.locator('[data-cell="minutes"]').first();
  const before = await cell.textContent();
  await cell.click();
  await page.keyboard.type('4');
  await page.getByText('Editing…').waitFor();
  const asked = page.waitForEvent('dialog').then((dialog) => dialog.accept());
  await Promise.all([page.reload(), asked]);
  expect(await cell.textContent()).toBe(before);
});

test.for([
  ['Announce…', 'Note'],
  ['Plan the next one…', 'Title'],
  ['Add link or location', 'Address'],
  ['Presenters of Budget', 'Add to Presenters of Budget'],
] as const)('text in the dialog of "%s" is not called saved, and reloading asks', async ([button, label]) => {
  const open = async () => {
    await openDetails(page);
    await page.getByRole('button', { name: button }).first().click();
    return page.getByRole('dialog').getByLabel(label, { exact: true });
  };
  const field = await open();
  const before = await field.inputValue();
  await field.fill('Half');
  await page.getByText('Editing…').waitFor();
  await field.fill(before);
  await saved();
  await field.fill('Half');
  const asked = page.waitForEvent('dialog').then((dialog) => dialog.accept());
  await Promise.all([page.reload(), asked]);
  await saved();
});

test('a dialog that is closed leaves nothing to ask about', async () => {
  await openDetails(page);
  await page.getByRole('button', { name: 'Announce…' }).click();
  await page.getByRole('textbox', { name: 'Note' }).fill('Half');
  await page.getByText('Editing…').waitFor();
  await page.keyboard.press('Escape');
  await saved();
});

test('a half-typed item and proposal are still there after a look at another view and a reload', async () => {
  const field = page.getByRole('textbox', { name: 'Add an item' });
  const topic = page.getByRole('textbox', { name: 'Title', exact: true });
  const propose = async () => {
    await openProposals(page);
    await page.getByRole('button', { name: 'Propose', exact: true }).click();
  };
  await field.fill('Office mo');
  await propose();
  await topic.fill('Canteen pri');
  await openView(page, 'Actions');
  await heading('Action items').waitFor();
  await saved();
  await page.reload();
  await openView(page, 'Plan');
  await expect.poll(() => field.inputValue()).toBe('Office mo');
  await propose();
  await expect.poll(() => topic.inputValue()).toBe('Canteen pri');
  await topic.press('Escape');
  // The form hands the focus back a frame later, and the next key would follow it.
  await page
    .getByRole('button', { name: /^Propose/ })
    .and(page.locator(':focus'))
    .waitFor();
  await field.press('Escape');
  await page.reload();
  expect(await field.inputValue()).toBe('');
});

test('undo survives a visit to Home, also on Russian and Greek layouts', async () => {
  await typeTitle('Renamed');
  await page.keyboard.press('Enter');
  await visitHome();
  await heading('Renamed').waitFor();
  await pressAs('я', 'Z');
  await heading('Closed').waitFor();

  await openView(page, 'Run');
  await appendToMinutes(page, ' afterthought');
  await visitHome();
  await minutesOf(page).getByText('afterthought').click();
  await pressAs('ζ', 'Z');
  await page.getByText('afterthought').waitFor({ state: 'detached' });
  await pressAs('Я', 'Z', true);
  await page.getByText('afterthought').waitFor();
});

test('the keys of the editor, Run and the app work on those layouts', async () => {
  await pressAs('и', 'B');
  await page.keyboard.type(' loud');
  await minutesOf(page).locator('strong', { hasText: 'loud' }).waitFor();
  const opens = async (key: string, latin: string, shift: boolean, field: RegExp) => {
    await minutesOf(page).focus();
    await pressAs(key, latin, shift);
    const focused = page.getByLabel(field).and(page.locator('input:focus'));
    await focused.waitFor();
    await page.keyboard.press('Escape');
    await focused.waitFor({ state: 'detached' });
  };
  await opens('Л', 'K', true, /link|address/i);
  await opens('φ', 'F', false, /find/i);
  await opens('л', 'K', false, /search|command/i);
});

async function printed(words: readonly string[]) {
  const path = join(folder, 'printed.pdf');
  await page.pdf({ path });
  const text = pagesOf(path).join('\n');
  return { path, missing: words.filter((word) => !text.includes(word)) };
}

test('Print has all the notes, with their images, in Run, Plan and Publish', async () => {
  await minutesOf(page).getByText('Note1x').click();
  await minutesOf(page).evaluate(async (editor) => {
    const canvas = new OffscreenCanvas(321, 45);
    canvas.getContext('2d')?.fillRect(0, 0, 99, 45);
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File([await canvas.convertToBlob()], 'chart.png', { type: 'image/png' }));
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  await minutesOf(page).locator('img[src^="blob:"]').waitFor();
  for (const view of ['Run', 'Plan', 'Publish']) {
    await openView(page, view);
    await page
      .getByRole('heading', {
        level: view === 'Run' ? 2 : 1,
        name: { Run: /Budget/, Plan: /Closed/ }[view] ?? /Publish/,
      })
      .waitFor();
    const { path, missing } = await printed([...NOTES, ...LATER, ...TASKS]);
    expect(missing, view).toEqual([]);
    expect(poppler('pdfimages', '-list', path), view).toMatch(/ 321 +45 /);
  }
});

test('Print has all of Actions, the task report and a version', async () => {
  await openView(page, 'Actions');
  await page.getByText('Task1x', { exact: true }).waitFor();
  expect((await printed(TASKS)).missing).toEqual([]);
  const meeting = page.url();
  await page.goto(`${app.url}#/actions`);
  await page.getByRole('heading', { level: 1, name: 'All action items' }).waitFor();
  await page.getByText('Task1x', { exact: true }).waitFor();
  expect((await printed(TASKS)).missing).toEqual([]);
  await page.goto(meeting.replace(/actions$/, 'history'));
  await page.getByText('Full text').click();
  await page.getByText('Later30x').waitFor();
  expect((await printed([...NOTES, ...LATER])).missing).toEqual([]);
});

test('a failure to save follows the user to other pages', async () => {
  await openView(page, 'Plan');
  await page.evaluate(() => {
    const { add } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.add = () => {
      throw new DOMException('Refused by the test', 'QuotaExceededError');
    };
    window.addEventListener('room', () => Object.assign(IDBObjectStore.prototype, { add }));
  });
  await typeTitle('No room');
  const alert = page.getByRole('alert').filter({ hasText: 'Not saved: the disk is full.' });
  await alert.waitFor();
  await page.getByRole('link', { name: 'Home' }).click();
  await alert.getByText('No room').waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('link', { name: 'Settings' }).click();
  await heading('Settings').waitFor();
  await alert.getByRole('button', { name: 'Export to a file' }).waitFor();
  // Both in one task, or the automatic retry might take the button away first.
  await alert.getByRole('button', { name: 'Try again' }).evaluate((button: HTMLElement) => {
    window.dispatchEvent(new Event('room'));
    button.click();
  });
  await alert.waitFor({ state: 'detached' });
});
