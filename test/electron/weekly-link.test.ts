// Three weeks of a series that a desktop app hosts. After the first, the host and a guest in a browser enter only by its link.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { startApp } from '../e2e/support/app.ts';
import { appendToMinutes, minutesOf, openView } from '../e2e/support/meeting.ts';
import { forgetFailedRequests } from '../e2e/support/offline.ts';
import { pdfText } from '../e2e/support/publish.ts';
import { button, join, toggleOffline } from '../e2e/support/team.ts';
import { meetingOf, pressTimer, startWeekly, untilSynced, WEEKS } from '../e2e/support/weekly-team.ts';
import { startDesktop } from './support/desktop.ts';
import { ONLY_LOOPBACK, putOnNetwork } from './support/on-network.ts';

const areTogether = (page: Page) => page.locator('[data-connection-chip]').getByText('2 online').waitFor();

/** Runs in the page, which downloads these files to its HTTP cache a few seconds after it has opened a meeting. */
async function hasPdfTools(): Promise<boolean> {
  const entry = document.querySelector('script[type=module]')?.getAttribute('src') ?? '';
  const { code, pdfFonts, pdfEngine } = await (await fetch(entry.replace(/js$/, 'json'))).json();
  for (const path of [pdfEngine, ...pdfFonts, ...code]) {
    const cached = await fetch(path, { cache: 'only-if-cached', mode: 'same-origin' }).catch(() => null);
    if (!cached) return false;
    await cached.body?.cancel();
  }
  return true;
}

test.runIf(SHELL_RUNS_ON === 'electron')(
  'everybody finds the others by the first link, and the guest saves the PDF after the host has quit',
  { timeout: 300_000 },
  async () => {
    const { app, page: host } = await startDesktop({ args: ONLY_LOOPBACK, prepare: putOnNetwork });
    await host.clock.install({ time: WEEKS[0] });
    await host.reload();
    await startWeekly(host, 'a: renew the lease\n');
    await button(host, 'Share').click();
    await button(host, 'Share on this network').click();
    await host.getByRole('textbox', { name: 'Your name' }).fill('Ana');
    await button(host, 'Copy team link').click();
    const link = new URL(await host.getByRole('textbox', { name: 'Invite link' }).inputValue());
    await host.keyboard.press('Escape');
    const browser = await startApp({
      served: { url: `${link.origin}/`, close: async () => {} },
      flags: ONLY_LOOPBACK,
      listsOfflineFiles: true,
    });
    onTestFinished(async () => {
      await browser.context.close();
      forgetFailedRequests(browser);
      return browser.close();
    });
    await browser.context.clock.install({ time: await host.evaluate(() => Date.now()) });
    const guest = await browser.open(link.hash);
    await join(guest, 'Ben');
    await openView(host, 'Run');
    await areTogether(host);
    await pressTimer(host, /^End meeting/);
    await untilSynced(host);
    const held = [meetingOf(host)];

    for (const [week, time] of WEEKS.entries()) {
      if (week === 0) continue;
      await guest.goto('about:blank');
      await host.evaluate(() => location.assign('#/'));
      for (const page of [host, guest]) await page.clock.setSystemTime(time);
      await guest.goto(link.href);
      await minutesOf(guest).waitFor();
      await app.startAgain([`quorum:${link.hash}`]);
      await areTogether(host);
      expect(meetingOf(guest)).toBe(meetingOf(host));
      expect(held).not.toContain(meetingOf(host));
      held.push(meetingOf(host));

      await pressTimer(host, /^Start/);
      await button(host, /^Next/).waitFor();
      await toggleOffline(guest);
      await appendToMinutes(guest, `Ben wrote apart in week ${week + 1}`);
      await appendToMinutes(host, `Ana wrote in week ${week + 1}`);
      await toggleOffline(guest);
      await minutesOf(host).getByText('Ben wrote apart').waitFor();
      await minutesOf(guest).getByText('Ana wrote').waitFor();
      await pressTimer(host, /^Next/);
      await pressTimer(host, /^End meeting/);
      await untilSynced(host);
    }

    await expect.poll(() => guest.evaluate(hasPdfTools), { interval: 1_000 }).toBe(true);
    await app.quit();
    await guest.getByText('The host’s computer can’t be reached. Keep this tab open').waitFor();
    const [download] = await Promise.all([
      guest.waitForEvent('download'),
      guest.locator('[data-notices]').getByRole('button', { name: 'Save PDF' }).click(),
    ]);
    const pdf = pdfText(readFileSync(await download.path()));
    for (const words of [
      '3 November 2026',
      'renew the lease',
      'Ben wrote apart in week 3',
      'Ana wrote in week 3',
    ])
      expect(pdf).toContain(words);
    expect(pdf).not.toContain('week 2');
  },
);
