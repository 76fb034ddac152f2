// The small meeting, as a new user in the United States holds it.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';

let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp({ timezoneId: 'America/New_York' });
  await app.context.addInitScript(() => Object.defineProperty(navigator, 'language', { value: 'en-US' }));
  await app.context.clock.install({ time: '2026-10-27T18:00:00Z' });
  page = await app.open();
});
afterAll(() => app?.close());

const button = (name: string | RegExp) => page.getByRole('button', { name });
const minutes = (item: string) => page.getByRole('textbox', { name: `Minutes of ${item}`, exact: true });
const caretIn = (item: string) => minutes(item).and(page.locator(':focus')).waitFor();
const agenda = () => page.getByRole('navigation', { name: 'Agenda' });

test('one click starts the clock with the caret in the minutes', async () => {
  await button(/^Start now/).click();
  await caretIn('Discussion');
  await page.keyboard.type('a: @sam fix the chart by Friday\nTODO: Sam to renew the lease /3/4');
  await page.getByRole('option', { name: 'Due Thu, Mar 4, 2027' }).waitFor();
  await page.keyboard.press('Enter');
  await page.getByRole('group', { name: 'Action item, Sam, due Fri, Oct 30, open' }).waitFor();
  await page.getByRole('group', { name: /^Action item, Sam, due Thu, Mar 4/ }).waitFor();
  await page.getByText(/^Started 2:0\dpm/).waitFor();
  await button(/^End meeting/).waitFor();
  expect(await page.getByRole('region', { name: 'Pace' }).count(), 'nothing to be late for').toBe(0);
  expect(await page.locator('body').ariaSnapshot()).not.toMatch(/\b(days?|blocks?)\b/i);
  expect(await axeViolations(page)).toEqual([]);
});

test('items are added, renamed and reordered in Run', async () => {
  await page.getByLabel('New agenda item').pressSequentially('Budget 10m\nHiring\n');
  await agenda()
    .getByRole('link', { name: /Hiring/ })
    .click();
  await page.getByRole('heading', { name: 'Hiring' }).getByRole('button').click();
  await page.getByLabel('Item title').fill('Interns');
  await page.keyboard.press('Enter');
  await caretIn('Interns');
  await button('Options for Interns').click();
  await page.getByRole('menuitem', { name: 'Move up' }).click();
  await button(/^Next: Interns/).waitFor();
  await expect.poll(() => agenda().textContent()).toMatch(/Discussion.*Interns.*Budget10/);
});

test('all notes are edited on one page, and Next takes the caret along', async () => {
  await minutes('Budget').click();
  await page.keyboard.type('on track');
  await button(/^Next: Interns/).click();
  await page.keyboard.type('two in June');
  expect([await minutes('Budget').textContent(), await minutes('Interns').textContent()]).toEqual([
    'on track',
    'two in June',
  ]);
  expect(await axeViolations(page)).toEqual([]);
});

test('a setting overrides the locale', async () => {
  await page.keyboard.press('ControlOrMeta+,');
  await button(/Time format/).click();
  await page.getByRole('option', { name: '24-hour' }).click();
  await page.goBack();
  await agenda()
    .getByRole('link', { name: /^14:0\d Discussion/ })
    .waitFor();
});

test('with 300 items, the page has editors only near the viewport', async () => {
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  await button(/^Options for Tuesday/).click();
  await page.getByRole('menuitem', { name: 'Paste an agenda…' }).click();
  await page
    .getByLabel('Agenda as text')
    .fill(Array.from({ length: 300 }, (_, i) => `1m Topic no${i}`).join('\n'));
  await button('Add 300 items').click();
  await page.getByRole('link', { name: 'Run', exact: true }).click();
  await agenda().getByText('Topic no250').click();
  await page.keyboard.type('far down');
  await minutes('Topic no251').waitFor();
  await expect.poll(() => minutes('Topic no250').textContent()).toBe('far down');
  expect((await minutes('Topic no250').boundingBox())?.y).toSatisfy((y: number) => y > 50 && y < 850);
  await expect.poll(() => page.locator('[contenteditable="true"]').count()).toBeLessThan(25);
});
