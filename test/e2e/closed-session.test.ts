// A board meets with a guest for its second item, and two closed ones. Mara, a member, joins after the first was closed.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { toggleOffline } from './support/apart.ts';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { shortcut } from './support/keys.ts';
import {
  appendToMinutes,
  exportAs,
  inviteLink,
  minutesOf,
  openView,
  saveExport,
  selectedItem,
  selectedTitle,
} from './support/meeting.ts';
import { pdfText } from './support/publish.ts';
import { openSample } from './support/sample-meeting.ts';
import { button, go, join } from './support/team.ts';
import { copyLink, pressTimer, startWeekly, WEEKS } from './support/weekly-team.ts';

const [NEWS, FEES, BOOKS] = ['News from the branches', 'Should we end late fees?', 'Donated books'];
const FOLDED = 'Closed session';

let apps: App[] = [];
let chair: Page;
let mara: Page;
let guest: Page;
let link: string;

beforeAll(async () => {
  const first = await startApp();
  const served = { url: first.url, close: async () => {} };
  apps = [await startApp({ served }), await startApp({ served, colorScheme: 'dark' }), first];
  for (const app of apps) await app.context.clock.install({ time: '2026-03-10T16:00:00Z' });
  chair = await first.open();
  await chair.getByRole('heading', { level: 1 }).waitFor();
  await openSample(chair);
});
afterAll(async () => {
  for (const app of apps) await app.close();
});

const heading = (page: Page, name: string): Locator => selectedTitle(page, name);
const question = (): Locator => chair.getByRole('alertdialog');
const tick = (name: string): Locator => question().getByRole('checkbox', { name });
const row = (page: Page, item: string): Locator =>
  page.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name: item });
const ownNotes = (page: Page): Locator => page.getByRole('textbox', { name: 'Your own notes' });
const expectMinutes = (page: Page, words: RegExp): Promise<void> =>
  expect.poll(() => minutesOf(page).textContent()).toMatch(words);
/** Long enough for a press not to be half of a double click. */
const pass = (): Promise<unknown> =>
  Promise.all([chair, mara, guest].map((page) => page.clock.runFor(1_000)));

async function choose(item: string, command: string): Promise<void> {
  await button(chair, `Options for ${item}`).click();
  await chair.getByRole('menuitem', { name: command }).click();
}

async function answer(label: string): Promise<void> {
  await question().getByRole('button', { name: label, exact: true }).click();
  await question().waitFor({ state: 'detached' });
}

/** Confirms the question, and presses the keys of `early` in the same task, so that its work cannot have finished. */
async function answerAndType(label: string, early: string, rest: string): Promise<void> {
  const confirm = question().getByRole('button', { name: label, exact: true });
  await confirm.evaluate((element: HTMLElement, keys) => {
    element.click();
    for (const key of keys)
      element.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  }, early);
  await chair.keyboard.type(rest);
  await question().waitFor({ state: 'detached' });
}

/** Holds back the code that opens sessions, until the result is called. */
async function holdSessions(page: Page): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/commands-*.js', (route) => released.then(() => route.fallback()));
  return release;
}

test('who may read a confidential item is asked on sharing, and a chosen person who joins later is let in with one press', async () => {
  await openView(chair, 'Plan');
  await choose(BOOKS, 'Mark as confidential');
  await button(chair, 'Share').click();
  await question().getByText(`Who can read “${BOOKS}”?`).waitFor();
  expect(await chair.getByRole('textbox', { name: 'Invite link' }).count()).toBe(0);
  await answer('Make it a closed session');
  await chair.getByText('can read everything except closed sessions').waitFor();
  await chair.keyboard.press('Escape');
  link = new URL(await inviteLink(chair)).hash;
  await openView(chair, 'Run');
  await button(chair, /^Start: Welcome/).click();

  mara = await (apps[1] as App).open(link);
  await join(mara, 'Mara Okafor');
  await row(mara, FOLDED).click();
  await row(mara, 'Closed session').waitFor();
  await chair.getByText('Mara Okafor has joined, and was selected').waitFor();
  await button(chair, 'Give access').click();
  await row(mara, BOOKS).waitFor();
  await row(mara, 'Welcome').click();
});

