// Two people with a browser each and one meeting: an invite goes from one to the other, both write, one goes offline, one
// reloads, one leaves. What the screens say of it is true at every step.

import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { type ServedApp, serveApp } from '../../build/scripts/serve.ts';
import { disableFeatures } from '../../build/scripts/tools.ts';
import { type App, startApp } from './support/app.ts';
import { importPage } from './support/import-page.ts';
import { minutesOf } from './support/meeting.ts';

const PAGE = join(ROOT, 'test', 'fixtures', 'pages', 'spring-review.md');
/** Between browsers of one computer, which has no other network here. */
const LOOPBACK = ['--allow-loopback-in-peer-connection', disableFeatures('WebRtcHideLocalIpsWithMdns')];

let served: ServedApp;
let apps: App[];

beforeEach(async () => {
  served = await serveApp(0);
  apps = await Promise.all([1, 2].map(() => startApp({ served, flags: LOOPBACK })));
});
afterEach(async () => {
  await Promise.all(apps.map((app) => app.close()));
  await served.close();
});

const chip = (page: Page, words: RegExp): Locator => page.getByRole('button', { name: words });
const peopleOf = (page: Page): Locator => page.getByRole('complementary').getByText('Ines Maur');

async function write(page: Page, words: string): Promise<void> {
  await minutesOf(page).click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type(words);
}

/** The host has it open in Run and shared; gives the invite. */
async function share(page: Page): Promise<string> {
  await importPage(page, PAGE);
  await page.goto(page.url().replace(/plan$/, 'run'));
  await minutesOf(page).waitFor();
  await chip(page, /^Only on this device/).waitFor();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const invite = await page.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await page.keyboard.press('Escape');
  await chip(page, /^Nobody else here/).waitFor();
  return invite;
}

async function chooseOffline(page: Page): Promise<void> {
  await page.locator('[data-connection-chip]').click();
  const panel = page.getByRole('dialog', { name: 'Connection' });
  await panel.getByRole('switch', { name: 'Work offline' }).locator('xpath=ancestor::label').click();
  await page.keyboard.press('Escape');
  await panel.waitFor({ state: 'detached' });
}

/** Gives every title that the page has had since. */
async function noteTitles(page: Page): Promise<() => Promise<readonly string[]>> {
  const noted = await page.evaluateHandle(() => {
    const titles: string[] = [];
    new MutationObserver((records) => {
      for (const { addedNodes } of records)
        for (const node of addedNodes) titles.push(node.textContent ?? '');
    }).observe(document.querySelector('title') as Node, { childList: true });
    return titles;
  });
  return () => noted.jsonValue();
}

async function accept(page: Page, invite: string, item: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Invite' }).fill(invite);
  await page.getByRole('textbox', { name: 'Your name' }).fill('Ines Maur');
  const titles = await noteTitles(page);
  await page.getByRole('button', { name: 'Join' }).click();
  await chip(page, /^2 online/).waitFor();
  // Straight to the view of its day: no other is made on the way.
  const views = (await titles()).flatMap((title) => /, (\w+) - Quorum$/.exec(title)?.slice(1) ?? []);
  expect([...new Set(views)]).toHaveLength(1);
  // The first copy is no merge.
  expect(await page.getByText('merged').count()).toBe(0);
  await page.goto(`${served.url}${item}`);
  await minutesOf(page).waitFor();
}

test('two people write one meeting, and know of each other what is true', async () => {
  const [host, guest] = [await apps[0]?.open(), await apps[1]?.open('#/join')] as [Page, Page];
  const invite = await share(host);
  const { hash } = new URL(host.url());
  await accept(guest, invite, hash);
  await chip(host, /^2 online/).waitFor();

  await write(host, 'From the host. ');
  await minutesOf(guest).getByText('From the host.').waitFor();
  await write(guest, 'From the guest. ');
  await minutesOf(host).getByText('From the guest.').waitFor();
  await chip(host, /^2 online.*Synced/).waitFor();
  await chip(guest, /^2 online.*Synced/).waitFor();
  await expect.poll(() => peopleOf(host).count()).toBe(1);

  // A reload is the same person, once, and at once.
  await guest.reload();
  await minutesOf(guest).getByText('From the host.').waitFor();
  await chip(guest, /^2 online/).waitFor();
  await chip(host, /^2 online/).waitFor();
  await expect.poll(() => peopleOf(host).count()).toBe(1);

  // Both write while they hear nothing of each other.
  await chooseOffline(guest);
  await chip(guest, /^Offline/).waitFor();
  await chip(host, /^Nobody else here/).waitFor();
  await write(host, 'While alone, host. ');
  await write(guest, 'While alone, guest. ');
  await chip(guest, /^Offline.*1 change not synced/).waitFor();
  await chooseOffline(guest);
  await minutesOf(host).getByText('While alone, guest.').waitFor();
  await minutesOf(guest).getByText('While alone, host.').waitFor();
  expect(await minutesOf(guest).textContent()).toBe(await minutesOf(host).textContent());
  await chip(guest, /^2 online.*Synced/).waitFor();

  await guest.close();
  await chip(host, /^Nobody else here/).waitFor();
  expect(apps.flatMap(({ problems }) => problems)).toEqual([]);
});

