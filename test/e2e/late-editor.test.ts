// The editor's code is its own chunk. What is typed while it is on its way reaches the minutes.
import type { TiptapEditorHTMLElement } from '@tiptap/core';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { button } from './support/team.ts';

const CODE = '**/live-editor-*.js';
let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp();
  page = await app.open();
});
afterEach(() => page.unrouteAll());
afterAll(() => app?.close());

const editor = () => page.locator('[data-current-minutes] [contenteditable=true]');
const lines = () =>
  editor().evaluate(({ editor }: TiptapEditorHTMLElement) =>
    editor?.state.doc.children.map((line) => line.textContent),
  );

/** Holds back the editor's code during `act`, and for `delay` milliseconds after it. */
async function withLateEditor(act: () => Promise<void>, delay = 3_000): Promise<void> {
  let deliver = (): void => {};
  const delivered = new Promise<void>((resolve) => (deliver = resolve));
  await page.route(CODE, (route) => delivered.then(() => route.continue()));
  await act();
  await page.waitForTimeout(delay);
  expect(await editor().count()).toBe(0);
  deliver();
  await editor().waitFor();
}

test('no key is lost after Start now', async () => {
  await page.goto('about:blank');
  await withLateEditor(async () => {
    await page.goto(app.url, { waitUntil: 'commit' });
    await button(page, /^Start now/).click();
    await page.keyboard.type('Roof leaks\nTiles');
  });
  await page.keyboard.type(' are loose');
  await expect.poll(lines).toEqual(['Roof leaks', 'Tiles are loose']);
});

/** Run waits for the editor's code, so it is on screen without it only after a failure. */
async function openWithoutEditor(): Promise<void> {
  await page.route(CODE, (route) => route.abort());
  await page.reload();
  await button(page, 'Try again').waitFor();
  for (const problem of app.problems.splice(0)) expect(problem).toContain('net::ERR_FAILED');
}

test('no key is lost while the editor is fetched again', async () => {
  await openWithoutEditor();
  await withLateEditor(async () => {
    await button(page, 'Try again').click();
    await page.keyboard.type('Gutterz');
    await page.keyboard.press('Backspace');
    await page.keyboard.insertText('s 屋根');
  });
  await page.keyboard.type(' too');
  await expect.poll(async () => (await lines())?.at(-1)).toBe('Gutters 屋根 too');
});

test('somebody who has gone on to another field keeps the focus', async () => {
  const field = page.getByLabel('New agenda item');
  await openWithoutEditor();
  await withLateEditor(async () => {
    await button(page, 'Try again').click();
    await button(page, /^Pause/).click();
    await field.click();
    await page.keyboard.type('Du');
  }, 0);
  await page.keyboard.type('es');
  expect(await field.inputValue()).toBe('Dues');
});
