// The desktop app behind Squid. Only on real Electron: the stand-in has no network stack that could ask for a password.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { startApp } from '../e2e/support/app.ts';
import { appendToMinutes, inviteLink, minutesOf } from '../e2e/support/meeting.ts';
import { startNow } from '../e2e/support/offline.ts';
import { button, chooseInMenu, startDesktop, switchKeychain, temporaryFolder } from './support/desktop.ts';
import { RELAY_HOST, SQUID, startSquid } from './support/squid.ts';

const PASSWORD = 'pä55: wörd';

const dialogOf = (page: Page) => page.getByRole('dialog', { name: 'Sign in to the proxy' });

test.skipIf(SQUID === null || SHELL_RUNS_ON !== 'electron')(
  'it syncs through a proxy after a cancelled and a wrong password, and remembers the right one encrypted',
  { timeout: 180_000 },
  async () => {
    const server = await serveApp(0);
    onTestFinished(server.close);
    const squid = await startSquid(Number(new URL(server.url).port), 'ana', PASSWORD);
    onTestFinished(squid.close);
    // Without WebRTC, everything passes through the relay.
    const browser = await startApp({
      served: { ...server, url: server.url.replace('127.0.0.1', RELAY_HOST) },
      flags: [
        `--host-resolver-rules=MAP ${RELAY_HOST} 127.0.0.1`,
        '--no-proxy-server',
        '--force-webrtc-ip-handling-policy=disable_non_proxied_udp',
      ],
    });
    onTestFinished(browser.close);
    const host = await browser.open();
    await startNow(host);
    await appendToMinutes(host, 'From the host.');
    const route = new URL(await inviteLink(host)).hash;

    const options = { userData: temporaryFolder(), args: [`--proxy-server=127.0.0.1:${squid.port}`] };
    let { app, page } = await startDesktop(options);
    await switchKeychain(app, 7);
    await page.evaluate((hash) => location.assign(hash), route);
    await page.getByRole('textbox', { name: 'Your name' }).fill('Ana');
    await page.getByRole('button', { name: 'Join', exact: true }).click();
    await dialogOf(page).getByText(`127.0.0.1:${squid.port}`).waitFor();
    const meeting = new URL(page.url()).hash;

    await dialogOf(page).getByRole('button', { name: 'Cancel' }).click();
    await page.locator('[data-toasts]').getByText('until you sign in under Settings').waitFor();
    await chooseInMenu(app, 'settings');
    await button(page, 'desktop.proxy.signIn').click();
    await page.getByRole('textbox', { name: 'Username' }).fill('ana');
    await page.getByRole('textbox', { name: 'Password' }).fill('wrong');
    await page.keyboard.press('Enter');
    await page.evaluate((hash) => location.assign(hash), meeting);
    await dialogOf(page).getByText('did not accept').waitFor();
    await page.keyboard.type(PASSWORD);
    await page.keyboard.press('Enter');

    await minutesOf(page).getByText('From the host.').waitFor();
    await appendToMinutes(page, ' Through the proxy.');
    await minutesOf(host).getByText('Through the proxy.').waitFor();
    const minutes = new URL(page.url()).hash;
    await app.quit();

    const secrets = [PASSWORD, btoa(String.fromCharCode(...Buffer.from(`ana:${PASSWORD}`)))];
    const forms = secrets.flatMap((secret) =>
      (['utf8', 'latin1', 'utf16le'] as const).map((encoding) => Buffer.from(secret, encoding)),
    );
    const files = globSync('**', { cwd: options.userData, withFileTypes: true }).filter((entry) =>
      entry.isFile(),
    );
    expect(files.map(({ name }) => name)).toContain('settings.json');
    const leaks = files.filter(({ parentPath, name }) =>
      forms.some((form) => readFileSync(join(parentPath, name)).includes(form)),
    );
    expect(leaks).toEqual([]);

    await appendToMinutes(host, ' After the restart.');
    ({ app, page } = await startDesktop(options));
    await switchKeychain(app, 7);
    await page.evaluate((hash) => location.assign(hash), minutes);
    await minutesOf(page).getByText('After the restart.').waitFor();
    expect(await dialogOf(page).count()).toBe(0);
    await app.quit();
  },
);
