// A browser keeps the app itself and not only the meetings: it opens while the server it came from is away.

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { type App, startApp } from './support/app.ts';
import { shortcut } from './support/keys.ts';
import { exportAs } from './support/meeting.ts';
import { pdfText } from './support/publish.ts';
import { openSample } from './support/sample-meeting.ts';

const build = mkdtempSync(join(tmpdir(), 'quorum-build-'));
let app: App;
let page: Page;
/** Where nobody answers any more. */
let port: number;

beforeAll(async () => {
  cpSync(join(ROOT, 'dist', 'renderer'), build, { recursive: true });
  const server = await serveApp(0, build);
  port = Number(new URL(server.url).port);
  app = await startApp({ served: server, keepsApp: true });
  page = await app.open();
  await page.getByRole('heading', { level: 1 }).waitFor();
  await openSample(page);
  await page.getByText('Saved on this device').first().waitFor();
  await page.evaluate(() => navigator.serviceWorker.ready);
  // The PDF engine is kept from its first use on.
  await exportAs(page, 'PDF');
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  await server.close();
});

afterAll(async () => {
  await app?.close();
  rmSync(build, { recursive: true, force: true });
});

const shows = (title: string | RegExp) => page.getByRole('heading', { level: 1, name: title }).waitFor();

test('without its server the app opens with its meetings, and every screen of it is there', async () => {
  await page.reload();
  await shows(/spring review/);
  await page.keyboard.press(shortcut('run'));
  await shows('Welcome and code of conduct');
  await page.keyboard.press(shortcut('actions'));
  await shows('Action items');
  await page.keyboard.press(shortcut('publish'));
  await shows('Publish minutes');
  expect(pdfText(await exportAs(page, 'PDF'))).toContain('spring review');
  expect(app.problems).toEqual([]);
});

test('a proxy that says that nobody is behind it counts as away', async () => {
  const proxy = createServer((_, response) => response.writeHead(502).end('Bad gateway'));
  await new Promise<void>((resolve) => proxy.listen(port, '127.0.0.1', resolve));
  onTestFinished(() => void proxy.close().closeAllConnections());
  await page.reload();
  await shows('Publish minutes');
});

test('a new build is there at the next load, and not only at the one after', async () => {
  const index = join(build, 'index.html');
  writeFileSync(index, readFileSync(index, 'utf8').replace('<body>', '<body data-build="next">'));
  const server = await serveApp(port, build);
  onTestFinished(server.close);
  await page.reload();
  await page.locator('body[data-build=next]').waitFor();
  await shows('Publish minutes');
});
