// What the editor does for those who write while people talk, in a real Chromium with another peer beside it: two editors on
// two joined documents.
import type { CDPSession, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { type BundledPage, bundlePage } from './support/bundled-page.ts';

let bundled: BundledPage;
let page: Page;
let problems: string[];

beforeAll(async () => {
  bundled = await bundlePage('test/renderer/editor/carets/page');
  // Loading a page again is much cheaper than starting a process for a new one.
  page = await bundled.browser.newPage({ viewport: { width: 1200, height: 700 } });
  page.on('pageerror', (error) => problems.push(String(error)));
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) problems.push(message.text());
  });
});
afterAll(async () => {
  await bundled?.close();
});
beforeEach(async () => {
  problems = [];
  await page.mouse.move(0, 0);
  await page.goto(bundled.url);
  await ruya().waitFor();
  await mara().click();
});
afterEach(() => {
  expect(problems).toEqual([]);
});

const mara = () => page.getByRole('textbox', { name: 'Minutes of mara' });
const ruya = () => page.getByRole('textbox', { name: 'Minutes of ruya' });
const press = async (...keys: readonly string[]) => {
  for (const key of keys) await page.keyboard.press(key);
};
const type = (text: string) => page.keyboard.type(text);
/** The browser tells of a moved caret a little after the key. */
const settled = () =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

/** What both have, as an outline; they must agree. */
async function outline(): Promise<readonly string[]> {
  const [mine, theirs] = await page.evaluate(() => {
    const { sides } = window.pair;
    const read = (text: typeof sides.mara.text) =>
      window.pair
        .toXml(text)
        .replace(/ (?:assignees|helpers|id|status|start|href)="[^"]*"/g, '')
        .replace(/<bulletlist>/g, '[')
        .replace(/<\/bulletlist>/g, ']')
        .replace(/<listitem><paragraph>/g, '- ')
        .replace(/<\/?(?:listitem|paragraph)>/g, '|')
        .split('|')
        .filter(Boolean);
    return [read(sides.mara.text), read(sides.ruya.text)];
  });
  expect(mine).toEqual(theirs);
  return mine ?? [];
}

describe('moving lines', () => {
  test('a branch goes with its caret, in one step that can be undone, and keeps what a peer writes into it', async () => {
    await type('- one');
    await press('Enter');
    await type('two long enough to stay where it is');
    await press('Enter', 'Tab');
    await type('below');
    await press('ArrowUp', 'End');
    await settled();
    await page.evaluate(() => window.pair.cut());
    await press('Alt+Shift+ArrowUp');
    await type(' mine');
    await page.evaluate(() => {
      const { sides } = window.pair;
      window.pair.splice(sides.ruya.text, 1, 0, 0, 'theirs ');
      window.pair.join();
    });
    const moved = ['[- theirs two long enough to stay where it is mine', '[- below', ']', '- one', ']'];
    await expect.poll(outline).toEqual(moved);
    await press('ControlOrMeta+z', 'ControlOrMeta+z');
    await expect
      .poll(outline)
      .toEqual(['[- one', '- theirs two long enough to stay where it is', '[- below', ']', ']']);
    await press('ControlOrMeta+Shift+z', 'ControlOrMeta+Shift+z');
    await expect.poll(outline).toEqual(moved);
  });

  test('Tab and Shift Tab take all selected lines', async () => {
    await type('- one');
    await press('Enter');
    await type('two');
    await press('Enter');
    await type('three');
    await press('Shift+ArrowUp');
    await settled();
    await press('Tab');
    await expect.poll(outline).toEqual(['[- one', '[- two', '- three', ']', ']']);
    await press('Shift+Tab');
    await expect.poll(outline).toEqual(['[- one', '- two', '- three', ']']);
  });

  test('the handle hides at a typed key, and returns beside the caret after a pause', async () => {
    const handle = page.locator('main').getByRole('button', { name: 'Line options' });
    await page.mouse.move(0, 0);
    const wasShown = await handle.evaluateHandle((button) => {
      const seen: boolean[] = [];
      addEventListener('input', () => seen.push(button.checkVisibility({ visibilityProperty: true })));
      return seen;
    });
    await type('a\nb');
    expect(await wasShown.jsonValue()).toEqual([false, false]);
    await handle.waitFor();
    const [grip, line] = [await handle.boundingBox(), await mara().locator('p').last().boundingBox()];
    expect(Math.abs(Number(grip?.y) - Number(line?.y))).toBeLessThan(8);
  });

  test('a line that is dropped in the gap between two others goes there', async () => {
    await type('first\nsecond\nthird');
    const handle = page.locator('main').getByRole('button', { name: 'Line options' });
    await handle.hover();
    const [above, below] = await Promise.all([0, 1].map((at) => mara().locator('p').nth(at).boundingBox()));
    if (!above || !below) throw new Error('The lines are not on screen');
    expect(below.y).toBeGreaterThan(above.y + above.height + 1);
    await page.mouse.down();
    await page.mouse.move(above.x, (above.y + above.height + below.y) / 2, { steps: 4 });
    await page.mouse.up();
    await expect.poll(outline).toEqual(['first', 'third', 'second']);
  });

  test('the handle drags a line, and has a menu for it', async () => {
    await type('first');
    await press('Enter');
    await type('second');
    await press('Enter');
    await type('third');
    const handle = page.locator('main').getByRole('button', { name: 'Line options' });
    const grip = await handle.boundingBox();
    const first = await mara().getByText('first').boundingBox();
    if (!grip || !first) throw new Error('Handle or line is not on screen');
    await page.mouse.move(grip.x + 8, grip.y + 12);
    await page.mouse.down();
    await page.mouse.move(grip.x + 8, first.y + 4, { steps: 4 });
    await settled();
    await page.mouse.up();
    await expect.poll(outline).toEqual(['third', 'first', 'second']);
    await mara().getByText('first').hover();
    await settled();
    await handle.click();
    await page.getByRole('menuitem', { name: 'Decision' }).click();
    await expect.poll(outline).toEqual(['third', '<decision>first</decision>', 'second']);
    await handle.click();
    await page.getByRole('menuitem', { name: 'Delete' }).click();
    await expect.poll(outline).toEqual(['third', 'second']);
    await press('ControlOrMeta+z');
    await expect.poll(outline).toEqual(['third', '<decision>first</decision>', 'second']);
  });
});

