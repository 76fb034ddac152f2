// What a browser keeps of the app: the manual and the means to install it, served under a path as a proxy would.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { readManual } from '../../build/manual.ts';
import { type ServedApp, serveApp } from '../../build/scripts/serve.ts';
import { startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { minutesOf } from './support/meeting.ts';
import { forgetFailedRequests, saveData, startNow } from './support/offline.ts';

const PREFIX = '/team/quorum/';

async function serveUnderPath(): Promise<ServedApp> {
  const relay = await serveApp(0);
  const proxy = createServer(({ url = '', headers }, response) => {
    if (!url.startsWith(PREFIX)) return void response.writeHead(404).end();
    request(relay.url + url.slice(PREFIX.length), { headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    )
      .on('error', () => response.destroy())
      .end();
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  let closed: Promise<void> | undefined;
  const close = (): Promise<void> => {
    proxy.close().closeAllConnections();
    closed ??= relay.close();
    return closed;
  };
  onTestFinished(close);
  return { url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}${PREFIX}`, close };
}

test('the app can be installed, and Help opens over a running meeting while the server is away', async () => {
  const served = await serveUnderPath();
  const app = await startApp({ served, keepsApp: true });
  onTestFinished(async () => {
    forgetFailedRequests(app);
    await app.close();
  });
  // The PDF tools are not needed here.
  await saveData(app.context);
  const page = await app.open();
  const response = await fetch(`${served.url}manifest.webmanifest`);
  expect(response.headers.get('content-type')).toBe('application/manifest+json');
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await served.close();
  await page.reload();

  const devTools = await app.context.newCDPSession(page);
  const { manifest, errors } = await devTools.send('Page.getAppManifest');
  expect(errors).toEqual([]);
  expect(manifest).toMatchObject({ startUrl: served.url, scope: served.url });
  expect(await devTools.send('Page.getInstallabilityErrors')).toEqual({ installabilityErrors: [] });

  await startNow(page);
  await minutesOf(page).pressSequentially('Before after');
  for (const _ of 'after') await page.keyboard.press('ArrowLeft');
  const address = page.url();
  await page.keyboard.press('F1');
  const help = page.getByRole('dialog', { name: 'Help' });
  for (const { title, html } of readManual().filter((each) => each.html.includes('<img'))) {
    await help.getByRole('navigation').getByRole('link', { name: title, exact: true }).press('Enter');
    const pictures = help.getByRole('article', { name: title }).getByRole('img');
    const loaded = (all: HTMLImageElement[]) => all.filter(({ naturalWidth }) => naturalWidth > 0).length;
    await expect.poll(() => pictures.evaluateAll(loaded)).toBe(html.split('<img').length - 1);
  }
  await help.getByRole('navigation').getByRole('link', { name: 'Planning' }).press('Enter');
  await help.getByRole('link', { name: 'out of exports' }).click();
  const heading = help
    .getByRole('heading', { name: 'What an export leaves out' })
    .and(page.locator(':focus'));
  expect((await heading.boundingBox())?.y).toBeLessThan(450);
  await expect.poll(() => help.locator('[aria-current=page]').textContent()).toBe('Publishing');
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await minutesOf(page).and(page.locator(':focus')).waitFor();
  await page.keyboard.type('and ');
  expect([page.url(), await minutesOf(page).textContent()]).toEqual([address, 'Before and after']);

  const tab = await app.open('#/help/your-data/saving');
  await tab.getByRole('heading', { name: 'Saving' }).and(tab.locator(':focus')).waitFor();
});