test('the row of somebody who joined unlisted makes him a guest for the item, also after he was ticked', async () => {
  guest = await (apps[0] as App).open(link);
  await join(guest, 'Zeno');
  await button(guest, 'Confirm').click();
  await pass();
  await button(chair, /^Next: /).click();
  await button(chair, /^Take attendance/).click();
  const line = chair
    .getByRole('region', { name: 'Attendance' })
    .getByRole('listitem')
    .filter({ hasText: 'Zeno' });
  await line.getByText('Zeno').click();
  expect(await button(chair, /^Guest for this item: /).count()).toBe(1);
  await button(chair, 'Guest for this item: Zeno').click();
  await line.getByText('guest', { exact: true }).waitFor();
  expect(await line.getByRole('checkbox').and(chair.locator(':focus:checked')).count()).toBe(1);
  await button(chair, 'Done').click();
});

test('closing an item takes three presses, ticks the members, names the guest, and loses no key of a member who is typing in it', async () => {
  await row(chair, FEES).click();
  await choose(FEES, 'Mark this item as confidential');
  await question().getByText('Zeno may already have received').waitFor();
  expect([await tick('Mara Okafor').isChecked(), await tick('Zeno').isChecked()]).toEqual([true, false]);
  expect(await axeViolations(chair)).toEqual([]);
  await row(mara, FEES).click();
  await appendToMinutes(mara, '\n');
  const closing = answer('Make it a closed session');
  const typed: string[] = [];
  const isInSession = selectedItem(mara).filter({ has: minutesOf(mara), hasText: 'goes only to' });
  while ((await isInSession.count()) === 0) {
    const sign = String.fromCodePoint(0x100 + typed.length);
    typed.push(sign);
    await mara.keyboard.type(sign);
    // Chromium puts keys first, so a page that gets them without a gap does nothing else.
    await mara.evaluate("scheduler.postTask(() => {}, { priority: 'background' })");
  }
  await closing;
  const missing = (text: string | null) => typed.filter((sign) => !text?.includes(sign));
  await expect.poll(() => minutesOf(chair).textContent().then(missing)).toEqual([]);
  await chair.getByText('What is written here goes only to Mara Okafor and you.').waitFor();
  await expect.poll(() => row(guest, FOLDED).count()).toBe(2);
  await mara.getByText(FEES).first().waitFor();
});

test('Next names a closed item to a reader only while they have it open', async () => {
  await button(chair, new RegExp(`^Next: ${FEES}`)).waitFor();
  await row(chair, NEWS).click();
  await button(chair, new RegExp(`^Next: ${FOLDED}`)).waitFor();
});

test('after Next the note-taker types on in the closed item, and the guest gets only its times', async () => {
  for (const page of [mara, chair]) await row(page, NEWS).click();
  await appendToMinutes(chair, 'Zeno reports.');
  await pass();
  await chair.keyboard.press(shortcut('next'));
  await chair.keyboard.type('Quince asks for more.\na: @Mara tell Rowan\n');
  await expectMinutes(mara, /Quince asks for more\..*tell Rowan/);
  await heading(guest, 'Closed session').waitFor();
  await selectedItem(guest)
    .getByText(/^started /i)
    .waitFor();
  await guest.keyboard.type('Walnut');
  expect(await selectedItem(guest).getByRole('textbox').count()).toBe(1);
  expect(await ownNotes(guest).inputValue()).toBe('Walnut');
  expect([...(await axeViolations(mara)), ...(await axeViolations(guest))]).toEqual([]);
});

