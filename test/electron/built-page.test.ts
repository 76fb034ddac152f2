import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { popplerTool } from '../../build/scripts/tools.ts';
import { type LaunchedApp, launchApp, SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { answerSaveDialog } from '../doubles/shell-answers.ts';
import { minutesOf, openView } from '../e2e/support/meeting.ts';

const RENDERER = join(ROOT, 'dist', 'renderer');
const PAGE = join(ROOT, 'test', 'fixtures', 'pages', 'headings-only.md');
const TITLE = 'Opening hours pilot, kick-off';
const BUILT = existsSync(join(RENDERER, 'index.html'));
if (!BUILT)
  console.log('SKIPPED, dist/renderer is not built: the real page in the shell (`npm run build` first)');

describe.skipIf(!BUILT)('the real page in the shell', () => {
  let folder: string;
  let app: LaunchedApp;
  const problems: string[] = [];

  /** Starts the app as a double click on `file` does. */
  async function start(file?: string): Promise<Page> {
    app = await launchApp({
      renderer: RENDERER,
      userData: join(folder, 'user-data'),
      args: file === undefined ? [] : [file],
    });
    const page = await app.page();
    page.on('console', (message) => {
      if (message.type() === 'error') problems.push(message.text());
    });
    page.on('pageerror', (error) => problems.push(error.message));
    return page;
  }
  const choose = (command: string) =>
    app.evaluate(({ Menu }, id) => Menu.getApplicationMenu()?.getMenuItemById(id)?.click(), command);

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'quorum-built-'));
    await start(PAGE);
  });
  afterAll(async () => {
    await app?.dispose();
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  });

  test('takes the file it was started with to the import, and makes a meeting of it', async () => {
    const page = await app.page();
    await page.getByRole('button', { name: 'Import this meeting' }).click();
    await page.waitForURL(/#\/m\/[\w-]+\/run\//);
    await page.getByText(TITLE).first().waitFor();
  });

  test('saves the meeting as a PDF when the menu says so', async () => {
    const path = join(folder, 'minutes.pdf');
    await answerSaveDialog(app, path);
    await choose('save-pdf');
    await expect.poll(() => existsSync(path)).toBe(true);
    expect(execFileSync(popplerTool('pdfinfo'), [path], { encoding: 'utf8' })).toMatch(/Tagged:\s+yes/);
    expect(execFileSync(popplerTool('pdftotext'), [path, '-'], { encoding: 'utf8' })).toContain(TITLE);
  });

  test('takes back by the menu what it takes back by keys, in a text and in the meeting', async () => {
    const page = await app.page();
    await choose('run');
    const minutes = minutesOf(page);
    await minutes.click();
    await page.keyboard.type('Zebra');
    await minutes.getByText('Zebra').waitFor();
    await choose('undo');
    await minutes.getByText('Zebra').waitFor({ state: 'detached' });
    await choose('redo');
    await minutes.getByText('Zebra').waitFor();

    await choose('plan');
    const titles = page.locator('[data-item] h3');
    const before = await titles.allInnerTexts();
    await page.locator('[data-item] [data-cell="title"]').first().focus();
    await page.keyboard.press('Alt+Shift+ArrowDown');
    await expect.poll(() => titles.allInnerTexts()).not.toEqual(before);
    await choose('undo');
    await expect.poll(() => titles.allInnerTexts()).toEqual(before);
  });

  test('follows the menu through its views', async () => {
    const page = await app.page();
    for (const view of ['run', 'actions', 'publish', 'plan']) {
      await choose(view);
      await page.waitForURL(new RegExp(`#/m/[\\w-]+/${view}`));
    }
    await choose('settings');
    await page.waitForURL(/#\/settings/);
    await choose('home');
    await page.waitForURL(/#\/$/);
  });

  test.runIf(SHELL_RUNS_ON === 'electron')(
    'becomes narrow and stays on top by its key, and comes back by the menu',
    async () => {
      const page = await app.page();
      const seen = () =>
        app.evaluate(({ BrowserWindow, Menu }) => {
          const [window] = BrowserWindow.getAllWindows();
          const label = Menu.getApplicationMenu()?.getMenuItemById('narrow-window')?.label;
          return {
            label,
            bounds: window?.getBounds(),
            isOnTop: window?.isAlwaysOnTop(),
            least: window?.getMinimumSize()[0],
          };
        }, null);
      const wide = await seen();
      expect(wide).toMatchObject({ label: 'Narrow window (always on top)', isOnTop: false, least: 360 });
      await page.keyboard.press('ControlOrMeta+Shift+N');
      await expect
        .poll(seen)
        .toMatchObject({ label: 'Leave narrow window', bounds: { width: 455 }, isOnTop: true });
      await choose('narrow-window');
      await expect.poll(seen).toEqual(wide);
    },
  );

  test('has the meeting at the next start, with a title that was still being typed', async () => {
    const before = await app.page();
    await before.getByRole('link', { name: TITLE }).first().click();
    await openView(before, 'Plan');
    await before.getByRole('heading', { level: 1, name: TITLE }).getByRole('button').click();
    await before.getByRole('textbox', { name: 'Meeting title' }).fill(`${TITLE} 2`);
    await app.quit();
    await app.dispose();
    const page = await start();
    await page.getByText(`${TITLE} 2`).first().waitFor();
    // Once more from the first byte, with everything it complains of heard.
    await page.reload();
    await page.getByText(TITLE).first().waitFor();
  });

  test('did nothing all the while that its policy forbids', () => {
    expect(problems).toEqual([]);
  });
});
