// "Next item starts here" in the app's window. test/convergence/forgotten-next has the rules.

import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { toggleOffline } from './support/apart.ts';
import { startApp } from './support/app.ts';
import { runAxe } from './support/axe.ts';
import {
  inviteLink,
  leaveOpen,
  minutesOf,
  openView,
  selectedItem,
  selectedTitle,
} from './support/meeting.ts';
import { button, join } from './support/team.ts';

const TITLE = 'Next item starts here';

async function runCommand(page: Page, name: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+K');
  await page.keyboard.type(name);
  await page.getByRole('dialog').getByText(name, { exact: true }).waitFor();
  await page.keyboard.press('Enter');
}

test('a forgotten Next is repaired from the line menu, undone by one key, and repaired by keyboard after a warning', async () => {
  const app = await startApp({ timezoneId: 'America/Phoenix' });
  onTestFinished(() => app.close());
  // 09:00 in Phoenix.
  await app.context.clock.install({ time: '2026-03-10T16:00:00Z' });
  const page = await app.open();
  const dialog = page.getByRole('dialog', { name: TITLE });
  const time = dialog.getByRole('textbox', { name: 'Started at' });
  const shows = (name: RegExp) => selectedTitle(page, name).waitFor();
  await page.getByRole('button', { name: /sample meeting/ }).click();
  await openView(page, 'Run');
  await minutesOf(page).click();
  await page.keyboard.press('ControlOrMeta+Enter');
  await page.keyboard.type('Everybody was greeted\n');
  await page.clock.setSystemTime('2026-03-10T16:07:00Z');
  await page.clock.runFor(2000);
  await page.keyboard.type('North has a new roof\nd: Keep the van\n');
  await page.clock.fastForward(5 * 60_000);

  await minutesOf(page).getByText('North has').click();
  await page.getByRole('button', { name: 'Line options' }).click();
  await page.getByRole('menuitem', { name: TITLE }).click();
  expect(await time.inputValue()).toBe('09:07');
  await page.keyboard.type('11:00\n');
  await dialog.getByText(/^Enter a time within 09:0/).waitFor();
  expect(await runAxe(page)).toEqual([]);
  await time.fill('9:05');
  await page.keyboard.press('Enter');
  await shows(/News from the branches/);
  await selectedItem(page).getByText('Started 09:05').waitFor();
  await minutesOf(page).and(page.locator(':focus')).waitFor();
  expect(await minutesOf(page).textContent()).toMatch(/^North has a new roof.*Keep the van/s);

  await page.keyboard.press('ControlOrMeta+Z');
  await shows(/Welcome/);
  await expect.poll(() => minutesOf(page).textContent()).toMatch(/greetedNorth has.*Keep the van/s);
  expect(await selectedItem(page).textContent()).not.toContain('ended');

  await runCommand(page, 'Mark this item as confidential');
  await minutesOf(page).getByText('Keep the van').click();
  await runCommand(page, TITLE);
  await dialog.getByText(/no longer be confidential/).waitFor();
  await page.keyboard.press('Enter');
  await shows(/News from the branches/);
  await minutesOf(page).getByText('Keep the van').waitFor();
  expect(await minutesOf(page).textContent()).not.toContain('North has');

  // The palette still finds the ordinary Next first.
  await runCommand(page, 'Next item');
  await shows(/late fees/);

  // Only the times at which an item was held are shown.
  await page.clock.fastForward(5 * 60_000);
  await page
    .getByRole('navigation', { name: 'Agenda' })
    .getByRole('link', { name: /Confidential item/ })
    .click();
  await button(page, 'Resume this item').click();
  await expect
    .poll(() => selectedItem(page).textContent())
    .toMatch(/Started 09:0\d, ended 09:0\d · Started 09:[12]\d/);
  await runCommand(page, 'Planned vs. actual');
  const row = page.getByRole('row', { name: /not started/ }).first();
  expect(await row.getByRole('cell').first().textContent()).toBe('');
});

/** The host has started the meeting and written two lines. */
async function startTogether(): Promise<{ readonly host: Page; readonly guest: Page }> {
  const app = await startApp();
  onTestFinished(() => app.close());
  const other = await startApp({ served: { url: app.url, close: async () => {} } });
  onTestFinished(() => other.close());
  for (const { context } of [app, other]) await context.clock.install({ time: '2026-03-10T16:00:00Z' });
  const host = await app.open();
  await button(host, /sample meeting/).click();
  await openView(host, 'Run');
  await button(host, /^Start: Welcome/).click();
  await minutesOf(host).click();
  await host.keyboard.type('Everybody was greeted\nNorth has a new roof');
  const guest = await other.open(new URL(await inviteLink(host)).hash);
  await join(guest, 'Zeno');
  await openView(guest, 'Run');
  return { host, guest };
}

