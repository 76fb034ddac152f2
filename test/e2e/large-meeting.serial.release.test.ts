// More people than direct links can join up. Three are in browsers (QUORUM_BROWSERS=15 for all), one of them without
// WebRTC; the others are real sessions in this process.

import { setMaxListeners } from 'node:events';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import type { OpenMeeting } from '../../renderer/session/meeting/open-meeting.ts';
import { readRecord } from '../../shared/doc/record.ts';
import type { Instant } from '../../shared/domain/time.ts';
import { decodeInvite } from '../../shared/invite/find-invite.ts';
import { startDevice } from '../renderer/session/access/team.ts';
import { testPage } from '../renderer/session/test-session.ts';
import { blockTransport } from './support/block-transport.ts';
import { inviteLink, minutesOf } from './support/meeting.ts';
import { button, go, join, openMinutes, startMember, write } from './support/team.ts';

const PEOPLE = 15;
const BROWSERS = Number(process.env.QUORUM_BROWSERS ?? 3);
/** Each device's clock is this much further ahead than the one before. */
const SKEW_MS = 180_000;

function skewClock(by: number): void {
  const { now } = Date;
  Date.now = () => now() + by;
}

async function secondsLeft(page: Page): Promise<number> {
  const [, minutes, seconds] =
    /(\d+):(\d\d)/.exec((await page.getByRole('timer').first().textContent()) ?? '') ?? [];
  return Number(minutes) * 60 + Number(seconds);
}

test(`${PEOPLE} people share typing, presence and the clock`, { timeout: BROWSERS * 60_000 }, async () => {
  testPage();
  setMaxListeners(0, window, document);
  const served = await serveApp(0);
  onTestFinished(served.close);
  const pages: Page[] = [];
  const open = async (hash?: string): Promise<Page> => {
    const app = await startMember(served);
    onTestFinished(app.close);
    await app.context.addInitScript(skewClock, pages.length * SKEW_MS);
    if (pages.length === BROWSERS - 1) await app.context.addInitScript(blockTransport, 'webrtc' as const);
    const page = await app.open(hash);
    pages.push(page);
    return page;
  };
  const host = await open();
  const item = await openMinutes(host);
  const { hash } = new URL(await inviteLink(host));
  const invite = decodeInvite(hash);
  if (!invite.ok) throw new Error(invite.error.code);
  await button(host, 'Nobody else here · Synced').waitFor();

  const headless: OpenMeeting[] = [];
  for (let n = BROWSERS; n < PEOPLE; n += 1) {
    const device = await startDevice(`Member${n}`, () => (Date.now() + n * SKEW_MS) as Instant);
    await device.join(invite.value);
    const session = await device.open(invite.value.meeting);
    await expect.poll(session.sync.clock.uncertaintyMs).not.toBeNull();
    headless.push(session);
  }
  let last = host;
  while (pages.length < BROWSERS) {
    last = await open(hash);
    await join(last, `Guest ${pages.length}`);
    await go(last, item);
  }
  for (const page of pages) await button(page, new RegExp(`^${PEOPLE} online`)).waitFor();

  const lines = ['The host types.', 'The last guest types.'];
  await Promise.all([host, last].map((page, n) => write(page, `\n${lines[n]}`)));
  for (const line of lines) {
    for (const page of pages) await minutesOf(page).getByText(line).waitFor();
    for (const { doc } of headless) await expect.poll(() => JSON.stringify(readRecord(doc))).toContain(line);
  }
  await host.locator('[data-user]', { hasText: 'Guest' }).first().waitFor({ state: 'attached' });

  await button(host, /^Start/)
    .first()
    .click();
  await button(host, 'Start today').click();
  for (const page of pages.slice(1)) {
    await button(page, 'Take over…').waitFor();
    await expect
      .poll(async () => Math.abs((await secondsLeft(page)) - (await secondsLeft(host))))
      .toBeLessThanOrEqual(1);
  }
  for (const { sync } of headless)
    await expect.poll(() => Math.abs(sync.clock.now() - Date.now())).toBeLessThan(1_000);

  await last.goto('about:blank');
  await button(host, `${PEOPLE - 1} online · Synced`).waitFor();
});
