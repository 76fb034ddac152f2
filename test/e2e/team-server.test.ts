// A server with a token: its team enters that once, and its guests never.
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { startRelay } from '../../electron/relay/server.ts';
import { serverLink } from '../../shared/invite/server-link.ts';
import { startApp } from './support/app.ts';
import { runAxe } from './support/axe.ts';

const TOKEN = 'ab+cd/ef12=';
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

test('the token is entered once on Home, and reaches guests and the desktop app by link', async () => {
  const options = { host: '127.0.0.1', port: 0, app: join(ROOT, 'dist', 'renderer'), token: TOKEN };
  const relay = await startRelay(options);
  onTestFinished(() => relay.close());
  const server = `team.test:${relay.port}`;
  const flags = ['--host-resolver-rules=MAP team.test 127.0.0.1', '--no-proxy-server'];
  const served = { url: `http://${server}/`, close: relay.close };
  const [ana, ben] = await Promise.all([startApp({ served, flags }), startApp({ served, flags })]);
  for (const app of [ana, ben]) onTestFinished(app.close);

  const page = await ana.open();
  const token = page.getByLabel('Access token');
  await token.fill('wrong-token');
  await token.press('Enter');
  await page.getByText('didn’t accept that token').waitFor();
  expect(await runAxe(page, { iframes: false })).toEqual([]);
  await token.fill(TOKEN);
  await token.press('Enter');
  expect(await page.getByRole('link', { name: 'Use this server there too' }).getAttribute('href')).toBe(
    serverLink(`ws://${server}/signal?token=${encodeURIComponent(TOKEN)}`),
  );
  expect(page.url()).toBe(`${served.url}#/`);

  await button(page, 'Take a look at a three-day sample meeting').click();
  await button(page, 'Share').click();
  const link = page.getByRole('textbox', { name: 'Invite link' });
  await expect.poll(() => link.inputValue()).toContain('#/join/');
  const guest = await ben.open(new URL(await link.inputValue()).hash);
  await guest.getByRole('textbox', { name: 'Your name' }).fill('Ben');
  await guest.keyboard.press('Enter');
  await button(guest, 'Share').waitFor();

  // Also on a later visit. Home has its answer when the socket that asks has closed.
  await guest.goto('about:blank');
  const asked = new Promise((resolve) =>
    guest.on('websocket', (socket) => socket.url().includes('/signal') && socket.on('close', resolve)),
  );
  await guest.goto(served.url);
  await asked;
  await button(guest, 'Import').waitFor();
  expect(await guest.getByLabel('Access token').count()).toBe(0);

  // The token changes: the app says so, and its advice works.
  await guest.goto('about:blank');
  options.token = 'another-token';
  await page.reload();
  await page.getByRole('button', { name: /token changed/ }).waitFor();
  await button(page, 'Share').click();
  await page.getByRole('dialog').getByText('no longer accepts').waitFor();
  await page.getByText('Network details').click();
  await page.getByLabel('Move to another sync server').fill(served.url);
  await button(page, 'Move').click();
  await token.fill('another-token');
  await button(page, 'Move').click();
  await page.getByText(/already there/).waitFor();
  await page.getByRole('dialog').getByText('no longer accepts').waitFor({ state: 'detached' });
  await guest.goto(await link.inputValue());
  await guest.getByRole('button', { name: /^2 online/ }).waitFor();

  // It changes again, and is entered on Home, which also offers the owner a recovery code.
  options.token = 'a-third-token';
  await page.goto('about:blank');
  await page.goto(served.url);
  await page.getByText('You own a shared meeting').waitFor();
  await token.fill('a-third-token');
  await token.press('Enter');
  await page.getByRole('link', { name: 'Use this server there too' }).waitFor();
  const meeting = guest.url();
  await page.goto(meeting);
  await page.getByRole('button', { name: /^2 online/ }).waitFor();

  // A guest has no server in Settings, and can still enter the token there.
  await guest.goto('about:blank');
  await guest.goto(`${served.url}#/settings`);
  await guest.getByLabel('Access token').fill('a-third-token');
  await button(guest, 'Check').click();
  await guest.getByText(/responded in/).waitFor();
});
