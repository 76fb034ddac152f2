// What needs a layout or the whole app: the tools in a long text, the arrows in a table, and Ctrl K.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { runAxe } from './support/axe.ts';
import { minutesOf } from './support/meeting.ts';

let app: App;
let page: Page;

const minutes = () => minutesOf(page);
const button = (name: string) => page.getByRole('button', { name, exact: true });
const press = async (...keys: readonly string[]) => {
  for (const key of keys) await page.keyboard.press(key);
};
const caretLine = () => page.evaluate(() => getSelection()?.focusNode?.textContent);

beforeAll(async () => {
  app = await startApp({ viewport: { width: 1280, height: 700 } });
  page = await app.open();
  await page.getByRole('button', { name: /^Start now/ }).click();
  await minutes().click();
  const lines = Array.from({ length: 60 }, (_, i) => `<p>line${i}</p>`).join('');
  const table = '<table><tr><td>a1<td>b1<tr><td>a2<td><p>b2</p><p>b3</p></table>';
  await minutes().evaluate((field, html) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/html', html);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, `${lines}${table}<p>below</p>`);
});
afterAll(() => app?.close());

test('Up and Down keep the column of a table, and its button adds a row', async () => {
  await minutes().getByText('b1').click();
  const visited: unknown[] = [];
  for (const key of ['Down', 'Down', 'Down', 'Up', 'Up', 'Up', 'Up']) {
    await press(`Arrow${key}`);
    visited.push(await caretLine());
  }
  expect(visited).toEqual(['b2', 'b3', 'below', 'b3', 'b2', 'b1', 'line59']);
  await minutes().getByText('a2').click();
  await button('Rows and columns').waitFor();
  expect(await runAxe(page)).toEqual([]);
  await button('Rows and columns').click();
  await page.getByRole('menuitem', { name: 'Row above' }).click();
  await page.keyboard.type('new');
  await expect.poll(() => minutes().locator('tr').allTextContents()).toEqual(['a1b1', 'new', 'a2b2b3']);
});

test('dragging down a column selects it, and columns share a narrow text', async () => {
  await minutes().getByText('b1').hover();
  await page.mouse.down();
  await minutes().getByText('b2').hover();
  await page.mouse.up();
  await expect.poll(() => minutes().locator('td[class]').allTextContents()).toEqual(['b1', '', 'b2b3']);
  await press('Delete');
  await expect.poll(() => minutes().locator('tr').allTextContents()).toEqual(['a1', 'new', 'a2']);
  for (const words of ['Responsible', 'Cost']) {
    await button('Rows and columns').click();
    await page.getByRole('menuitem', { name: /^Column.* right/ }).click();
    await page.keyboard.type(words);
  }
  await page.setViewportSize({ width: 455, height: 700 });
  const table = minutes().locator('table');
  await expect.poll(() => table.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  await page.keyboard.type('breakdownoftheyearsinalloftheregions');
  await expect.poll(() => table.evaluate((box) => box.scrollWidth - box.clientWidth)).toBeGreaterThan(50);
  expect(await runAxe(page), 'a table that is moved sideways').toEqual([]);
  await press('ControlOrMeta+f');
  await page.keyboard.type('a2');
  await expect
    .poll(() => table.evaluate((box) => box.scrollLeft), { message: 'Find shows its hit' })
    .toBeLessThan(10);
  await press('Escape');
  await page.setViewportSize({ width: 1280, height: 700 });
});

test('Ctrl K links selected words, and searches without any', async () => {
  await minutes().getByText('line50').click();
  await press('End', 'Shift+Home', 'ControlOrMeta+k');
  await page.keyboard.type('example.org');
  expect(await page.evaluate(() => [...(CSS.highlights.get('linking') ?? [])].join())).toBe('line50');
  await press('Enter');
  await expect.poll(() => minutes().locator('a[href="https://example.org"]').textContent()).toBe('line50');
  await press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('menu').waitFor();
  await press('Escape');
});

test.each([
  [1280, 'line40'],
  [455, 'line42'],
])('the tools are in reach far down at %i px', async (width, words) => {
  await page.setViewportSize({ width, height: 700 });
  await minutes().getByText(words).click();
  await press('End', 'Shift+Home', 'ControlOrMeta+b');
  const scrolled = () =>
    minutes()
      .getByText(words)
      .evaluate((line) => line.getBoundingClientRect().top);
  const before = await scrolled();
  await button('Bold').focus();
  expect(await scrolled()).toBe(before);
  await press('Escape');
  const isOnTop = (tool: Element) => {
    const { x, y, width, height } = tool.getBoundingClientRect();
    return tool.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  };
  for (const name of ['Bold', 'Insert']) expect(await button(name).evaluate(isOnTop)).toBe(true);
  expect(await runAxe(page)).toEqual([]);

  await press('Alt+F10', 'Home', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'Enter');
  await page.getByRole('menuitemradio', { name: 'Normal text', checked: true }).waitFor();
  await press('ArrowDown', 'Enter');
  await expect.poll(() => minutes().evaluate((field) => field === document.activeElement)).toBe(true);
  await press('Alt+Shift+D');
  await expect.poll(() => minutes().getByRole('heading', { name: words }).innerHTML()).toBe(words);

  await press('Home', ...Array<string>(25).fill('ArrowUp'));
  const caretTop = () => page.evaluate(() => getSelection()?.getRangeAt(0).getBoundingClientRect().top ?? 0);
  const tools = await button('Bold').boundingBox();
  await expect.poll(caretTop).toBeGreaterThanOrEqual((tools?.y ?? 0) + (tools?.height ?? 0));
});
