// A tour of what guards a shared meeting against accidents, and of what repairs them.
import type { Page } from 'playwright-core';
import { test } from 'vitest';
import type { MessageKey, MessageValues } from '../../../shared/i18n/message.ts';
import { checkEveryWay, pressExactly } from '../support/comments-tour.ts';
import { shortcut } from '../support/keys.ts';
import { minutesOf } from '../support/minutes-tour.ts';
import { byRole, own, startTour, t, tourSample, tourView } from '../support/tour.ts';

const HOST = own('Ana Lima');
const GUEST = own('Ben Osei');

async function check(page: Page, screen: string, key: MessageKey, values?: MessageValues): Promise<void> {
  await page.getByText(t(key, values)).filter({ visible: true }).first().waitFor();
  await checkEveryWay(page, `accident-${screen}`);
}

async function command(page: Page, key: MessageKey, values?: MessageValues): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').locator('input').fill(t(key, values));
  await byRole(page, 'menuitem', key, values).click();
}

/** A host and an attendee in Run, at the hour when the sample meeting begins. */
async function meet(): Promise<{ host: Page; guest: Page }> {
  const timezoneId = 'America/Phoenix';
  const { app, page: host } = await startTour({ timezoneId });
  const { page: guest } = await startTour({ timezoneId, served: { url: app.url, close: async () => {} } });
  for (const page of [host, guest]) {
    await page.clock.install({ time: '2026-03-10T16:00:00Z' });
    await page.reload();
  }
  await tourSample(host);
  await host.locator('[data-connection-chip]').click();
  await pressExactly(host, 'share.title');
  const { hash } = new URL(await byRole(host, 'textbox', 'share.link.label').inputValue());
  await byRole(host, 'textbox', 'common.yourName').fill(HOST);
  await pressExactly(host.getByRole('dialog'), 'common.close');
  await guest.goto(app.url + hash);
  await byRole(guest, 'textbox', 'common.yourName').fill(GUEST);
  await pressExactly(guest, 'share.join.submit');
  for (const page of [host, guest]) await tourView(page, 'run');
  return { host, guest };
}

const start = (page: Page): Promise<void> => byRole(page, 'button', 'run.startNamed', { title: '' }).click();

test('an attendee starts, takes over and reopens, and the host reads the timer’s history', async () => {
  const { host, guest } = await meet();
  await start(guest);
  await check(guest, 'start', 'run.attendeeStart.text');
  await pressExactly(guest, 'common.cancel');
  await start(host);
  await check(guest, 'attendee', 'run.takeOver.open');
  await pressExactly(guest, 'run.takeOver.open');
  await check(guest, 'take-over', 'run.takeOver.text');
  await pressExactly(guest, 'run.takeOver.confirm');
  await host.getByText(t('run.takeOver.done', { name: GUEST }), { exact: true }).waitFor();
  await command(host, 'run.history.open');
  await check(host, 'timer-history', 'run.history.hint');
  await command(guest, 'run.end', { unit: 'day' });
  await pressExactly(guest, 'run.resumeItem');
  await check(guest, 'reopen', 'run.reopen.title', { unit: 'day' });
});

test('confidential lines are moved, unmarked and deleted', async () => {
  const { host, guest } = await meet();
  await start(host);
  await minutesOf(host).click();
  for (let line = 1; line <= 7; line++) await host.keyboard.type(own(`Roof offer number ${line}\n`));
  await command(host, 'run.markConfidential');
  await check(host, 'readers', 'closed.ask.ticked');
  await host.getByText(t('closed.ask.everybody')).click();
  await pressExactly(host, 'closed.ask.leaveOpen');
  await host.getByRole('alertdialog').waitFor({ state: 'detached' });
  await minutesOf(host).getByText(own('number 5')).click();
  await command(host, 'editor.split.title');
  await check(host, 'split', 'editor.split.confidential');
  await pressExactly(host, 'common.cancel');

  await command(guest, 'run.unmarkConfidential');
  await check(guest, 'disclose', 'app.disclose.text');
  await pressExactly(guest, 'common.cancel');
  await minutesOf(guest).getByText(own('number 7')).click();
  await guest.keyboard.press('ControlOrMeta+a');
  await guest.keyboard.type('1');
  await check(host, 'deleted', 'history.deletion.restore');
  await pressExactly(host, 'history.deletion.dismiss');
  await host.keyboard.press(shortcut('history'));
  await host.locator('q', { hasText: own('number 1 / Roof') }).waitFor();
  await check(host, 'deleted-history', 'history.deletion.restore');
});
