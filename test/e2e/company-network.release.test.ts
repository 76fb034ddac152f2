// The app behind a proxy that wants a login or blocks WebSockets, and a link that a mail program has re-encoded.

import type { Page } from 'playwright-core';
import { expect, onTestFinished, test, vi } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { SIGN_IN_PAGE, startProxy } from '../support/company-proxy.ts';
import { startApp } from './support/app.ts';
import { appendToMinutes, exportAs, inviteLink, minutesOf, openView } from './support/meeting.ts';
import { saveData, startNow } from './support/offline.ts';
import { pdfText } from './support/publish.ts';
import { button, join } from './support/team.ts';

/** What Chromium logs when the proxy interferes. The background download of fonts refuses a sign-in page by its hash. */
const REFUSED = /^WebSocket connection|net::ERR_|valid digest .*typst-fonts|typst-fonts.* SRI's integrity/;

async function startBehindProxy(keepsApp: boolean) {
  const server = await serveApp(0);
  onTestFinished(server.close);
  const proxy = await startProxy(Number(new URL(server.url).port));
  const served = { ...server, url: `http://127.0.0.1:${proxy.port}/` };
  const app = await startApp({ served, keepsApp });
  onTestFinished(async () => {
    await app.context.close();
    const unexpected = app.problems.filter((problem) => !REFUSED.test(problem));
    app.problems.splice(0, Infinity, ...unexpected);
    await app.close();
  });
  return { app, proxy, served };
}

const cachedSignInPages = (page: Page): Promise<string[]> =>
  page.evaluate(async (html) => {
    const found: string[] = [];
    for (const name of await caches.keys()) {
      const cache = await caches.open(name);
      for (const request of await cache.keys()) {
        const blob = await (await cache.match(request))?.blob();
        if (blob?.size === html.length && (await blob.text()) === html) found.push(request.url);
      }
    }
    return found;
  }, SIGN_IN_PAGE);

const install = (page: Page): Promise<string | undefined> =>
  page.evaluate(async () => {
    const { installing } = await navigator.serviceWorker.register('service-worker.js');
    await new Promise((resolve) => installing?.addEventListener('statechange', resolve));
    return installing?.state;
  });

test('a sign-in page is never cached, one that 0.5.0 cached is dropped, and the PDF is saved after signing in', async () => {
  const { app, proxy } = await startBehindProxy(true);
  await saveData(app.context);
  proxy.set('sign-in', /login|export-worker/);
  const page = await app.open('login');
  expect(await install(page)).toBe('redundant');
  expect(await cachedSignInPages(page)).toEqual([]);

  await page.evaluate(async (html) => {
    const entry = /assets\/index-[\w-]+/.exec(await (await fetch('./')).text());
    const [font] = (await (await fetch(`${entry}.json`)).json()).pdfFonts;
    await (await caches.open(font.split('/', 2).join('/'))).put(font, new Response(html));
    await (await caches.open(`workbox-precache-v2-${location.origin}/`)).put(
      `${entry}.js`,
      new Response(html),
    );
  }, SIGN_IN_PAGE);
  expect(await cachedSignInPages(page)).toHaveLength(2);
  proxy.set('open');
  expect(await install(page)).toBe('installed');
  expect(await cachedSignInPages(page)).toEqual([]);

  await page.evaluate(() => navigator.serviceWorker.ready);
  await page.goto(app.url);
  proxy.set('sign-in', /typst-fonts|health/);
  await startNow(page);
  await appendToMinutes(page, 'The budget stands');
  await openView(page, 'Publish');
  await page.getByText('Sign in to your network in a new tab').first().waitFor();
  expect(await cachedSignInPages(page)).toEqual([]);
  proxy.set('open');
  expect(pdfText(await exportAs(page, 'PDF'))).toContain('The budget stands');
});

