// Working without the server after it was updated, over plain HTTP, and on a slow or metered connection.

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { build } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { type ServedApp, serveApp } from '../../build/scripts/serve.ts';
import { type AppOptions, startApp } from './support/app.ts';
import { PEER_FLAGS } from './support/bundled-page.ts';
import { shortcut } from './support/keys.ts';
import { appendToMinutes, exportAs, inviteLink, minutesOf, openView } from './support/meeting.ts';
import {
  forgetFailedRequests,
  hasPdfEngine,
  saveData,
  search,
  shows,
  startNow,
  untilPdfEngine,
} from './support/offline.ts';
import { pdfText, previewOf } from './support/publish.ts';
import { button, join as joinAs } from './support/team.ts';

const BUILD = join(ROOT, 'dist', 'renderer');

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-build-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** One address, whose server can be stopped and started with any build. */
async function startServer(folder: string) {
  let running: ServedApp | null = await serveApp(0, folder);
  const { url } = running;
  const close = async () => {
    await running?.close();
    running = null;
  };
  onTestFinished(close);
  const serve = async (next: string) => {
    await close();
    running = await serveApp(Number(new URL(url).port), next);
  };
  return { url, close, serve };
}

async function startBrowser(options: AppOptions) {
  const app = await startApp(options);
  onTestFinished(async () => {
    await app.context.close();
    forgetFailedRequests(app);
    await app.close();
  });
  return app;
}

/** The service worker of c126677e with a page that only installs it. */
async function releasedBuild(): Promise<string> {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'assets'));
  writeFileSync(
    join(folder, 'index.html'),
    '<link rel="icon" href="data:,"><script type="module" src="./assets/index-old.js"></script>',
  );
  writeFileSync(
    join(folder, 'assets', 'index-old.js'),
    "navigator.serviceWorker.register('service-worker.js')",
  );
  const files = [
    { url: 'index.html', revision: 'old' },
    { url: 'assets/index-old.js', revision: null },
  ];
  await build({
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    define: {
      'import.meta.env.QUORUM_FILES': JSON.stringify(files),
      'import.meta.env.QUORUM_ON_DEMAND': '[]',
    },
    build: {
      outDir: folder,
      emptyOutDir: false,
      rolldownOptions: {
        input: join(import.meta.dirname, 'support', 'released-service-worker.ts'),
        output: { format: 'iife', entryFileNames: 'service-worker.js' },
      },
    },
  });
  return folder;
}

const scriptOf = (page: Page) => page.locator('script[type=module]').getAttribute('src');
const scriptIn = (folder: string) =>
  /type="module".* src="(.*?)"/.exec(readFileSync(join(folder, 'index.html'), 'utf8'))?.[1];

test('after an update, an offline reload never returns to the old release', async () => {
  const released = await releasedBuild();
  const server = await startServer(released);
  const app = await startBrowser({ served: server, keepsApp: true });
  const page = await app.open();
  await page.evaluate(() => navigator.serviceWorker.ready);
  await server.close();
  await page.reload();
  expect(await scriptOf(page)).toBe(scriptIn(released));
  const reloadOffline = async () => {
    await server.close();
    await page.reload();
    expect(await scriptOf(page)).toBe(scriptIn(BUILD));
    await minutesOf(page).getByText('Written after the update').waitFor();
  };

  // The browser goes offline before it has got the new service worker.
  const withOldWorker = temporaryFolder();
  cpSync(BUILD, withOldWorker, { recursive: true, filter: (path) => !/typst|\.map$/.test(path) });
  cpSync(join(released, 'service-worker.js'), join(withOldWorker, 'service-worker.js'));
  await server.serve(withOldWorker);
  await page.reload();
  await startNow(page);
  await appendToMinutes(page, 'Written after the update');
  await page.getByText('Saved on this device').first().waitFor();
  await reloadOffline();

  // Then it gets it, in a tab that is never closed, and needs nothing else.
  await server.serve(BUILD);
  await page.reload();
  await untilPdfEngine(page);
  // Under Playwright, a reload hangs if the new worker takes over in the middle of it.
  const chrome = await app.context.newCDPSession(page);
  await chrome.send('ServiceWorker.enable');
  await chrome.send('ServiceWorker.stopAllWorkers');
  const workers = () =>
    page.evaluate(async () => {
      const { installing, waiting, active } = await navigator.serviceWorker.ready;
      return [installing, waiting, active].map((worker) => worker?.state ?? null);
    });
  await expect.poll(workers, { timeout: 120_000 }).toEqual([null, null, 'activated']);
  await chrome.send('Network.clearBrowserCache');
  await reloadOffline();
  await search(page, 'update');
  // The half-updated server had no PDF tools.
  app.problems.splice(0, Infinity, ...app.problems.filter((problem) => !problem.includes('404')));
});