test('Undo in the closed item takes back its words, and not Next', async () => {
  await pass();
  await chair.keyboard.type('Slip');
  await chair.keyboard.press('ControlOrMeta+z');
  await expectMinutes(chair, /^(?!.*Slip).*Quince/);
  await row(chair, FEES).getByText('current item').waitFor();
});

test('what a member writes during a drop merges afterwards', async () => {
  await toggleOffline(mara);
  await appendToMinutes(mara, 'Medlar objects.');
  await mara.locator('[data-closed-sync]', { hasText: 'Offline' }).waitFor();
  await toggleOffline(mara);
  await expectMinutes(chair, /Medlar objects\./);
});

test('what a member types while the session is still opening outlasts a click and a minute, and goes on in its minutes', async () => {
  const release = await holdSessions(mara);
  await mara.reload();
  await mara.getByText('Waiting for the closed session.').waitFor();
  await mara.keyboard.type('Hazel agrees.\na: @Mara ring Alder\nDam');
  await heading(mara, 'Closed session').click();
  await mara.clock.fastForward(60_000);
  await mara.keyboard.type('so');
  release();
  await expectMinutes(mara, /Damso/);
  await mara.keyboard.type('n too.');
  await expectMinutes(chair, /Hazel agrees\.(?!.*a: @).*ring Alder.*Damson too\./);
  expect(await ownNotes(mara).count()).toBe(0);
});

test('Publish gives a member two PDFs, and nothing that the guest can export has a closed word', async () => {
  const secret = /late fees\?|Quince|Rowan|Medlar|Hazel|Donated books/;
  const open = pdfText(await exportAs(chair, 'PDF'));
  expect(open).toContain('Zeno reports.');
  expect(open).not.toMatch(secret);
  await chair.getByRole('radio', { name: `Closed: ${FEES}` }).click();
  const [download] = await Promise.all([chair.waitForEvent('download'), button(chair, 'Save PDF').click()]);
  const closed = pdfText(readFileSync(await download.path()));
  expect(closed).toMatch(/Closed session.*late fees\?.*Quince asks for more\..*Medlar objects\./);
  expect(closed).not.toMatch(/Zeno|Donated books/);
  expect(String(await saveExport(guest, 'json'))).not.toMatch(new RegExp(`${secret.source}|Walnut`));
  expect(await guest.getByRole('radio', { name: /^Closed: / }).count()).toBe(0);
});

test('a closed action item is in its assignee’s list, which leads to the item in its meeting', async () => {
  const place = mara.url();
  await go(mara, '#/actions');
  await mara
    .getByRole('row', { name: /tell Rowan/ })
    .getByRole('link')
    .first()
    .click();
  await expectMinutes(mara, /Quince/);
  expect(mara.url()).toContain(place);
});

test('a reader who is removed gets nothing more, and opening the item again names who will read it', async () => {
  await openView(chair, 'Run');
  await button(chair, 'Change who can read…').click();
  await question().getByText('Mara Okafor').click();
  await answer('Save');
  await mara.getByText('You can’t read or write in this item.').waitFor();
  await appendToMinutes(chair, ' Sloe');
  await choose(FEES, 'Open to everyone…');
  await question()
    .getByText(/becomes readable for .*Zeno/)
    .waitFor();
  await answer('Open to everyone');
  await openView(guest, 'Run');
  await expectMinutes(guest, /Quince.*Sloe/);
});

test('what a reader writes offline while the item is opened again is shown to the readers, and one press adds it', async () => {
  for (const page of [mara, chair, guest]) await row(page, FOLDED).click();
  await heading(mara, BOOKS).waitFor();
  await toggleOffline(mara);
  await choose(BOOKS, 'Open to everyone…');
  await answer('Open to everyone');
  await appendToMinutes(mara, 'Tamarind stays.');
  await toggleOffline(mara);
  const late = chair.getByRole('region', { name: 'Still in the closed session' });
  await late.getByText('Tamarind stays.').waitFor();
  await heading(guest, BOOKS).waitFor();
  expect(await guest.getByText('Tamarind').count()).toBe(0);
  await late.getByRole('button', { name: 'Add to the item for everyone' }).click();
  await expectMinutes(guest, /Tamarind stays\./);
  await late.waitFor({ state: 'detached' });
  await row(chair, FEES).click();
});

