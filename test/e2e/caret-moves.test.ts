// The browser reports a moved caret in a later task. A colleague's edit can arrive in between, most easily on a busy page.
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { type BundledPage, bundlePage } from './support/bundled-page.ts';

let bundled: BundledPage;
let page: Page;
const problems: string[] = [];

const mara = () => page.getByRole('textbox', { name: 'Minutes of mara' });
const linesOf = (who: string) =>
  page
    .getByRole('textbox', { name: `Minutes of ${who}` })
    .locator('p')
    .allTextContents();

beforeAll(async () => {
  bundled = await bundlePage('test/renderer/editor/carets/page');
  page = await bundled.browser.newPage({ viewport: { width: 1200, height: 700 } });
  page.on('pageerror', (error) => problems.push(String(error)));
});
afterAll(() => bundled?.close());
beforeEach(async () => {
  await page.goto(bundled.url);
  await mara().waitFor();
  await page.evaluate(() => window.pair.fill(['one', 'two', 'three']));
  await mara().getByText('two').click();
  await page.keyboard.type('s');
});
afterEach(() => expect(problems.splice(0)).toEqual([]));

/** Rüya's edits arrive once `move` has changed the browser's selection, and before the editor hears of it. */
async function withEditsAfter(move: () => Promise<void>, edits: number): Promise<void> {
  const arrival = await page.evaluateHandle((count) => {
    const read = () => {
      const { anchorNode, anchorOffset, focusNode, focusOffset } = getSelection() as Selection;
      return [anchorNode, anchorOffset, focusNode, focusOffset];
    };
    const before = read();
    const done = new Promise<void>((resolve) => {
      const arrive = (): void => {
        if (read().every((part, index) => part === before[index])) return;
        removeEventListener('selectionchange', arrive, true);
        const { Y, sides } = window.pair;
        for (let edit = 0; edit < count; edit += 1) sides.ruya.text.insert(0, [new Y.Text('new') as never]);
        resolve();
      };
      addEventListener('selectionchange', arrive, true);
    });
    return { done };
  }, edits);
  await move();
  await arrival.evaluate(({ done }) => done);
}

const MOVES = [
  ['a click', () => mara().getByText('three').click(), ['one', 'twos', 'threeX']],
  ['an arrow key', () => page.keyboard.press('ArrowLeft'), ['one', 'twoXs', 'three']],
  ['a selection by key', () => page.keyboard.press('Shift+ArrowLeft'), ['one', 'twoX', 'three']],
] as const;

test.each(MOVES.flatMap((move) => [1, 2].map((edits) => [move[0], edits, move[1], move[2]] as const)))(
  '%s holds although a colleague’s edits (%i) arrive right after it',
  async (_, edits, move, lines) => {
    await withEditsAfter(move, edits);
    await page.keyboard.type('X');
    for (const who of ['mara', 'ruya'])
      expect(await linesOf(who)).toEqual([...Array(edits).fill('new'), ...lines]);
  },
);

test('a click into a text that had no focus holds too', async () => {
  const ruya = page.getByRole('textbox', { name: 'Minutes of ruya' });
  await withEditsAfter(() => ruya.getByText('three').click(), 1);
  await page.keyboard.type('X');
  expect(await linesOf('mara')).toEqual(['new', 'one', 'twos', 'threeX']);
});