test('a guest on plain HTTP keeps every view when the host leaves', async () => {
  const server = await startServer(BUILD);
  const served = { ...server, url: server.url.replace('127.0.0.1', 'host.test') };
  const flags = ['--host-resolver-rules=MAP host.test 127.0.0.1', '--no-proxy-server', ...PEER_FLAGS];
  const hostApp = await startBrowser({ served, flags });
  const host = await hostApp.open();
  await startNow(host);
  await appendToMinutes(host, 'Łukasz has the budget');
  const link = await inviteLink(host);

  const app = await startBrowser({ served, flags, keepsApp: true });
  const page = await app.open(new URL(link).hash);
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  const engine = page.waitForResponse((response) => response.url().endsWith('.wasm') && response.ok(), {
    timeout: 90_000,
  });
  await joinAs(page, 'Ines');
  await minutesOf(page).getByText('budget').waitFor();
  const run = page.url();
  await (await engine).finished();
  await hostApp.context.close();
  await server.close();

  for (const [hash, title] of [
    ['#/settings', 'Settings'],
    ['#/actions', 'All action items'],
    ['#/join', /^Join/],
  ] as const) {
    await page.goto(served.url + hash);
    await shows(page, title);
  }
  await search(page, 'budget');
  await page.goto(run);
  for (const view of ['Plan', 'Actions', 'Run']) {
    await openView(page, view);
    await page.getByRole('heading').first().waitFor();
    expect(await page.getByText('could not be loaded').count(), view).toBe(0);
  }
  await page.keyboard.press(shortcut('history'));
  await shows(page, 'History');
  const popup = page.waitForEvent('popup');
  await page.keyboard.press(shortcut('timer'));
  const wall = await popup;
  await wall.getByRole('timer').waitFor();
  await wall.close();
  expect(pdfText(await exportAs(page, 'PDF'))).toContain('Łukasz has the budget');
  await previewOf(page).getByText('Łukasz').first().waitFor();
  await page.goto(`${served.url}#/settings`);
  await page
    .getByRole('button', { name: / Language$/ })
    .first()
    .click();
  await page.getByRole('option', { name: 'Deutsch' }).click();
  await shows(page, 'Einstellungen');
});

test('on a slow or metered connection the PDF tools are offered, not downloaded', async () => {
  const server = await startServer(BUILD);
  const app = await startBrowser({ served: server, keepsApp: true });
  const page = await app.open();
  await page.evaluate(() => navigator.serviceWorker.ready);
  const network = await app.context.newCDPSession(page);
  const throttle = (bytesPerSecond: number) =>
    network.send('Network.emulateNetworkConditions', {
      offline: false,
      latency: 0,
      downloadThroughput: bytesPerSecond,
      uploadThroughput: -1,
    });
  await network.send('Network.enable');
  await throttle(100_000);
  await startNow(page);
  const offer = page.getByText('To save PDFs offline');
  await offer.waitFor();
  expect(await hasPdfEngine(page)).toBe(false);

  await throttle(-1);
  await saveData(app.context);
  await page.reload();
  await offer.waitFor();
  await server.close();
  await button(page, 'Download').click();
  await page.getByText('The PDF tools could not be downloaded').waitFor();
  await server.serve(BUILD);
  await button(page, 'Try again').click();
  await page.locator('[data-toasts]').getByText('You can now save PDFs offline.').waitFor();
  expect(await hasPdfEngine(page)).toBe(true);

  await page.evaluate(async () => {
    for (const name of await caches.keys()) if (name.endsWith('.wasm')) await caches.delete(name);
  });
  await page.reload();
  await button(page, 'No thanks').click();
  await offer.waitFor({ state: 'detached' });
  expect(await hasPdfEngine(page)).toBe(false);
});