test('who writes on while another turns, indents or moves the line goes on in it, live and after a cut', async () => {
  const [host, guest] = [await apps[0]?.open(), await apps[1]?.open('#/join')] as [Page, Page];
  const invite = await share(host);
  await accept(guest, invite, new URL(host.url()).hash);
  const acts = ['ControlOrMeta+Shift+D', 'ControlOrMeta+Shift+8', 'Tab', 'Alt+Shift+ArrowUp'];
  const lineOf = (act: string) => `With ${act} the hall is cold`;
  await write(host, `\n${acts.map((act) => `${lineOf(act)}\n`).join('')}`);
  await minutesOf(guest)
    .getByText(lineOf(acts.at(-1) ?? ''))
    .waitFor();
  const addLater = (words: string) => async (act: string) => {
    await placeCaret(guest, lineOf(act));
    await guest.keyboard.type(words);
  };

  await chooseOffline(guest);
  for (const act of acts) await addLater(', 12 degrees')(act);
  for (const act of acts) {
    await placeCaret(host, lineOf(act));
    await host.keyboard.press(act);
  }
  // Another session by then, which answers for the words of the one before.
  await chip(guest, /^Offline.*not synced/).waitFor();
  await guest.reload();
  await minutesOf(guest).waitFor();
  await chooseOffline(guest);
  for (const act of acts)
    await minutesOf(host)
      .getByText(`${lineOf(act)}, 12 degrees`, { exact: true })
      .waitFor();

  for (const act of acts) {
    await placeCaret(guest, `${lineOf(act)}, 12 degrees`);
    await placeCaret(host, lineOf(act));
    const typed = guest.keyboard.type(' and so it was the whole winter long', { delay: 20 });
    await minutesOf(host)
      .getByText(`${lineOf(act)}, 12 degrees and`)
      .waitFor();
    await host.keyboard.press('ControlOrMeta+Shift+A');
    await typed;
    await minutesOf(host)
      .getByText(`${lineOf(act)}, 12 degrees and so it was the whole winter long`, { exact: true })
      .waitFor();
  }
  expect(await minutesOf(guest).textContent()).toBe(await minutesOf(host).textContent());
  expect(apps.flatMap(({ problems }) => problems)).toEqual([]);
});

/** Behind these words of the minutes. */
async function placeCaret(page: Page, words: string): Promise<void> {
  await minutesOf(page).evaluate((text: HTMLElement, words) => {
    const parts = document.createTreeWalker(text, NodeFilter.SHOW_TEXT);
    for (let part = parts.nextNode(); part; part = parts.nextNode()) {
      const at = part.textContent?.indexOf(words) ?? -1;
      if (at < 0) continue;
      text.focus();
      getSelection()?.collapse(part, at + words.length);
      return;
    }
    throw new Error(`No “${words}” in the minutes`);
  }, words);
}

test('notes that a guest typed over are restored after a reload, and a huge paste is refused', async () => {
  const [host, guest] = (await Promise.all(apps.map((app) => app.open('')))) as [Page, Page];
  await guest.goto(await share(host));
  await guest.getByRole('textbox', { name: 'Your name' }).fill('Ines Maur');
  await guest.keyboard.press('Enter');
  await guest.locator('[data-connection-chip]').waitFor();
  await guest.goto(host.url());
  await write(host, '\nOak\nElm\nAsh\nFir\nYew\nLarch');
  await minutesOf(guest).getByText('Larch').click();
  await guest.keyboard.press('ControlOrMeta+a');
  await guest.keyboard.type('x');
  const notice = host.getByText(/^Ines Maur deleted \d+ lines in /);
  await notice.waitFor();
  await guest.close();
  await write(host, ' and since');
  await host.reload();
  await host.getByRole('button', { name: 'Dismiss' }).click();
  await notice.waitFor({ state: 'detached' });
  await host.goto(host.url().replace(/run.*$/, 'history'));
  await host.getByRole('button', { name: 'Restore text' }).click();
  await host.goBack();
  await expect.poll(() => minutesOf(host).textContent()).toMatch(/^x and since.*OakElmAshFirYewLarch/);

  await minutesOf(host).evaluate((field) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'word '.repeat(400_001));
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  await host.getByText('too much text for one item').first().waitFor();
  expect(await minutesOf(host).textContent()).not.toContain('word word');
  await host.goto(host.url().replace(/run.*$/, 'history'));
  await host.getByRole('button', { name: 'Save version' }).click();
  await host.getByRole('dialog').getByRole('textbox').focus();
  await host.keyboard.insertText('x'.repeat(200_001));
  await host.getByText('too long for this field').first().waitFor();
});
