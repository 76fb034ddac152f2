// Typing and pasting an agenda in half a screen. The readers' rules are tested in Node.

import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { openView } from './support/meeting.ts';

async function newMeeting(): Promise<Page> {
  const app = await startApp({ timezoneId: 'UTC', viewport: { width: 700, height: 800 } });
  onTestFinished(() => app.close());
  await app.context.clock.install({ time: new Date('2027-01-04T10:05:00Z') });
  const page = await app.open();
  await button(page, /New meeting/).click();
  await page.getByRole('textbox', { name: 'Add an item' }).click();
  return page;
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
const titles = (page: Page) =>
  expect.poll(async () => (await page.locator('[data-cell=title]').allTextContents()).join());

function paste(page: Page, text: string, html = ''): Promise<void> {
  return page.evaluate(
    (copied) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', copied.text);
      clipboardData.setData('text/html', copied.html);
      document.activeElement?.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
      );
    },
    { text, html },
  );
}

test('Plan edits like a list, and a late start submits the last line and moves the end', async () => {
  const page = await newMeeting();
  const { keyboard } = page;
  await keyboard.type('10:00-10:15 Budget\n10:15-10:40 Roof\n');
  await button(page, /^Budget$/).click();
  await keyboard.press('ArrowRight');
  await keyboard.type('\nSummer party\nOops\n');
  await titles(page).toBe('Budget,Summer party,Oops,Roof');
  await keyboard.press('ControlOrMeta+z');
  await paste(page, 'Keys\nBins');
  await button(page, 'Add 2 items').click();
  await titles(page).toBe('Budget,Summer party,Keys,Bins,Roof');
  await page.locator('[data-cell=quick]:focus').waitFor();
  await keyboard.type('Post\n');
  await titles(page).toBe('Budget,Summer party,Keys,Bins,Post,Roof');
  for (let step = 0; step < 3; step++) await keyboard.press('ControlOrMeta+z');
  await titles(page).toBe('Budget,Roof');

  // A title that is opened by keyboard gets the focus back.
  for (const key of ['Escape', 'F2', 'Enter']) await keyboard.press(key);
  await expect.poll(() => page.locator('button:focus').textContent()).toBe('Budget');
  expect(await page.locator('[data-cell=quick]').count()).toBe(1);

  await button(page, /^Roof$/).click();
  await keyboard.type('\n10:40-11:00 Rota');
  await keyboard.press('Shift+Tab');
  await titles(page).toBe('Budget,Roof');
  await button(page, 'Start meeting').click();
  await page.locator('[data-opens=nav]').click();
  await expect
    .poll(() => page.getByRole('navigation', { name: 'Agenda' }).textContent())
    .toMatch(/Rota.*Ends\D*11:05/);
});

test('Run takes a pasted agenda and a list of names, and keeps the running item’s notes in sight', async () => {
  const page = await newMeeting();
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.keyboard.type('News @Ana_Roth\nLast');
  await openView(page, 'Run');
  await page.locator('[data-opens=nav]').click();
  await page.locator('nav [data-adds-to] input').click();
  const points = '<li><a href="https://example.org/quotes">Quotes</a></li>'.repeat(30);
  await paste(
    page,
    'Budget\nQuotes\nRoof',
    `<img src="/pixel" onerror="throw 1"><ol><li>Budget (5m)<ul>${points}</ul></li><li>Roof</li></ol>`,
  );
  const add = await button(page, 'Add 2 items').boundingBox();
  expect(add && add.y + add.height).toBeLessThan(780);
  await button(page, 'Add 2 items').click();
  await button(page, /^Start/).click();
  // A press right after a move would count as the second half of a double click.
  await page.clock.runFor(1000);
  await button(page, /^Next/).click();
  await page.getByRole('link', { name: 'Quotes' }).first().waitFor();
  expect((await page.locator('[data-capped]').boundingBox())?.height).toBeLessThanOrEqual(200);
  expect(await axeViolations(page)).toEqual([]);
  expect(requests.filter((url) => url.includes('pixel'))).toEqual([]);

  await page.locator('[data-opens=aside]').click();
  await button(page, /attendance/i).click();
  const panel = page.getByRole('region', { name: 'Attendance' });
  await panel.getByRole('textbox').click();
  await paste(page, 'ana roth\nMia Holt\nNoor Aziz\nApologies: Tom Fox');
  await expect.poll(() => panel.textContent()).toMatch(/3 of 4.*Ana Roth.*Mia Holt.*Noor Aziz.*Tom Fox/);
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(() => panel.textContent()).toContain('0 of 1');
  await openView(page, 'Plan');
  await titles(page).toBe('News,Budget,Roof,Last');
  // The focus is in the meeting's empty title.
  await page.locator('h1 :focus').waitFor();
  await paste(page, 'Keys\nBins');
  await button(page, 'Add 2 items').waitFor();
});

test('one pasted line keeps its struck and raised figures, in an empty field and after typed words', async () => {
  const page = await newMeeting();
  const copied = ['Fee 500 600 for 103 units', 'Fee <s>500</s> 600 for 10<sup>3</sup> units'] as const;
  await paste(page, ...copied);
  await button(page, 'Add 1 item').click();
  await titles(page).toBe('Fee 600 for 10³ units');
  const field = page.getByRole('textbox', { name: 'Add an item' });
  await field.fill('New: ');
  await paste(page, ...copied);
  await expect.poll(() => field.inputValue()).toBe('New: Fee ~~500~~ 600 for 10³ units');
});
