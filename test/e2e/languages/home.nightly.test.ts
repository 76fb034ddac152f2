// Home, templates, search, settings and the frame around a meeting.
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../../build/scripts/serve.ts';
import { REVIEW_TITLES } from '../../../shared/domain/series/standing.ts';
import { selectWords, threadOn } from '../support/comments.ts';
import { checkEveryWay, tourComment } from '../support/comments-tour.ts';
import { minutesOf, startMinutes } from '../support/minutes-tour.ts';
import { byRole, checkScreen, own, startTour, t, tourSample, tourView } from '../support/tour.ts';

/** React Aria translates this label itself, and has no pseudo-locale. */
const COMBO_BOX = ['Show', 'suggestions'];

/** Stored in meetings: the sample's deferrals, and the review's title in the meeting's language. */
const STORED = ['Mar', 'Jul', ...REVIEW_TITLES.en.split(' ')];

async function checkBothWidths(page: Page, screen: string, names: readonly string[] = []): Promise<void> {
  await checkScreen(page, screen, names);
  await page.setViewportSize({ width: 390, height: 800 });
  await checkScreen(page, `${screen}-phone`, names);
  await page.setViewportSize({ width: 1280, height: 800 });
}

async function checkPopup(
  page: Page,
  role: 'menu' | 'listbox' | 'dialog',
  screen: string,
  names: readonly string[] = [],
): Promise<void> {
  await page.getByRole(role).waitFor();
  await checkScreen(page, screen, names);
  await page.keyboard.press('Escape');
  await page.getByRole(role).waitFor({ state: 'detached' });
}

test('settings, shortcuts and templates', async () => {
  const { page } = await startTour();
  await byRole(page, 'heading', 'library.first.title').waitFor();
  await checkBothWidths(page, 'home-empty', ['Alt']);
  await byRole(page, 'button', 'search.title').click();
  await byRole(page, 'menuitem', 'app.keys.title').click();
  await byRole(page, 'dialog', 'app.keys.title').waitFor();
  await checkBothWidths(page, 'shortcuts', ['Alt']);
  await page.keyboard.press('Escape');

  await byRole(page, 'link', 'common.settings').click();
  await byRole(page, 'button', 'settings.region.firstWeekday').click();
  await checkPopup(page, 'listbox', 'settings', COMBO_BOX);
  const server = byRole(page, 'textbox', 'settings.server');
  await server.fill('?');
  await page.getByText('quorum.example.org').waitFor();
  await byRole(page, 'button', 'settings.about').click();
  await checkBothWidths(page, 'settings-bad-server', COMBO_BOX);
  await server.fill('');

  await byRole(page, 'link', 'common.home').click();
  await byRole(page, 'button', 'library.first.template').click();
  await page.getByText(t('library.templates.empty')).waitFor();
  await checkBothWidths(page, 'templates');
  await byRole(page, 'button', 'library.newFromTemplate').click();
  await checkPopup(page, 'menu', 'templates-menu');
  const title = t('library.builtIn.board');
  await byRole(page, 'button', 'library.templates.customizeNamed', { title }).click();
  await page.getByRole('heading', { level: 1, name: title }).waitFor();
  await byRole(page.getByRole('banner'), 'button', 'library.templates.use').click();
  await page.getByRole('dialog').getByLabel(t('common.date')).fill('');
  await checkPopup(page, 'dialog', 'template-use');
  await byRole(page, 'link', 'common.home').click();
  await byRole(page, 'link', 'library.templates').click();
  await byRole(page, 'button', 'library.options', { title }).click();
  await checkScreen(page, 'templates-own');

  await byRole(page, 'menuitem', 'common.delete').click();
  await byRole(page, 'link', 'library.deleted.title').click();
  const restore = byRole(page, 'button', 'library.deleted.restore', { name: title });
  await restore.waitFor();
  await checkScreen(page, 'deleted');
  await restore.click();
  await page.getByText(t('library.deleted.empty')).waitFor();
  await checkScreen(page, 'deleted-empty');
});