describe('suggestions', () => {
  const offer = (name: string) =>
    page.locator('main').getByRole('button', { name: new RegExp(`^Make this line ${name}`) });

  test('what was said becomes a decision or an action item by one key, and a plain line again by one undo', async () => {
    await type('- Agreed that we keep the engine');
    await press('Enter');
    await offer('a decision').waitFor();
    await type('Rüya to book');
    await press('Alt+Enter');
    await expect
      .poll(outline)
      .toEqual(['<decision>Agreed that we keep the engine</decision>[- Rüya to book', ']']);
    await type(' the test by 16 March');
    await offer('an action item').waitFor();
    await press('Alt+Enter');
    await page
      .locator('main')
      .getByRole('group', { name: 'Action item, Rüya Aydın, due Tue 16 Mar 2027, open' })
      .waitFor();
    await press('ControlOrMeta+z');
    await expect
      .poll(outline)
      .toEqual([
        '<decision>Agreed that we keep the engine</decision>[- Rüya to book the test by 16 March',
        ']',
      ]);
  });

  test('goes by itself when one writes on, and does not come back once it was sent away', async () => {
    await type('We decided to wait');
    await press('Enter');
    await offer('a decision').waitFor();
    await type('and');
    await press('Enter');
    await offer('a decision').waitFor({ state: 'hidden' });
    await press('ControlOrMeta+a', 'Delete');
    await type('Resolved to wait');
    await offer('a decision').waitFor();
    await press('Escape');
    await press('Enter');
    await settled();
    expect(await offer('a decision').isVisible()).toBe(false);
  });
});

test('a name at the start of a line says who speaks, and stays plain text', async () => {
  await type('@oka');
  await press('Enter');
  await type(': we are late');
  await press('Enter');
  await type('Rüya: no. Somebody: yes');
  await press('Enter');
  await type('Somebody: yes');
  await settled();
  await expect
    .poll(outline)
    .toEqual(['Mara Okafor: we are late', 'Rüya: no. Somebody: yes', 'Somebody: yes']);
  const marked = await page.evaluate(() => {
    const field = document.querySelector('main [contenteditable]');
    const ranges = [...(CSS.highlights.get('speaker') ?? [])] as Range[];
    return ranges.filter((range) => field?.contains(range.startContainer)).map(String);
  });
  expect(marked).toEqual(['Mara Okafor', 'Rüya']);
});

test('a link says where it goes, below it, and loses its address and no word', async () => {
  await type('see https://www.example.org/plans now');
  await mara().getByRole('link').hover();
  const card = page.getByRole('region', { name: 'Link to example.org' });
  await card.waitFor();
  const [line, box] = [await mara().getByRole('link').boundingBox(), await card.boundingBox()];
  expect(box?.y).toBeGreaterThanOrEqual((line?.y ?? 0) + (line?.height ?? 0));
  await card.getByRole('button', { name: 'Remove link' }).click();
  await expect.poll(outline).toEqual(['see https://www.example.org/plans now']);
  expect(await mara().getByRole('link').count()).toBe(0);
});

describe('composing while others write into the same line', () => {
  let client: CDPSession;
  const compose = (text: string) =>
    client.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
  /** Rüya writes at a place of the first line. */
  const write = async (place: number, words: string) => {
    await page.evaluate(
      ([at, text]) => {
        window.pair.splice(window.pair.sides.ruya.text, 0, at, 0, text);
      },
      [place, words] as const,
    );
    await settled();
  };

  beforeEach(async () => {
    client = await page.context().newCDPSession(page);
    await type('start  end');
    await press('ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft');
    await settled();
  });

  test('signs that are chosen from a list', async () => {
    await compose('に');
    await write(0, 'new ');
    await compose('にほ');
    await write(4 + 5, ', they');
    await compose('にほん');
    await page.evaluate(() => {
      window.pair.splice(window.pair.sides.ruya.text, 0, Infinity, 0, ' too');
    });
    await compose('日本');
    await client.send('Input.insertText', { text: '日本' });
    await settled();
    await expect.poll(outline).toEqual(['new start, they 日本 end too']);
    await press('ControlOrMeta+z');
    await expect.poll(outline).toEqual(['new start, they  end too']);
  });

  test.each([
    ['a bullet', { list: 'B' }, ['[- new start 日本! end', ']']],
    ['a decision', { type: 'decision', id: 'd' }, ['<decision>new start 日本! end</decision>']],
  ])('while a colleague makes the line %s', async (_, fields, merged) => {
    await compose('にほ');
    await page.evaluate((set) => {
      const line = window.pair.sides.ruya.text.get(0) as import('yjs').Text;
      for (const [name, value] of Object.entries(set)) line.setAttribute(name, value);
    }, fields);
    await write(0, 'new ');
    await compose('にほん');
    await client.send('Input.insertText', { text: '日本' });
    await type('!');
    await expect.poll(outline).toEqual(merged);
  });

  test('a dead key and its letter', async () => {
    await compose('´');
    await write(0, 'new ');
    await client.send('Input.insertText', { text: 'é' });
    await settled();
    await expect.poll(outline).toEqual(['new start é end']);
  });
});