test('Share names blocked WebSockets, a re-encoded invite opens with a warning, and an expired login is named', async () => {
  const { app, proxy, served } = await startBehindProxy(false);
  const page = await app.open();
  await startNow(page);
  await appendToMinutes(page, 'The budget stands');
  proxy.set('no-websocket');
  await button(page, 'Share').click();
  const blocked = page.getByText('allow WebSockets to this server');
  await blocked.waitFor();
  expect(await page.getByRole('link', { name: /trial/ }).count()).toBe(0);
  proxy.set('open');
  await button(page, 'Try again').click();
  await blocked.waitFor({ state: 'detached' });
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  const { hash } = new URL(await inviteLink(page));

  const logs = (['log', 'warn', 'error'] as const).map((level) => vi.spyOn(console, level));
  const other = await startApp({ served });
  try {
    const guest = await other.open(hash.replace('#', '%23'));
    await guest.getByText('its key has reached the server').waitFor();
    await join(guest, 'Ines');
    await minutesOf(guest).getByText('The budget stands').waitFor();
  } finally {
    await other.close();
  }
  expect(logs.flatMap(({ mock }) => mock.calls).join()).not.toContain(hash.slice(10, 40));

  proxy.set('sign-in', /health/);
  await page.getByRole('button', { name: /Sign-in needed/ }).click();
  const link = page.getByRole('link', { name: 'Open sign-in page' }).last();
  expect(await link.getAttribute('href')).toBe(served.url);

  // A browser hides where a redirect leads, so a move to HTTPS must not be called a login.
  proxy.set('redirect', /health/);
  await page.getByRole('button', { name: /Server redirects/ }).waitFor();
  await page.getByRole('link', { name: 'Open the address' }).last().waitFor();
  expect(await link.count()).toBe(0);

  // The browser's own prompt for a password would take the keys from whoever is typing.
  const session = await page.context().newCDPSession(page);
  const prompts: string[] = [];
  session.on(
    'Fetch.requestPaused',
    ({ requestId }) => void session.send('Fetch.continueRequest', { requestId }).catch(() => {}),
  );
  const prompted = new Promise<void>((resolve) =>
    session.on('Fetch.authRequired', ({ request }) => resolve(void prompts.push(request.url))),
  );
  await session.send('Fetch.enable', { handleAuthRequests: true, patterns: [{ urlPattern: '*/health' }] });
  proxy.set('password', /health/);
  await Promise.race([prompted, page.getByText('It is behind a password').first().waitFor()]);
  expect(prompts).toEqual([]);
});

test('a permanent redirect that has been lifted does not keep the PDF away', async () => {
  const { app, proxy } = await startBehindProxy(false);
  proxy.set('redirect', /\.wasm/);
  const page = await app.open();
  await startNow(page);
  await appendToMinutes(page, 'Mend the roof');
  await openView(page, 'Publish');
  await button(page, 'Save PDF').click();
  await page.getByText('The export tools could not be loaded').first().waitFor();
  proxy.set('open');
  expect(pdfText(await exportAs(page, 'PDF'))).toContain('Mend the roof');
});

test('a proxy that forbids WebAssembly is named, and the PDF is made as soon as it allows it', async () => {
  const { app, proxy } = await startBehindProxy(true);
  proxy.set('policy');
  const page = await app.open();
  await startNow(page);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await appendToMinutes(page, 'Mend the roof');
  await openView(page, 'Publish');
  await button(page, 'Save PDF').click();
  await page.getByText('A proxy in front of this server forbids WebAssembly').first().waitFor();
  proxy.set('open');
  expect(pdfText(await exportAs(page, 'PDF'))).toContain('Mend the roof');
});

test('a sub-path without its last slash says so, and the app itself does not', async () => {
  const { app, served } = await startBehindProxy(false);
  const page = await app.open();
  await button(page, /^Start now/).waitFor();
  const hint = page.getByText('has no slash');
  expect(await hint.count()).toBe(0);
  await page.route('**/*', async (route) =>
    route.request().url().endsWith('/team')
      ? route.fulfill({ response: await route.fetch({ url: served.url }) })
      : route.abort(),
  );
  await page.goto(`${served.url}team`);
  await hint.waitFor();
});
