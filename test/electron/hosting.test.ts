// The real page in the shell, at a meeting that it hosts on its network.

import { once } from 'node:events';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NO_SETTINGS } from '../../electron/services/settings-file.ts';
import { ENGLISH } from '../../shared/i18n/message.ts';
import { SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { answerQuestions, answerSaveDialog, questionsAsked } from '../doubles/shell-answers.ts';
import { startApp } from '../e2e/support/app.ts';
import { freePort } from '../e2e/support/free-port.ts';
import { appendToMinutes, minutesOf, openView } from '../e2e/support/meeting.ts';
import { join as joinAs } from '../e2e/support/team.ts';
import { button, chooseInMenu, startDesktop, temporaryFolder } from './support/desktop.ts';
import { ONLY_LOOPBACK, putOnNetwork } from './support/on-network.ts';

const chip = (page: Page): Locator => page.locator('[data-connection-chip]');

test.runIf(SHELL_RUNS_ON === 'electron')(
  'a host who only saves the PDF stays synced, and is asked before quitting on a guest',
  async () => {
    // Meant for another relay. Here it would shut the guest out.
    vi.stubEnv('QUORUM_RELAY_TOKEN', 'stray-token');
    onTestFinished(() => void vi.unstubAllEnvs());
    const { app, page } = await startDesktop({ args: ONLY_LOOPBACK, prepare: putOnNetwork });
    await button(page, 'library.startNow').click();
    await appendToMinutes(page, 'a: Book the room');
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    await button(page, 'share.hosting.shareLan').click();
    const link = new URL(await page.getByRole('textbox', { name: 'Invite link' }).inputValue());
    await page.keyboard.press('Escape');
    const browser = await startApp({
      served: { url: `${link.origin}/`, close: async () => {} },
      flags: ONLY_LOOPBACK,
    });
    onTestFinished(async () => {
      await browser.context.close();
      // Refused connections, once the host has quit.
      browser.problems.splice(
        0,
        Infinity,
        ...browser.problems.filter((text) => !text.includes('net::ERR_CONNECTION')),
      );
      return browser.close();
    });
    const guest = await browser.open(link.hash);
    await joinAs(guest, 'Ben');
    await minutesOf(guest).getByText('Book the room').waitFor();
    await chip(page).getByText('Synced').waitFor();

    const meeting = guest.url();
    await guest.goto('about:blank');
    await chip(page).getByText('Nobody else').waitFor();
    const pdf = join(temporaryFolder(), 'minutes.pdf');
    await answerSaveDialog(app, pdf);
    await chooseInMenu(app, 'save-pdf');
    await expect.poll(() => existsSync(pdf)).toBe(true);
    for (const view of ['Plan', 'Actions', 'Publish', 'Run']) await openView(page, view);
    await minutesOf(page).waitFor();
    expect(await chip(page).textContent()).not.toContain('not synced');

    await guest.goto(meeting);
    await chip(page).getByText('2 online').waitFor();
    await answerQuestions(app, 0);
    await app.evaluate(({ app: running }) => running.quit(), null);
    await expect.poll(() => questionsAsked(app)).toEqual([ENGLISH.format('desktop.ask.guests.title')]);
    await answerQuestions(app, 1);
    await app.quit();
    await chip(guest).getByText(ENGLISH.format('share.status.unreachable.host')).waitFor();
  },
);

test('sharing names a damaged database, and moves to a free port when its own is taken', async () => {
  const other = createServer().listen(0);
  onTestFinished(() => void other.close());
  await once(other, 'listening');
  const lanPort = (other.address() as AddressInfo).port;
  const userData = temporaryFolder();
  writeFileSync(join(userData, 'settings.json'), JSON.stringify({ ...NO_SETTINGS, lanPort }));
  writeFileSync(join(userData, 'relay.sqlite'), 'damaged '.repeat(512));
  const { page } = await startDesktop({ args: ONLY_LOOPBACK, prepare: putOnNetwork, userData });
  const start = () => page.evaluate(() => window.desktop?.startLan());
  await button(page, 'library.startNow').waitFor();
  expect.soft(await start()).toMatchObject({
    error: { message: expect.stringContaining('relay.sqlite: file is not a database') },
  });

  rmSync(join(userData, 'relay.sqlite'));
  const started = await start();
  expect(started).toMatchObject({ value: { running: true } });
  expect(JSON.stringify(started)).not.toContain(`:${lanPort}/`);
});

test.runIf(SHELL_RUNS_ON === 'electron')(
  'a host whose port was taken overnight is told so, and keeps the link once it is free',
  async () => {
    const [userData, lanPort] = [temporaryFolder(), await freePort()];
    writeFileSync(join(userData, 'settings.json'), JSON.stringify({ ...NO_SETTINGS, lanPort }));
    const start = () => startDesktop({ args: ONLY_LOOPBACK, prepare: putOnNetwork, userData });
    const first = await start();
    await button(first.page, 'library.startNow').click();
    await first.page.getByRole('button', { name: 'Share', exact: true }).click();
    await button(first.page, 'share.hosting.shareLan').click();
    await first.page.getByRole('textbox', { name: 'Invite link' }).waitFor();
    const { hash } = new URL(first.page.url());
    await first.app.quit();
    // The relay's process may outlive the app by a moment.
    const other = createServer((socket) => socket.destroy());
    onTestFinished(() => void other.close());
    await vi.waitFor(() => once(other.listen(lanPort), 'listening'), 60_000);

    const { page } = await start();
    await button(page, 'library.startNow').waitFor();
    await page.evaluate((to) => location.assign(to), hash);
    const notice = page.locator('[data-notices]').getByText(`Another program uses port ${lanPort}`);
    await notice.waitFor();
    other.close();
    await notice.waitFor({ state: 'detached' });
    const state = await page.evaluate(() => window.desktop?.lanState());
    expect(JSON.stringify(state)).toContain(`http://host.lan:${lanPort}/`);
  },
);
