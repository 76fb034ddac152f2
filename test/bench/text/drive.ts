// Steps and measurements that work alike in the release and in today's app.
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { serveApp } from '../../../build/scripts/serve.ts';
import { startApp } from '../../e2e/support/app.ts';
import { measurePresses, workOf } from '../press-times.ts';
import { sentence } from './meeting.ts';

export interface Running {
  readonly page: Page;
  readonly close: () => Promise<void>;
}

export interface Subject extends Running {
  /** Without the view. */
  readonly meetingUrl: string;
}

export async function launch(checkout: string, profile: string, port: number): Promise<Running> {
  const served = await serveApp(port, join(checkout, 'dist', 'renderer'));
  const app = await startApp({ served, profile });
  return { page: await app.open(), close: () => app.close().finally(() => served.close()) };
}

/** Resolves with the meeting's URL. */
export async function importMeeting(page: Page, file: string): Promise<string> {
  const chooser = page.waitForEvent('filechooser');
  await page
    .getByRole('button', { name: /^Import/ })
    .first()
    .click();
  await (await chooser).setFiles(file);
  await page.getByRole('button', { name: 'Import this meeting' }).click();
  await page.waitForURL(/#\/m\/[^/]+\//);
  return page.url().replace(/(#\/m\/[^/]+)\/.*/, '$1');
}

const editorOf = (item: string): string =>
  `[contenteditable="true"][aria-label^="Minutes"][aria-label*="${item}"]`;

async function openItem({ page, meetingUrl }: Subject, item: string): Promise<Locator> {
  await page.goto(`${meetingUrl}/run/${item}`);
  const editor = page.locator(editorOf(item));
  await editor.waitFor();
  return editor;
}

/** Milliseconds from a freshly loaded library to editable minutes. */
export async function timeOpening({ page, meetingUrl }: Subject, item: string): Promise<number> {
  await page.goto(new URL('#/meetings', meetingUrl).href);
  await page.reload({ waitUntil: 'networkidle' });
  return page.evaluate(
    async ({ url, editor }) => {
      const start = performance.now();
      location.href = url;
      while (!document.querySelector(editor)?.textContent) {
        if (performance.now() - start > 60_000) throw new Error('The meeting did not open');
        await new Promise(requestAnimationFrame);
      }
      return performance.now() - start;
    },
    { url: `${meetingUrl}/run/${item}`, editor: editorOf(item) },
  );
}

/** Milliseconds from key to paint, without the wait for the frame, in the middle of the item. */
export async function timeKeys(subject: Subject, item: string, count: number): Promise<number[]> {
  const { page } = subject;
  const bullets = (await openItem(subject, item)).locator('li p');
  const line = bullets.nth(Math.floor((await bullets.count()) / 2));
  await line.click();
  const length = async (): Promise<number> => (await line.textContent())?.length ?? 0;
  const before = await length();
  const presses = [...sentence(0).slice(0, count)].map((key) => () => page.keyboard.press(key));
  const times = await measurePresses(page, 'input', presses);
  if ((await length()) !== before + count) throw new Error('The keys did not reach the line');
  return times.map(workOf);
}

/** The same for Enter behind a new sentence, which is when a line is read. Goes on where `timeKeys` ended. */
export async function timeEnters({ page }: Subject, count: number): Promise<number[]> {
  const times: number[] = [];
  await page.keyboard.press('End');
  for (let line = 0; line < count; line += 1) {
    await page.keyboard.insertText(sentence(line));
    times.push(...(await measurePresses(page, 'keydown', [() => page.keyboard.press('Enter')])).map(workOf));
  }
  return times;
}

/** Bullets with two corrected typos and a late insertion each; some are indented or made decisions afterwards. */
export async function typeMinutes(subject: Subject, item: string, lines: number): Promise<void> {
  const { keyboard } = subject.page;
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await keyboard.press(key);
  };
  const editor = await openItem(subject, item);
  await editor.click();
  await keyboard.type('- ');
  for (let line = 0; line < lines; line += 1) {
    for (const part of [sentence(line).slice(0, 40), sentence(line).slice(40)]) {
      await keyboard.type(`${part}xy`);
      await press('Backspace', 'Backspace');
    }
    await press('.', 'ArrowLeft', 'x');
    if (line % 4 === 1) await press('Tab');
    if (line % 4 === 3) await press('ControlOrMeta+Shift+D');
    await press('Delete', '.', 'Enter');
    await editor.getByText(`${sentence(line)}x.`).waitFor();
  }
}

/** Saves a version, which compacts the update log, and resolves with the size of that snapshot. */
export async function storedBytes({ page, meetingUrl }: Subject, name: string): Promise<number> {
  await page.goto(`${meetingUrl}/history`);
  await page.getByRole('button', { name: /^(Keep a|Save) version/ }).click();
  await page.locator('input:focus').fill(name);
  await page.keyboard.press('Enter');
  await page.getByRole('option').filter({ hasText: name }).waitFor();
  return page.evaluate(async (wanted) => {
    const result = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
      });
    const db = await result(indexedDB.open('quorum'));
    const rows = await result(db.transaction('snapshots').objectStore('snapshots').getAll());
    db.close();
    return rows.find((row) => row.version?.name === wanted).size;
  }, name);
}
