// The desktop app with a real calendar server on loopback, which wants a password.
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { optionalTool } from '../../build/scripts/tools.ts';
import { freePort } from '../e2e/support/free-port.ts';
import { button, chooseInMenu, startDesktop, switchKeychain, temporaryFolder } from './support/desktop.ts';
import { feedOf, inDays, vevent } from './support/feed-server.ts';

const radicale = optionalTool(['radicale'], ['radicale']);

test.skipIf(!radicale)('Radicale’s repeating event becomes a series', async () => {
  const [folder, host] = [temporaryFolder(), `127.0.0.1:${await freePort()}`];
  writeFileSync(join(folder, 'users'), 'ana:p@ss\n');
  const server = spawn(radicale ?? '', [
    ...[
      '--config=',
      `--server-hosts=${host}`,
      `--storage-filesystem-folder=${folder}`,
      '--auth-type=htpasswd',
    ],
    ...[`--auth-htpasswd-filename=${join(folder, 'users')}`, '--auth-htpasswd-encryption=plain'],
  ]);
  onTestFinished(() => void server.kill());
  const ruled = [
    `DTSTART;TZID=Europe/Berlin:${inDays(2)}T120000`,
    'DURATION:PT15M',
    'RRULE:FREQ=DAILY;COUNT=2',
  ];
  const body = feedOf(vevent('a', ...ruled, 'SUMMARY:Stand-up'));
  const headers = { authorization: `Basic ${btoa('ana:p@ss')}`, 'content-type': 'text/calendar' };
  await expect
    .poll(async () => (await fetch(`http://${host}/ana/work/`, { method: 'PUT', headers, body })).status)
    .toBe(201);

  const { app, page } = await startDesktop();
  await switchKeychain(app, 42);
  await button(page, 'library.openSample').waitFor();
  await chooseInMenu(app, 'settings');
  const connect = async (password: string): Promise<void> => {
    await page.getByLabel('Calendar address').fill(`http://ana:${password}@${host}/ana/work/`);
    await page.keyboard.press('Enter');
  };
  await connect('wrong');
  await page.getByRole('main').getByText('refused access').waitFor();
  await connect('p%40ss');
  await button(page, 'calendar.remove').waitFor();
  for (const index of [0, 1]) {
    await chooseInMenu(app, 'home');
    await page.getByRole('region', { name: 'Calendar' }).getByRole('listitem').nth(index).click();
    await page.getByRole('navigation', { name: 'Meeting views' }).waitFor();
  }
  await chooseInMenu(app, 'home');
  await expect
    .poll(() => page.getByRole('region', { name: 'Upcoming' }).getByRole('listitem').count())
    .toBe(2);
  expect(await page.locator('a[href^="#/series/"]').count()).toBe(1);
});
