// What a newcomer sees first: the weekly sample, and controls that stay out of sight until they are needed.
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { openView } from './support/meeting.ts';

let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp();
  page = await app.open();
  await page
    .getByRole('button', { name: /sample/ })
    .first()
    .click();
  await page.getByText('3 open action items').waitFor();
});
afterAll(async () => {
  await app?.close();
});

/** Whether each can be seen. Playwright takes what is transparent for visible. */
const seen = (all: Locator): Promise<boolean[]> =>
  all.evaluateAll((found) =>
    found.map((each) => (each.closest('label') ?? each).checkVisibility({ opacityProperty: true })),
  );

async function withTouch(act: (tap: (target: Locator) => Promise<void>) => Promise<void>): Promise<void> {
  const client = await app.context.newCDPSession(page);
  await client.send('Emulation.setTouchEmulationEnabled', { enabled: true });
  await act(async (target) => {
    await target.scrollIntoViewIfNeeded();
    const { x = 0, y = 0 } = (await target.boundingBox()) ?? {};
    await client.send('Input.dispatchTouchEvent', {
      type: 'touchStart',
      touchPoints: [{ x: x + 8, y: y + 8 }],
    });
    await client.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  });
  await client.send('Emulation.setTouchEmulationEnabled', { enabled: false });
  await client.detach();
}

test('the first sample has a small Plan, and a review whose notes are no larger than its action items', async () => {
  const controls = await seen(page.locator('button, a[href], input, select, textarea, [role="button"]'));
  expect(controls.filter(Boolean).length).toBeLessThanOrEqual(55);

  await openView(page, 'Run');
  const sizeOf = (words: string) =>
    page
      .getByText(words)
      .first()
      .evaluate((each) => getComputedStyle(each).fontSize);
  const size = await sizeOf('Ask two other mills');
  expect(await sizeOf('Add a note')).toBe(size);
  await page.getByText('Add a note').first().click();
  await page.keyboard.type('Two prices are in');
  expect(await sizeOf('Two prices are in')).toBe(size);
});

test('Run shows Attach files only for the item that is in use, by pointer, keyboard or touch', async () => {
  await page.goto(`${app.url}#/`);
  await page
    .getByRole('region', { name: 'Past' })
    .getByRole('link', { name: /Bakery weekly/ })
    .click();
  const attach = page.getByRole('button', { name: 'Attach files' });
  await page.getByText('The small oven').waitFor();
  await page.mouse.move(0, 0);
  await expect.poll(() => seen(attach)).toEqual([true, false, false]);
  await page.getByText('A stall is free').hover();
  expect(await seen(attach)).toEqual([true, true, false]);
  await page.mouse.move(0, 0);
  await attach.last().focus();
  await expect.poll(() => seen(attach)).toEqual([false, false, true]);

  await withTouch(async (tap) => {
    let asked = 0;
    page.on('filechooser', () => asked++);
    await tap(attach.first());
    await tap(page.getByText('A stall is free'));
    await expect.poll(() => seen(attach)).toEqual([false, true, false]);
    expect(asked).toBe(0);
    await tap(attach.nth(1));
    await expect.poll(() => asked).toBe(1);
  });
});

test('Actions shows a row’s selection box only while the row is in use or something is selected', async () => {
  await openView(page, 'Actions');
  const boxes = page.getByRole('checkbox', { name: /^Select: / });
  await expect.poll(() => seen(boxes)).toEqual([false, false, false]);
  await page.getByRole('button', { name: /^A2/ }).hover();
  expect(await seen(boxes)).toEqual([false, true, false]);
  await page.mouse.move(0, 0);
  await page.getByRole('checkbox', { name: /^Done: Ask two/ }).focus();
  await page.keyboard.press('Shift+Tab');
  expect(await seen(boxes)).toEqual([true, false, false]);
  await page.keyboard.press('Space');
  await expect.poll(() => seen(boxes)).toEqual([true, true, true]);
  await page.getByRole('button', { name: 'Clear selection' }).click();

  await withTouch(async (tap) => {
    await tap(page.getByRole('button', { name: /^A3/ }));
    await expect.poll(() => seen(boxes)).toEqual([false, false, true]);
    await tap(boxes.last());
    await page.getByText('1 selected').first().waitFor();
  });
});

test('a touch screen shows no keyboard hints', async () => {
  await openView(page, 'Run');
  const hints = page.locator('kbd:visible');
  await hints.first().waitFor();
  await withTouch(() => expect.poll(() => hints.count()).toBe(0));
});

test('Home does not ask which of the sample’s people the user is', async () => {
  await page.goto(`${app.url}#/`);
  // The progress of last week's action items comes with the lists that the question would use.
  await page.getByRole('region', { name: 'Past' }).getByText('0/3').waitFor();
  expect(await page.getByRole('main').getByRole('combobox').count()).toBe(0);
});
