// What is copied out of minutes: for mails and wikis in words, and for other minutes as what it is.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { type BundledPage, bundlePage } from './support/bundled-page.ts';

let bundled: BundledPage;
let page: Page;

beforeAll(async () => {
  bundled = await bundlePage('test/renderer/editor/page');
});
afterAll(async () => {
  await bundled?.close();
});
beforeEach(async () => {
  page = await openMinutes();
});

const field = (of = page) => of.getByRole('textbox', { name: 'Minutes' });

async function openMinutes(): Promise<Page> {
  const opened = await bundled.browser.newPage();
  await opened.goto(bundled.url);
  await field(opened).click();
  return opened;
}

interface Copied {
  readonly text: string;
  readonly html: string;
}

/** What is selected, as the clipboard gets it. */
function copy(): Promise<Copied> {
  return field().evaluate((element) => {
    const clipboardData = new DataTransfer();
    element.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }));
    return { text: clipboardData.getData('text/plain'), html: clipboardData.getData('text/html') };
  });
}

function paste({ text, html }: Copied, into: Page): Promise<void> {
  return field(into).evaluate(
    (element, [plain, rich]) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', plain);
      if (rich) clipboardData.setData('text/html', rich);
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    },
    [text, html] as const,
  );
}

/** As another app shows it: without our look. */
function readElsewhere({ html }: Copied): Promise<string> {
  return page.evaluate((copied) => {
    const frame = document.createElement('iframe');
    document.body.append(frame);
    const body = frame.contentDocument?.body;
    if (body) body.innerHTML = copied;
    // biome-ignore lint/performance/useDomNodeTextContent: where its lines end is what it is about
    const words = body?.innerText ?? '';
    frame.remove();
    return words.replace(/\n{2,}/g, '\n');
  }, html);
}

const MINUTES = `<h4 data-quorum-copy data-pm-slice="0 0 []">Lyon</h4><ul><li><p>Two racks</p><ul><li><p>one is <b>old</b></p></li></ul></li></ul>
<div data-action-item data-assignees="p1" data-helpers="p2" data-due="2026-03-16" data-status="done"><p>book the test</p>
<div data-progress-note data-date="2026-03-11" data-by="p2">Half of it</div></div>
<div data-action-item><p>ask Leila</p></div><div data-decision data-id="d1">Keep it</div>
<div data-remark="question" data-id="q1">Who pays?</div><ol start="3"><li><p>third</p></li></ol>`;

test('minutes copied into a mail or a wiki say who, by when, and what was decided', async () => {
  await paste({ text: '', html: MINUTES }, page);
  await page.keyboard.press('ControlOrMeta+a');
  const copied = await copy();
  expect(copied.text).toBe(`Lyon
- Two racks
  - one is old
Action item: Mara Okafor, with Jonas Lindqvist, due 16 March 2026, done: book the test
  - 11 March 2026, Jonas Lindqvist: Half of it
Action item: ask Leila
Decision: Keep it
Question: Who pays?
3. third`);
  expect(await readElsewhere(copied)).toBe(`Lyon
Two racks
one is old
Action item: Mara Okafor, with Jonas Lindqvist, due 16 March 2026, done: book the test
11 March 2026, Jonas Lindqvist: Half of it
Action item: ask Leila
Decision: Keep it
Question: Who pays?
third`);

  // Here it is what it was, and says nothing twice.
  const other = await openMinutes();
  await paste(copied, other);
  await other.keyboard.press('ControlOrMeta+a');
  page = other;
  expect((await copy()).text).toBe(copied.text);
});

test('words out of the middle of a line are copied as words', async () => {
  await page.keyboard.type('d: Keep it');
  await page.keyboard.press('ControlOrMeta+Shift+ArrowLeft');
  const copied = await copy();
  expect(copied.text).toBe('it');
  expect(await readElsewhere(copied)).toBe('it');
});

test('an action item that is copied into another meeting is still for the same person, who is added once', async () => {
  for (const line of ['Asked by @Ada New', 'a: @Hugo Brandt', 'a: @Hugo Brandt']) {
    await page.keyboard.type(line);
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.keyboard.type('order racks');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
  }
  await page.keyboard.press('ControlOrMeta+a');
  const all = await copy();
  await page.getByText('order racks').last().click({ clickCount: 3 });
  const line = await copy();
  expect(line.text).toBe('order racks');

  const other = await openMinutes();
  await other.keyboard.type('Also ');
  await paste(line, other);
  await other.keyboard.press('Enter');
  await paste(all, other);
  await other.keyboard.press('ControlOrMeta+End');
  await paste(line, other);
  const lines = other.getByRole('group', { name: 'Action item, Hugo Brandt, open' });
  await expect.poll(() => lines.count()).toBe(3);
  await lines
    .first()
    .getByRole('button', { name: /^Edit details/ })
    .click();
  await other.getByRole('combobox', { name: 'With' }).press('ArrowDown');
  await expect
    .poll(() => other.getByRole('option').allTextContents())
    .toEqual(['Mara Okafor', 'Jonas Lindqvist', 'Hugo Brandt']);
});