test('meetings and search', async () => {
  const { app, page } = await startTour();
  await tourSample(page);

  await byRole(page, 'link', 'common.home').click();
  await byRole(page, 'button', 'library.startNow').click();
  await page.locator('.ProseMirror:focus').waitFor();
  await byRole(page, 'button', 'app.menu.label').click();
  await checkPopup(page, 'menu', 'meeting-menu', ['Alt']);
  await byRole(page, 'link', 'common.home').click();
  await byRole(page, 'region', 'library.live.now').waitFor();
  await checkBothWidths(page, 'home');
  await byRole(page, 'button', 'library.options', { title: own('Library') }).click();
  await byRole(page, 'menuitem', 'library.duplicate').click();
  await byRole(page, 'radio', 'library.create.scope.everything').waitFor();
  await checkPopup(page, 'dialog', 'duplicate');

  await page.clock.setFixedTime(Date.now() + 14 * 24 * 3_600_000);
  await page
    .getByRole('navigation')
    .getByRole('link', { name: own('Library managers') })
    .click();
  await page.reload();
  await page.locator('article').scrollIntoViewIfNeeded();
  await page.locator('article h5').first().waitFor();
  await checkBothWidths(page, 'series-name-only', STORED);
  await page.locator('article h4 a').click();
  await tourView(page, 'plan');
  await byRole(page, 'button', 'plan.repeat.label').click();
  await byRole(page.getByRole('dialog'), 'button', 'common.save').click();
  await page
    .getByRole('main')
    .getByRole('link', { name: own('Library managers'), exact: true })
    .click();
  await byRole(page, 'textbox', 'series.inbox.add').fill(`${own('Budget')} 10m`);
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: own('Budget') }).waitFor();
  await checkBothWidths(page, 'series', STORED);
  await byRole(page, 'button', 'library.options', { title: own('Library managers') }).click();
  await byRole(page, 'menuitem', 'series.merge.open').click();
  await checkPopup(page, 'dialog', 'series-merge', STORED);
  await byRole(page, 'button', 'plan.repeat.label').click();
  await checkPopup(page, 'dialog', 'series-rule', STORED);
  await page.goto(`${app.url}#/series/${own('Board')}`);
  await page.getByText(t('app.open.seriesNotFound')).waitFor();
  await checkScreen(page, 'series-not-here');

  await byRole(page, 'button', 'search.title').click();
  await byRole(page, 'menuitem', 'library.newMeeting').waitFor();
  await checkScreen(page, 'palette', ['Alt']);
  const query = own('newspapers');
  await page.keyboard.insertText(query);
  await page.locator('mark').first().waitFor();
  await checkScreen(page, 'palette-results');
  await byRole(page, 'menuitem', 'app.palette.searchAll', { query }).click();
  await page.locator('main mark').first().waitFor();
  await checkBothWidths(page, 'search');
  await byRole(page, 'button', 'search.clear').click();
  await page.getByText(t('search.introHint')).waitFor();
  await byRole(page, 'button', 'search.filter.allTypes').click();
  await checkScreen(page, 'search-types');
  await byRole(page, 'option', 'search.kind.action').click();
  await page.locator('[data-kind=action]').first().waitFor();
  await checkScreen(page, 'search-actions');
  await page.getByRole('searchbox').fill('zzzz');
  await page.getByText(t('search.noneFiltered')).waitFor();
  await byRole(page, 'button', 'search.filter.anyTime').click();
  await checkPopup(page, 'listbox', 'search-nothing');
});

test('a viewer is mentioned, and reads the comment', async () => {
  const served = await serveApp(0);
  onTestFinished(() => served.close());
  const host = await startMinutes({ served });
  await host.keyboard.type(own('Fix the roof'));
  await byRole(host, 'button', 'app.share').click();
  const link = byRole(host, 'textbox', 'share.link.label');
  const forEditors = await link.inputValue();
  await byRole(host, 'button', 'share.link.role').click();
  await byRole(host, 'option', 'share.role.view').click();
  await expect.poll(() => link.inputValue()).not.toBe(forEditors);
  const { page } = await startTour({ served });
  await page.goto(await link.inputValue());
  await byRole(page, 'textbox', 'common.yourName').fill(own('Tomo'));
  await byRole(page, 'button', 'share.join.submit').click();
  await host.getByRole('dialog').getByText(own('Tomo')).first().waitFor();
  await byRole(host.getByRole('dialog'), 'button', 'common.close').click();
  await byRole(host, 'button', 'people.takeAttendance').click();
  await host.getByText(own('Tomo'), { exact: true }).last().waitFor();
  await host.keyboard.press('Escape');
  await tourComment(minutesOf(host), 'roof', '@Tomo will you ask for a quote?');

  const thread = threadOn(page, own('roof'));
  await thread.waitFor();
  await selectWords(page.locator('[data-findable]').last(), own('Fix'));
  await checkEveryWay(page, 'comments-viewer');
  expect(await thread.getByRole('button').count()).toBe(0);
  expect(await page.getByRole('button', { name: t('comments.submit'), exact: true }).count()).toBe(0);
  await byRole(page, 'link', 'common.home').click();
  await byRole(page, 'heading', 'comments.home.title').waitFor();
  await checkEveryWay(page, 'home-mentions');
  await page.getByRole('link', { name: own('ask for a quote') }).click();
  await thread.waitFor();
});
