// Clicks every control of Run and a grid of blank points, closes what opened, and types without looking.
// QUORUM_CLICKS=all tries them all; the default is a sample from QUORUM_SEED.
import fc from 'fast-check';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { startApp } from './support/app.ts';
import { openView } from './support/meeting.ts';
import { button } from './support/team.ts';
import { type Control, installControls } from './walk/controls.ts';

const SAMPLE = process.env.QUORUM_CLICKS === 'all' ? Number.POSITIVE_INFINITY : 3;
/** These leave Run. No control removes the item without a menu. */
const LEAVING = /^(?:Home|Plan|Actions|Publish|Planned vs\. actual)\b/;
const OVERLAY = '[role$=dialog], [role=menu], [role=listbox]';

const sample = <T>(all: T[]): T[] => {
  const length = Math.min(SAMPLE, all.length);
  return fc.sample(fc.shuffledSubarray(all, { minLength: length, maxLength: length }), 1)[0] ?? [];
};

/** A new running meeting, so that no click changes what the next one finds. `opener` is pressed last. */
async function prepare(page: Page, width: number, opener: RegExp | null) {
  await page.setViewportSize({ width: 1440, height: 800 });
  await page.goto(page.url().replace(/#.*/, '#/'));
  await button(page, /^Start now/).click();
  await page.locator('[data-current-minutes] :focus').waitFor();
  await page.keyboard.insertText('a: Ring\nq: When\nd: Mend\nSaid');
  await page.getByLabel('New agenda item').pressSequentially('B 9m\nC\n');
  await page.setViewportSize({ width, height: 800 });
  await page.locator(`[data-width=${width > 1000 ? 'wide' : 'small'}]`).waitFor();
  if (opener) await button(page, opener).click();
  await settle(page);
}

/** Waits for the code that a click may have asked for, and for what that draws. */
async function settle(page: Page) {
  await expect.poll(() => loading.size).toBe(0);
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestIdleCallback(done))));
  if (loading.size > 0) await settle(page);
}
const loading = new Set<unknown>();

/** Whether a sentence that is typed now ends up whole and in sight, in the minutes or the focused field. */
async function isKept(page: Page, sentence: string): Promise<boolean> {
  await settle(page);
  for (let left = 3; left > 0 && (await page.locator(OVERLAY).count()) > 0; left--) {
    await page.keyboard.press('Escape');
    await settle(page);
  }
  await page.keyboard.type(sentence);
  return page.evaluate((words) => {
    const field = document.activeElement as HTMLInputElement;
    const { top, bottom } = field.getBoundingClientRect();
    const text = field.isContentEditable ? field.textContent : field.value;
    return bottom > 0 && top < innerHeight && text?.split(words).length === 2;
  }, sentence);
}

test.for([
  [1440, /^Take attendance/],
  [700, /^People and pace/],
  [700, /^Agenda/],
] as const)(
  'at %i px with the panel %s, no click makes the next sentence get lost',
  { timeout: 1_800_000 },
  async ([width, panel]) => {
    const served = await serveApp(0);
    const app = await startApp({ served });
    onTestFinished(() => app.close().finally(served.close));
    await app.context.addInitScript(installControls);
    const page = await app.open();
    page.on('filechooser', () => {}).on('popup', (popup) => void popup.close());
    page.on(
      'request',
      (request) =>
        request.resourceType() === 'script' &&
        /\.js$/.test(request.url()) &&
        !/worker/.test(request.url()) &&
        loading.add(request),
    );
    page
      .on('requestfinished', (request) => loading.delete(request))
      .on('requestfailed', (request) => loading.delete(request));
    const lost: string[] = [];
    let tried = 0;
    const tryAt = async (name: string, { x, y }: { x: number; y: number }) => {
      await page.mouse.click(x, y);
      if (LEAVING.test(name)) await (name.startsWith('Home') ? page.goBack() : openView(page, 'Run'));
      await page.locator('[data-run]').waitFor();
      if (!(await isKept(page, `we saw ${++tried} x`))) lost.push(name);
    };

    const found = new Map<string, readonly [Control, RegExp | null]>();
    await prepare(page, width, null);
    for (const opener of new Set([null, panel])) {
      if (opener) await button(page, opener).click();
      for (const control of await page.evaluate(() => walkControls.read().controls))
        if (!found.has(JSON.stringify(control))) found.set(JSON.stringify(control), [control, opener]);
    }
    expect(found.size).toBeGreaterThan(25);

    const grid = [0.02, 0.25, 0.5, 0.75, 0.97].flatMap((x) =>
      [110, 300, 500, 690, 790].map((y) => ({ x: x * width, y })),
    );
    for (const point of sample(grid)) {
      const isControl = await page.evaluate(
        ({ x, y }) => !!document.elementFromPoint(x, y)?.closest('a, button, label, input'),
        point,
      );
      if (!isControl) await tryAt(`blank ${point.x} ${point.y}`, point);
    }
    for (const [control, opener] of sample([...found.values()])) {
      await prepare(page, width, opener);
      const point = await page.evaluate((wanted) => walkControls.reach(wanted), control);
      if (typeof point === 'object') await tryAt(control.name, point);
    }
    console.info(`${tried} clicks; ${found.size} controls`);
    expect(tried).toBeGreaterThan(1);
    expect(lost).toEqual([]);
  },
);
