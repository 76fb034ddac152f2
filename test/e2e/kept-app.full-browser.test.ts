// A browser keeps the app itself and not only the meetings: it works while the server it came from is away.

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { FORMAT_IDS } from '../../shared/publish/export-formats.ts';
import { type App, startApp } from './support/app.ts';
import {
  appendToMinutes,
  exportAs,
  minutesOf,
  openView,
  saveExport,
  selectedTitle,
} from './support/meeting.ts';
import { forgetFailedRequests, search, shows, startNow, untilPdfEngine } from './support/offline.ts';
import { pdfText, previewOf } from './support/publish.ts';

const build = mkdtempSync(join(tmpdir(), 'quorum-build-'));
let app: App;
let page: Page;
/** The address of the minutes. */
let run: string;
/** Where nobody answers any more. */
let port: number;

beforeAll(async () => {
  cpSync(join(ROOT, 'dist', 'renderer'), build, {
    recursive: true,
    filter: (path) => !path.endsWith('.map'),
  });
  const server = await serveApp(0, build);
  port = Number(new URL(server.url).port);
  app = await startApp({ served: server, keepsApp: true });
  page = await app.open();
  await startNow(page);
  await untilPdfEngine(page);
  await server.close();
  // Only what the app has stored counts.
  await (await app.context.newCDPSession(page)).send('Network.clearBrowserCache');
});

afterAll(async () => {
  await app?.close();
  rmSync(build, { recursive: true, force: true });
});

test('having only ever opened Run, it reloads, times an item, takes minutes, searches and saves the PDF', async () => {
  await page.reload();
  await minutesOf(page).waitFor();
  await page.getByPlaceholder('Add an item').fill('Budget 10m');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: /^Next/ }).first().click();
  await page
    .getByRole('timer')
    .filter({ hasText: /9:[0-5]\d/ })
    .first()
    .waitFor();
  await selectedTitle(page, 'Budget').waitFor();
  await appendToMinutes(page, 'Łukasz → runs `npm ci` **today** in Αθήνα and Київ');
  await minutesOf(page).locator('code', { hasText: 'npm ci' }).waitFor();
  await page
    .getByRole('button', { name: /^End meeting/ })
    .first()
    .click();
  await page
    .getByRole('link', { name: /^Send minutes/ })
    .first()
    .waitFor();

  run = page.url();
  await search(page, 'Łukasz');
  await page.goto(run);
  const text = pdfText(await exportAs(page, 'PDF'));
  expect(text).toContain('Łukasz → runs npm ci today in Αθήνα and Київ');
  expect(text).toMatch(/2 Budget \d\d:\d\d/);
  await previewOf(page).getByText('Łukasz').first().waitFor();
  expect(await page.getByText('could not be downloaded').count()).toBe(0);
  expect(app.problems).toEqual([]);
});

test.for(FORMAT_IDS)('it saves %s', async (format) => {
  const begins = {
    pdf: '%PDF',
    docx: 'PK',
    quorum: 'PK',
    html: '<!doctype',
    ics: 'BEGIN:VCALENDAR',
    json: '{',
  };
  const has = { ...begins, readable: 'Łukasz', md: 'Łukasz', eml: 'application/pdf', csv: 'Name' };
  expect((await saveExport(page, format)).toString()).toContain(has[format]);
});

test('a font that it does not have gives a warning, and the rest of the PDF', async () => {
  await page.goto(run);
  await appendToMinutes(page, ' 会議 ends');
  const text = pdfText(await exportAs(page, 'PDF'));
  expect(text).toContain('Київ □□ ends');
  const warning = 'These characters print as □ because a font could not be downloaded: 会, 議.';
  await previewOf(page).getByText(warning).waitFor();
  await page.locator('[data-toasts]').getByText(warning).waitFor();
  forgetFailedRequests(app);
});

async function answerAll(status: number): Promise<void> {
  const proxy = createServer((_, response) =>
    response.writeHead(status, { 'Content-Type': 'text/html' }).end('<h1>The proxy</h1>'),
  );
  await new Promise<void>((resolve) => proxy.listen(port, '127.0.0.1', resolve));
  onTestFinished(() => void proxy.close().closeAllConnections());
}

test('a proxy’s refusal is shown, and ?offline opens the meetings all the same', async () => {
  await answerAll(403);
  const tab = await app.open();
  await tab.getByText('The proxy').waitFor();
  await tab.goto(run.replace('#', '?offline#'));
  await tab.getByText('Łukasz').first().waitFor();
  await tab.close();
  app.problems.splice(0, Infinity, ...app.problems.filter((problem) => !problem.includes('403')));
});

test.each([502, 404])('a proxy that answers %i counts as away', async (status) => {
  await answerAll(status);
  await openView(page, 'Actions');
  await page.reload();
  await shows(page, 'Action items');
});

test('a new build is there at the next load, and not only at the one after', async () => {
  const index = join(build, 'index.html');
  writeFileSync(index, readFileSync(index, 'utf8').replace('<body>', '<body data-build="next">'));
  const server = await serveApp(port, build);
  onTestFinished(server.close);
  await page.reload();
  await page.locator('body[data-build=next]').waitFor();
  await shows(page, 'Action items');
});
