// Where the words of a text stand on screen: columns of a table, and lines that run from right to left.
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { XmlElement, XmlText } from 'yjs';
import { type BundledPage, bundlePage } from './support/bundled-page.ts';

/** Name, attributes, and what is in it. */
type Part = string | readonly [name: string, attributes: Readonly<Record<string, unknown>>, ...Part[]];

let bundled: BundledPage;
let page: Page;
beforeAll(async () => {
  bundled = await bundlePage('test/renderer/editor/page');
  page = await bundled.browser.newPage({ viewport: { width: 700, height: 900 } });
});
afterAll(() => bundled?.close());
beforeEach(() => page.goto(bundled.url));

const field = () => page.getByRole('textbox', { name: 'Minutes' });
const para = (text: string): Part => ['paragraph', {}, text];
const table = (...rows: readonly (readonly string[])[]): Part => [
  'table',
  { header: true },
  ...rows.map((row): Part => ['tableRow', {}, ...row.map((text): Part => ['tableCell', {}, para(text)])]),
];

async function show(...parts: readonly Part[]): Promise<void> {
  await field().waitFor();
  await page.evaluate((json) => {
    const { text, Y } = window.peer;
    const build = (part: Part): XmlElement | XmlText => {
      if (typeof part === 'string') return new Y.XmlText(part);
      const [name, attributes, ...content] = part;
      const element = new Y.XmlElement(name);
      for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value as string);
      element.insert(0, content.map(build));
      return element;
    };
    text.insert(0, (JSON.parse(json) as Part[]).map(build));
  }, JSON.stringify(parts));
}

const boxOf = async (locator: Locator) => {
  const box = await locator.boundingBox();
  if (!box) throw new Error('It is not on screen');
  return { ...box, right: box.x + box.width };
};

describe('a table', () => {
  const sentence = 'Two large customers came back, and the new shop opened three weeks earlier than planned.';
  const figures = table(
    ['Region', 'Q1', 'Q2', 'Q3', 'Q4', 'Comment'],
    ['Switzerland', '12,400', '13,100', '12,950', '14,200', sentence],
  );

  test.each(['minutes', 'read-only'] as const)(
    'gives a sentence more room than a figure (%s)',
    async (how) => {
      await show(figures);
      await page.evaluate((which) => window.peer.show(which), how);
      const figure = await boxOf(page.getByRole('cell', { name: '12,400' }));
      const comment = await boxOf(page.getByRole('cell', { name: sentence }));
      expect(comment.width).toBeGreaterThan(2 * figure.width);
      expect((await boxOf(page.getByText('Switzerland'))).height).toBeLessThan(30);
    },
  );

  test('keeps its other columns where they are while one writes in the last', async () => {
    await show(table(['Topic', 'Who', 'Notes'], ['Budget', 'Mara', 'a']));
    const before = await boxOf(page.getByRole('cell', { name: 'Mara' }));
    await page.getByRole('cell', { name: 'a', exact: true }).click();
    await page.keyboard.press('End');
    await page.keyboard.type(' few more words');
    expect(await boxOf(page.getByRole('cell', { name: 'Mara' }))).toEqual(before);
  });

  test('with more columns than fit is moved sideways, and the page is not', async () => {
    await show(table(Array.from({ length: 20 }, (_, index) => `Column ${index}`)));
    await page.getByText('Column 19').scrollIntoViewIfNeeded();
    expect((await boxOf(page.getByText('Column 19'))).right).toBeLessThan(700);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(700);
  });
});

describe('a line in Arabic', () => {
  const words = 'تمت الموافقة على الميزانية';
  const parts: readonly Part[] = [
    ['bulletList', {}, ['listItem', {}, para(words)], ['listItem', {}, para('In English')]],
    ['decision', { id: 'd' }, `${words}.`],
    ['actionItem', { id: 'a', assignees: ['p1'], helpers: [], status: 'open' }, para(`${words} Anna.`)],
  ];

  test('has its bullet at the right, and an English one beside it at the left', async () => {
    await show(...parts);
    const all = await boxOf(field());
    const [arabic, english] = [page.getByRole('listitem').first(), page.getByRole('listitem').last()];
    expect((await boxOf(arabic)).right).toBeLessThan(all.right - 15);
    expect((await boxOf(english)).x).toBeGreaterThan(all.x + 15);
    await expect.poll(() => arabic.evaluate((line) => getComputedStyle(line).direction)).toBe('rtl');
  });

  test('runs from the right as a decision and as an action item, whoever is named in it', async () => {
    await show(...parts);
    for (const name of ['Decision', /Mara Okafor/]) {
      const line = page.getByRole('group', { name });
      await expect.poll(() => line.evaluate((element) => getComputedStyle(element).direction)).toBe('rtl');
    }
    const tick = await boxOf(page.getByRole('checkbox', { name: 'Done' }));
    expect(tick.x).toBeGreaterThan((await boxOf(page.getByText('Mara Okafor').last())).right);
  });
});
