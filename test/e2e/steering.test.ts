// The chair changes the course of a running meeting without leaving Run.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApp } from './support/app.ts';

let app: Awaited<ReturnType<typeof startApp>>;
let page: Page;

const button = (name: string | RegExp) => page.getByRole('button', { name }).first();
const agenda = () => page.getByRole('navigation', { name: 'Agenda' });
const row = (title: string) => agenda().getByRole('link', { name: title });
const order = async (): Promise<string> =>
  (await agenda().getByRole('link').allTextContents())
    .join()
    .match(/News|Roof|Budget|Break|Hiring|Confidential item/g)
    ?.join() ?? '';
/** A press right after a move would count as the second half of a double click. */
const wait = () => page.clock.runFor(1000);

beforeAll(async () => {
  app = await startApp({ locale: 'en-US', timezoneId: 'UTC', viewport: { width: 1280, height: 720 } });
  await app.context.clock.install({ time: new Date('2027-01-04T10:00:00Z') });
  page = await app.open();
  await button(/New meeting/).click();
  for (const line of ['10:00 News 20m', 'Roof 10m', 'Budget 10m']) {
    await page.getByRole('textbox', { name: 'Add an item' }).last().fill(line);
    await page.keyboard.press('Enter');
  }
  await button(/^Proposals/).click();
  await button(/^Propose$/).click();
  await page.keyboard.type('Hiring\n');
  await button('Start meeting').click();
  await button(/^Next: Roof/).waitFor();
});
afterAll(() => app.close());

test('an item is moved by dragging, by keys and from the menu of a right-click', async () => {
  await row('Budget').dragTo(row('Roof'), { targetPosition: { x: 80, y: 3 } });
  await expect.poll(order).toBe('News,Budget,Roof');
  await row('Budget').press('Alt+Shift+ArrowDown');
  await expect.poll(order).toBe('News,Roof,Budget');
  await page.keyboard.press('Alt+Shift+ArrowUp');
  await expect.poll(order).toBe('News,Budget,Roof');
  await row('Roof').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Move up' }).click();
  await expect.poll(order).toBe('News,Roof,Budget');
  expect(await row('News').getAttribute('aria-current')).toBe('true');
});

test('a proposed topic is added from below the agenda', async () => {
  await button('Add: Hiring').click();
  await expect.poll(order).toBe('News,Roof,Budget,Hiring');
  expect(await page.getByRole('region', { name: 'Proposals' }).count()).toBe(0);
});

test('Break now is one step to undo, and Next returns to the interrupted item', async () => {
  await wait();
  await button('Break now').click();
  await button(/^Next: News/).waitFor();
  await page.locator('[data-toasts]').getByRole('button', { name: 'Undo' }).last().click();
  await button(/^Next: Roof/).waitFor();
  expect(await order()).toBe('News,Roof,Budget,Hiring');
  await wait();
  await button('Break now').click();
  await button('Move on to Roof').waitFor();
  await wait();
  await button(/^Next: News/).click();
  await button(/^Next: Roof/).waitFor();
});

test('a confidential item is untitled until it is opened, and again once it is left', async () => {
  await row('Roof').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Mark this item as confidential' }).click();
  await button(/^Next: Confidential item/).waitFor();
  await button('More controls').click();
  await page.getByRole('menuitem', { name: 'Skip Confidential item' }).waitFor();
  await page.keyboard.press('Escape');
  expect(await page.locator('[data-run]').innerHTML()).not.toContain('Roof');
  await row('Confidential item').click();
  await row('Roof').waitFor();
  await row('News').click();
  await row('Confidential item').waitFor();
});

test('the timer stays in sight below a long list of attendees', async () => {
  await button('Take attendance').click();
  const list = page.getByRole('region', { name: 'Attendance' });
  await page.keyboard.insertText(Array.from('ABCDEFGHIJKLMNOP', (letter) => `${letter}na Berg`).join(', '));
  await page.keyboard.press('Enter');
  await list.getByText('Pna Berg').scrollIntoViewIfNeeded();
  expect((await page.getByRole('timer').boundingBox())?.y).toBeGreaterThan(48);
  await button('Done').click();
});

test('at half width, the times in the bar are whole', async () => {
  await page.clock.fastForward('35:00');
  await row('Budget').click();
  const bar = page.getByRole('region', { name: 'Clock' });
  for (const width of [960, 720, 640]) {
    await page.setViewportSize({ width, height: 720 });
    await bar.getByText(/^Ends/).waitFor();
    const cut = await bar
      .getByText(/behind$|^Ends/)
      .evaluateAll((parts) => parts.map((part) => part.scrollWidth > part.clientWidth));
    expect(cut).toEqual([false, false]);
  }
});
