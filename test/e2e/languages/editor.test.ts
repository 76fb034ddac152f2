import type { Page } from 'playwright-core';
import { onTestFinished, test } from 'vitest';
import { serveApp } from '../../../build/scripts/serve.ts';
import { shortcut } from '../support/keys.ts';
import {
  attachFiles,
  checkPopup,
  checkWideAndNarrow,
  minutesOf,
  startMinutes,
} from '../support/minutes-tour.ts';
import { byRole, checkScreen, own, startTour, t } from '../support/tour.ts';

test('the editor: line kinds, menus, links and find', async () => {
  const page = await startMinutes();
  const { keyboard } = page;
  await keyboard.type(`Beschluss: ${own('Fix the roof')}\nq: ${own('Who pays?')}\nt: ${own('Garden')}\n`);
  await keyboard.type(`Tarea: ${own('Get a quote')} para el viernes\na: ${own('Call the bank @Sam')}`);
  await byRole(page, 'option', 'editor.insert.person', { name: own('Sam') }).waitFor();
  await checkScreen(page, 'editor-people');
  await page.getByRole('option').click();
  await keyboard.type('/');
  await page.getByRole('listbox').waitFor();
  await checkScreen(page, 'editor-slash-action');
  await byRole(page, 'option', 'common.status.in-progress').click();
  await keyboard.type('\n/');
  await checkPopup(page, 'listbox', 'editor-slash');
  await keyboard.press('Backspace');
  await byRole(page, 'checkbox', 'editor.choose.discussed').click();
  await keyboard.type(`${own('Sam')} will ${own('pay')}`);
  await byRole(page, 'button', 'editor.suggest.actionItem').waitFor();
  await checkScreen(page, 'editor-suggestion', ['will']);
  await byRole(page, 'button', 'editor.suggest.actionItem').click();
  await keyboard.press('Enter');

  const toolbar = page.getByRole('toolbar');
  await byRole(toolbar, 'button', 'editor.link.title').click();
  await byRole(page, 'button', 'editor.link.apply').click();
  await page.getByText(t('editor.link.invalid')).waitFor();
  await checkScreen(page, 'editor-link-error');
  await byRole(page, 'textbox', 'editor.link.address').fill('example.org');
  await byRole(page, 'button', 'editor.link.apply').click();
  await minutesOf(page).getByRole('link').hover();
  await byRole(page, 'button', 'editor.link.remove').waitFor();
  await checkScreen(page, 'editor-link-card');
  await byRole(page, 'button', 'editor.link.remove').click();

  await byRole(toolbar, 'button', 'editor.insert.title').click();
  await page.getByRole('menu').waitFor();
  await checkScreen(page, 'editor-insert');
  await byRole(page, 'menuitem', 'editor.insert.table').click();
  await minutesOf(page).locator('td, th').first().click();
  for (const heading of ['Firm', 'Price', 'Weeks']) {
    await keyboard.type(own(heading));
    await keyboard.press('Tab');
  }
  await byRole(toolbar, 'button', 'editor.insert.title').click();
  await checkPopup(page, 'menu', 'editor-table');
  await minutesOf(page).getByText(own('Fix the roof')).click();
  await byRole(page, 'button', 'editor.line.options').click();
  await checkPopup(page, 'menu', 'editor-line-menu');

  await byRole(minutesOf(page), 'button', 'editor.action.noDate').click();
  await byRole(page.getByRole('dialog'), 'button', 'editor.action.status').click();
  await byRole(page, 'option', 'common.status.deferred').click();
  await page.getByRole('listbox').waitFor({ state: 'detached' });
  await checkScreen(page, 'editor-action-details');
  await byRole(page, 'button', 'editor.action.addNote').click();
  await minutesOf(page).and(page.locator(':focus')).waitFor();
  await keyboard.type(own('Next year'));

  await keyboard.press(shortcut('replace'));
  const find = byRole(page.getByRole('search'), 'textbox', 'editor.find.find');
  await find.fill('zzz');
  await page.getByText(t('editor.find.none')).waitFor();
  await checkScreen(page, 'editor-find-nothing');
  await find.fill(own('roof'));
  await byRole(page, 'button', 'editor.find.total', { matches: 1, items: 1 }).waitFor();
  await checkWideAndNarrow(page, 'editor-find');
});

async function toggleOffline(page: Page): Promise<void> {
  await page.locator('[data-connection-chip]').click();
  await page.getByRole('dialog').getByText(t('share.panel.workOffline'), { exact: true }).click();
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

test('with a second person: conflicting edits and a file on another device', async () => {
  const served = await serveApp(0);
  onTestFinished(() => served.close());
  const host = await startMinutes({ served });
  await host.keyboard.type(own('Pay 4'));
  await attachFiles(host, { 'plans.zip': Buffer.alloc(3_000_000) });
  await byRole(host, 'button', 'app.share').click();
  const invite = await byRole(host, 'textbox', 'share.link.label').inputValue();
  await host.keyboard.press('Escape');
  const { page: guest } = await startTour({ served });
  await guest.goto(invite);
  await byRole(guest, 'textbox', 'common.yourName').fill(own('Tomo'));
  await byRole(guest, 'button', 'share.join.submit').click();
  await guest.getByText(t('attachments.where.elsewhere', { count: 1 })).waitFor();
  await toggleOffline(guest);
  await byRole(guest, 'button', 'attachments.download.start', { name: 'plans.zip' }).click();
  await guest.getByText(t('attachments.download.nobody')).waitFor();
  await checkWideAndNarrow(guest, 'files-unavailable');
  for (const [index, page] of [host, guest].entries()) {
    await minutesOf(page).getByText(own('Pay')).click();
    await page.keyboard.press('Backspace');
    await page.keyboard.type(`${index + 5}\nd: ${own('Fix the roof')}`);
  }
  await toggleOffline(guest);
  await byRole(guest, 'group', 'editor.review.sameWords').waitFor();
  await byRole(guest, 'group', 'editor.review.sameDecisions').waitFor();
  await guest.locator('[data-where=here]').waitFor();
  await checkWideAndNarrow(guest, 'editor-conflict');
});