async function moveLastLine(host: Page): Promise<void> {
  await minutesOf(host).getByText('North has').click();
  await runCommand(host, TITLE);
  await button(host, 'Move lines').click();
  await selectedTitle(host, /^News/).waitFor();
}

test('a colleague’s caret follows its line into the new item', async () => {
  const { host, guest } = await startTogether();
  await minutesOf(guest).getByText('North has a new roof').click();
  await guest.keyboard.press('End');
  await guest.keyboard.type('\nSouth');
  await guest.keyboard.press('ArrowUp');
  await guest.keyboard.press('End');
  await guest.keyboard.type(' for');
  await minutesOf(host).getByText('roof for').waitFor();
  await moveLastLine(host);
  await selectedTitle(guest, /^News/).waitFor();
  await guest.keyboard.type(' 900 euros.');
  await expect
    .poll(() => minutesOf(host).textContent())
    .toMatch(/^North has a new roof for 900 euros\.South/);
});

test('a line that was written offline below lines that became confidential is moved from the margin', async () => {
  const { host, guest } = await startTogether();
  await minutesOf(guest).getByText('North has a new roof').waitFor();
  await toggleOffline(guest);
  await minutesOf(guest).getByText('North has').click();
  await guest.keyboard.press('End');
  await guest.keyboard.type('\nIt leaks');
  await moveLastLine(host);
  await runCommand(host, 'Mark this item as confidential');
  await leaveOpen(host);
  await toggleOffline(guest);
  await host
    .getByRole('navigation', { name: 'Agenda' })
    .getByRole('link', { name: /Welcome/ })
    .click();
  await button(host, 'Move there').click();
  await expect.poll(() => minutesOf(host).textContent()).toMatch(/^North has a new roof.*It leaks$/s);
});

test('Timer history says that it restores only the time of a colleague’s repair', async () => {
  const { host, guest } = await startTogether();
  await moveLastLine(host);
  await button(guest, /^Take over/).click();
  await guest
    .getByRole('alertdialog')
    .or(guest.getByRole('dialog'))
    .getByRole('button', { name: /^Take over/ })
    .click();
  await runCommand(guest, 'Timer history…');
  await button(guest, /^Undo: .*News/).click();
  await guest
    .getByText(/Undone: .*News/)
    .first()
    .waitFor();
  expect(await guest.locator('body').textContent()).toContain('Only the time was restored.');
});

test('an attendee moves only the lines, and the host stays on the live item', async () => {
  const { host, guest } = await startTogether();
  await minutesOf(guest).getByText('North has a new roof').click();
  await button(guest, 'Line options').click();
  await guest.getByRole('menuitem', { name: TITLE }).click();
  await guest.getByText(/^The times stay as they are/).waitFor();
  await button(guest, 'Move lines').click();
  await expect.poll(() => minutesOf(host).textContent()).toBe('Everybody was greeted');
  await button(host, /^Next: News from the branches/).waitFor();
});

test('an attendee is asked before unmarking an item or unticking somebody, and both can be taken back', async () => {
  const { host, guest } = await startTogether();
  const question = guest.getByRole('alertdialog');
  const mark = selectedItem(guest).getByText('Confidential', { exact: true });
  await runCommand(host, 'Mark this item as confidential');
  await leaveOpen(host);
  await mark.waitFor();
  await runCommand(guest, 'Mark this item as not confidential');
  await question.getByRole('button', { name: 'Mark as not confidential' }).click();
  await mark.waitFor({ state: 'detached' });
  await host
    .getByText(/is no longer confidential/)
    .locator('..')
    .getByRole('button', { name: 'Undo' })
    .last()
    .click();
  await mark.waitFor();

  await button(host, /^Take attendance/)
    .first()
    .click();
  await button(guest, /^Take attendance/)
    .first()
    .click();
  await host.getByRole('textbox', { name: /^Find or add/ }).fill('Quilla');
  await host.keyboard.press('Enter');
  const ticked = guest.getByRole('checkbox', { name: 'Quilla', checked: true });
  await ticked.press('Space');
  await question.getByRole('button', { name: 'Change attendance' }).click();
  await host.getByRole('checkbox', { name: 'Quilla', checked: false }).waitFor();
  await button(host, 'Options for Quilla').click();
  await host.getByRole('menuitem', { name: /^Did not leave at/ }).click();
  await ticked.waitFor();
});
