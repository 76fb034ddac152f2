import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../../build/scripts/serve.ts';
import { highlighted, selectWords, threadOn } from '../support/comments.ts';
import { checkEveryWay, pressExactly, tourComment, tourSuggestion } from '../support/comments-tour.ts';
import { shortcut } from '../support/keys.ts';
import {
  attachFiles,
  checkPopup,
  checkWideAndNarrow,
  minutesOf,
  startMinutes,
} from '../support/minutes-tour.ts';
import { byRole, checkScreen, own, startTour, t, tourView } from '../support/tour.ts';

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
  await minutesOf(page).and(page.locator(':focus')).waitFor();
  // The caret keeps the card open when enlarging moves the link from under the pointer.
  await keyboard.press('ArrowLeft');
  await minutesOf(page).getByRole('link').hover();
  await byRole(page, 'button', 'editor.link.remove').waitFor();
  await checkScreen(page, 'editor-link-card');
  await byRole(page, 'button', 'editor.link.remove').click();

  await byRole(toolbar, 'button', 'editor.toolbar.format').click();
  await checkPopup(page, 'menu', 'editor-format');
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
  await byRole(page, 'button', 'editor.find.inItems', { items: 1 }).waitFor();
  await checkWideAndNarrow(page, 'editor-find');
});

test('comments: on a motion, by touch, and on an item that is deleted', async () => {
  const page = await startMinutes();
  const minutes = minutesOf(page);
  await page.keyboard.type(`${own('Slates cost 4000')}\nMotion: ${own('Fix the roof')}`);
  await tourComment(minutes, 'roof', 'Which one?');
  await tourSuggestion(minutes, '4000', '4500');
  await tourSuggestion(minutes, 'Fix', 'Renew');
  await expect.poll(() => highlighted(page)).toEqual(['4000', own('Fix'), own('roof')]);
  await pressExactly(threadOn(page, own('Fix')), 'comments.action.accept');
  await minutes.getByText(own('Renew the roof')).waitFor();
  await checkEveryWay(page, 'comments');

  await page.setViewportSize({ width: 390, height: 800 });
  const device = await page.context().newCDPSession(page);
  await device.send('Emulation.setTouchEmulationEnabled', { enabled: true });
  const touch = async (target: Locator): Promise<void> => {
    await target.scrollIntoViewIfNeeded();
    const { x = 0, y = 0, height = 0 } = (await target.boundingBox()) ?? {};
    await device.send('Input.dispatchTouchEvent', {
      type: 'touchStart',
      touchPoints: [{ x: x + 15, y: y + height / 2 }],
    });
    await device.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  const submit = page.getByRole('button', { name: t('comments.submit'), exact: true });
  // Headless Chromium selects nothing on a long press.
  await selectWords(minutes, own('Slates'));
  await submit.waitFor();
  await checkScreen(page, 'comments-touch-offer');
  await touch(submit);
  await page
    .getByRole('textbox', { name: t('comments.field'), exact: true })
    .and(page.locator(':focus'))
    .waitFor();
  await page.keyboard.insertText(own('Or tiles?'));
  await checkScreen(page, 'comments-touch-form');
  await touch(submit);
  await touch(page.getByRole('button', { name: own('Slates') }));
  await threadOn(page, own('Slates')).getByText(own('Or tiles?')).waitFor();
  await device.detach();
  await page.setViewportSize({ width: 1280, height: 800 });

  await tourView(page, 'plan');
  await byRole(page.getByRole('table'), 'button', 'plan.actionsFor', { name: t('run.firstItem') }).click();
  await byRole(page, 'menuitem', 'plan.item.delete', { count: 1 }).click();
  await byRole(page, 'button', 'app.menu.label').click();
  await byRole(page, 'menuitem', 'comments.title').click();
  await threadOn(page, own('roof')).getByText(t('comments.itemDeleted')).waitFor();
  await checkEveryWay(page, 'comments-deleted-item');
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