test('after the guest is removed, the link from before opens the meeting without a warning', async () => {
  await button(chair, 'Share').click();
  await button(chair, 'Remove Zeno').click();
  await button(chair, 'Remove').click();
  await chair.getByText('Zeno was removed.').first().waitFor();
  await chair.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await guest.getByText('You no longer have access to this meeting.').first().waitFor();
  await go(chair, link);
  await chair.getByText('This older link only opens it.').waitFor();
  await chair.getByRole('textbox', { name: 'Your name' }).fill('Ana');
  await button(chair, 'Open meeting').click();
  await heading(chair, FEES).waitFor();
  expect(new URL(await inviteLink(chair)).hash).not.toBe(link);
});

test('what a reader types at a standing item before next week’s meeting has started goes into its minutes', async () => {
  const app = await startApp({ served: { url: (apps[2] as App).url, close: async () => {} } });
  onTestFinished(() => app.close());
  await app.context.clock.install({ time: WEEKS[0] });
  chair = await app.open();
  await startWeekly(chair, '');
  await choose('Discussion', 'Mark as confidential');
  await button(chair, 'Share').click();
  await answer('Make it a closed session');
  await copyLink(chair);
  await openView(chair, 'Run');
  await pressTimer(chair, /^End meeting/);
  await go(chair, '#/');
  await chair.locator('a[href^="#/series/"]').first().click();
  // Until the lists know of its end, today's meeting is the next one.
  const next = chair.getByRole('region', { name: 'Next meeting' }).filter({ hasText: '27 Oct' });
  await next.getByRole('link').first().click();
  await openView(chair, 'Run');
  await row(chair, FOLDED).click();
  await chair.getByRole('main').getByRole('button', { name: 'Edit', exact: true }).waitFor();
  await chair.keyboard.type('Sorrel asks.\nYarrow');
  await expectMinutes(chair, /Yarrow/);
  await chair.keyboard.type(' agrees.');
  await expectMinutes(chair, /Sorrel asks\.Yarrow agrees\./);
  await chair.keyboard.type('\na: ring Alder by next meeting\n');
  await expectMinutes(chair, /ring Alder(?! by).*3 Nov/);
  expect(await ownNotes(chair).count()).toBe(0);
});

test('what is typed while an answer about readers is saved goes into the minutes, and a closed session’s only into its own', async () => {
  const app = await startApp({ served: { url: (apps[2] as App).url, close: async () => {} } });
  onTestFinished(() => app.close());
  await app.context.clock.install({ time: '2026-03-10T16:00:00Z' });
  chair = await app.open();
  await chair.getByRole('heading', { level: 1 }).waitFor();
  await openSample(chair);
  await inviteLink(chair);
  await openView(chair, 'Run');
  await row(chair, BOOKS).click();
  await choose(BOOKS, 'Mark this item as confidential');
  await question()
    .getByText(/^Everyone invited/)
    .click();
  await answerAndType('Mark as confidential', 'a: @Mara prepare', ' the offer\n');
  await expectMinutes(chair, /^(?!.*a: @).*prepare the offer/);
  await row(chair, FEES).click();
  await choose(FEES, 'Mark this item as confidential');
  await answerAndType('Make it a closed session', 'Quince asks', ' for more.');
  await expectMinutes(chair, /Quince asks for more\./);
  await chair.getByText('What is written here goes only to you.').waitFor();
  expect(await chair.getByText(/may have received them|has not moved yet/).count()).toBe(0);
  await choose(FEES, 'Open to everyone…');
  await answerAndType('Open to everyone', 'Sloe', ' agrees.');
  await expectMinutes(chair, /Quince asks for more\..*Sloe agrees\./);
});
