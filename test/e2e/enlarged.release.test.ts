// The main views at 400%, with a large default font and in forced colours. The screen tours check all other screens on request.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { DISPLAYS, problemsUnder, showAs } from './support/displays.ts';
import { layoutProblems, lostInForcedColours } from './support/screen-layout.ts';

const USUAL = { viewport: { width: 1280, height: 800 } };
let app: App;
let page: Page;
let meeting: string;

beforeAll(async () => {
  app = await startApp(USUAL);
  await app.context.clock.setFixedTime('2026-03-10T16:00:00Z');
  page = await app.open();
  await page.getByRole('button', { name: /sample meeting/ }).click();
  await page.getByRole('button', { name: 'Start day 1' }).click();
  await page.locator('[contenteditable]:focus').waitFor();
  meeting = new URL(page.url()).hash.replace(/run.*/, '');
});
afterAll(() => app?.close());

const READY = {
  run: '[contenteditable="true"]',
  plan: '[data-item]',
  actions: 'tr[data-index]',
  publish: 'canvas',
};
async function show(view: keyof typeof READY): Promise<void> {
  await showAs(page, USUAL);
  await page.evaluate((hash) => location.assign(hash), meeting + view);
  await page.locator(`main ${READY[view]}`).first().waitFor();
}

test.each(['run', 'plan', 'actions'] as const)(
  'all of %s can be reached, and nothing overprints',
  async (view) => {
    await show(view);
    for (const display of ['zoom', 'font-32', 'forced-colours'] as const)
      expect.soft(await problemsUnder(page, display), display).toEqual([]);
  },
);

test('at 400% the wheel moves the bars away, and leaves the window to the minutes', async () => {
  await show('run');
  await showAs(page, DISPLAYS.zoom);
  await page.getByRole('banner').scrollIntoViewIfNeeded();
  await page.mouse.move(160, 240);
  await page.mouse.wheel(0, 200);
  await expect
    .poll(() => page.getByRole('main').boundingBox())
    .toEqual({ x: 0, y: 0, width: 320, height: 256 });
});

test.each([
  ['run', ['Agenda', 'Minutes', 'Clock and people']],
  ['plan', ['Plan', 'Proposals']],
] as const)(
  'F6 reaches the columns of %s when they are drawers, and closes them behind it',
  async (view, columns) => {
    const region = () =>
      page.evaluate(
        () => document.activeElement?.closest('header, nav, main, aside, [data-clock-region]')?.ariaLabel,
      );
    await show(view);
    for (const display of [USUAL, DISPLAYS.zoom]) {
      await showAs(page, display);
      const stops = view === 'run' && display !== USUAL ? ['Clock', ...columns] : columns;
      for (const [key, expected] of [
        ['F6', stops],
        ['Shift+F6', stops.toReversed()],
      ] as const) {
        await page.getByRole('link', { name: 'Home' }).focus();
        for (const name of [...expected, null]) {
          await page.keyboard.press(key);
          expect(await region()).toBe(name);
        }
      }
    }
    await page.getByRole('complementary').waitFor({ state: 'hidden' });
  },
);

test('at 400% a dialog ends above a toast', async () => {
  await show('run');
  await showAs(page, DISPLAYS.zoom);
  const edges = (selector: string) =>
    page.locator(selector).evaluate((each) => each.getBoundingClientRect().toJSON());
  await app.context.clock.setFixedTime('2026-03-10T16:05:00Z');
  await page.getByRole('button', { name: /^Next/ }).click();
  // The pointer keeps the toast.
  await page.locator('[data-toasts] > *').hover();
  await page.keyboard.press('ControlOrMeta+k');
  await expect
    .poll(async () => (await edges('[data-toasts]')).top - (await edges('[data-modal]')).bottom)
    .toBeGreaterThanOrEqual(0);
  await page.keyboard.press('Escape');
});

test('at 400% with a large font too, nothing in Run overprints', async () => {
  await show('run');
  await showAs(page, { ...DISPLAYS.zoom, font: 32 });
  expect(await page.evaluate(layoutProblems)).toEqual([]);
});

test('at 400%, F6 reaches Save PDF, and a switch stays in sight when it gets the focus', async () => {
  await show('publish');
  await showAs(page, DISPLAYS.zoom);
  await page.getByRole('link', { name: 'Home' }).focus();
  await page.keyboard.press('F6');
  expect(await page.locator(':focus').textContent()).toBe('Save PDF');
  await page.getByText('Format and options').click();
  await page.getByRole('switch').last().focus();
  const label = await page.locator('label:focus-within').boundingBox();
  expect(label?.y).toBeGreaterThanOrEqual(0);
  expect(label?.y).toBeLessThan(256);
  expect(await page.evaluate(layoutProblems)).toEqual([]);
});

test('the checks notice each kind of fault', async () => {
  const faulty = await app.context.newPage();
  await faulty.setContent(`
    <body style="overflow: hidden; background: Canvas">
    <p style="width: 10px; float: left; margin: 0">Long</p><p>words</p>
    <div style="height: 30px; overflow: hidden"><button style="margin-top: 40px">Cut</button></div>
    <main style="height: 40px; overflow: auto"><p style="width: 200vw; height: 99px">Low</p></main>
    <p style="position: fixed; bottom: 0; background: red">Toast</p>
    <div class="dot" style="width: 8px; height: 8px; background: red"></div>
    <div style="overflow: auto"><label><input type="radio" style="position: absolute">Loose</label></div>`);
  expect(await faulty.evaluate(layoutProblems)).toEqual([
    'overprints: Long / words',
    'scrolls sideways: Low',
    '40 px to scroll in: Low',
    'input stays behind: Loose',
    'out of reach: Cut',
  ]);
  await faulty.emulateMedia({ forcedColors: 'active' });
  expect(await faulty.evaluate(lostInForcedColours)).toEqual(['no edge: Toast', 'vanishes: dot']);
});
