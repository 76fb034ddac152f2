// A tour of Run, the timer windows and Actions.
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { VOTING_WORDS } from '../../../shared/domain/voting/voting-words.ts';
import type { MessageKey, MessageValues } from '../../../shared/i18n/message.ts';
import { selectedTitle } from '../support/meeting.ts';
import { byRole, checkScreen, own, startTour, t, tourSample, tourView } from '../support/tour.ts';

const MINUTE = 60_000;
const OVERLAYS = '[role$=dialog], [role=menu], [role=listbox]';

let page: Page;

/** At the hour when the sample meeting begins. */
async function begin(): Promise<void> {
  ({ page } = await startTour({ timezoneId: 'America/Phoenix' }));
  await page.clock.install({ time: '2026-03-10T16:00:00Z' });
  await page.reload();
}

const click = (role: Parameters<typeof byRole>[1], key: MessageKey, values?: MessageValues): Promise<void> =>
  byRole(page, role, key, values).click();
const press = (key: MessageKey, values?: MessageValues): Promise<void> => click('button', key, values);

async function check(screen: string, key: MessageKey, values?: MessageValues): Promise<void> {
  await page.getByText(t(key, values)).filter({ visible: true }).first().waitFor();
  await checkScreen(page, screen);
}

/** Checks the open dialog, menu or list, and closes it. */
async function checkOverlay(screen: string): Promise<void> {
  const overlay = page.locator(OVERLAYS).first();
  await overlay.waitFor();
  await checkScreen(page, screen);
  await page.keyboard.press('Escape');
  await overlay.waitFor({ state: 'detached' });
}

async function onPhone(visit: () => Promise<void>): Promise<void> {
  await page.setViewportSize({ width: 390, height: 800 });
  await visit();
  await page.setViewportSize({ width: 1280, height: 800 });
}

async function control(key: MessageKey, values?: MessageValues): Promise<void> {
  await press('run.moreControls');
  await click('menuitem', key, values);
}

async function runSample(): Promise<void> {
  await begin();
  await tourSample(page);
  await tourView(page, 'run');
}

test('a meeting that runs late, and its timer windows', async () => {
  await runSample();
  await check('run-before', 'run.planned');
  const popup = page.waitForEvent('popup');
  await press('timer.open');
  const timer = await popup;
  await timer.getByText(t('timer.notStartedYet')).waitFor();
  await timer.mouse.move(200, 200);
  await checkScreen(timer, 'timer-before');
  await press('run.startNamed', { title: '' });
  await page.clock.fastForward(8.2 * MINUTE);
  await timer.getByText(t('timer.wrapUp')).waitFor();
  await checkScreen(timer, 'timer-wrap-up');
  await timer.setViewportSize({ width: 220, height: 64 });
  await timer.goto(timer.url().replace('timer', 'mini'));
  await byRole(timer, 'button', 'run.nextNamed', { title: '' }).waitFor();
  await checkScreen(timer, 'timer-mini');
  await timer.close();

  await page.clock.fastForward(20 * MINUTE);
  await press('run.pause');
  await check('run-late', 'run.resume');
  await press('run.resume');
  const depth = (): Promise<number> =>
    selectedTitle(page).evaluate(
      (title) =>
        title.getBoundingClientRect().top - Number(title.closest('main')?.getBoundingClientRect().top),
    );
  const wide = await depth();
  await onPhone(async () => {
    await byRole(page, 'button', 'run.toggleSidebar').waitFor();
    await checkScreen(page, 'run-phone');
    expect(Math.abs((await depth()) - wide), 'narrowing the window keeps the item in its place').toBeLessThan(
      12,
    );
    await press('run.toggleSidebar');
    await press('run.replan.open');
    await page.getByText(t('run.replan.postpone')).click();
    await click('radio', 'run.replan.drop');
    await checkOverlay('run-phone-schedule');
  });
  await press('run.moreControls');
  await checkOverlay('run-controls');
  await control('run.replan.open');
  await checkOverlay('run-schedule');
  await control('run.duration.open');
  await page.getByRole('dialog').locator('[type=submit]').click();
  await checkOverlay('run-duration');
  await press('run.nextNamed', { title: '' });
  await click('link', 'run.times.title');
  await onPhone(() => check('run-phone-times', 'run.times.sum.soFar'));
});

test('attendance', async () => {
  await runSample();
  await press('run.startNamed', { title: '' });
  await press('people.takeAttendance');
  await check('attendance-empty', 'people.markEveryone');
  await press('people.markEveryone');
  await page.clock.fastForward(6 * MINUTE);
  const name = own('Jonas Lindqvist');
  await press('run.optionsFor', { name });
  await check('attendance-menu', 'people.markOffAndOn');
  await click('menuitem', 'people.markOffAndOn');
  await byRole(page, 'textbox', 'people.findOrAdd').fill(own('Zubin'));
  await check('attendance-new', 'people.attendee');
  await press('people.addGuest');
  await byRole(page.getByRole('complementary'), 'button', 'common.done').click();
  await page.locator('[data-current-minutes] [contenteditable=true]').click();
  await page.keyboard.type(`d: ${own('Go ahead')}`);
  await check('attendance-taken', 'people.inRoom');
  await tourView(page, 'actions');
  await press('actions.decisions');
  await check('decisions', 'people.attended.count', { count: 18 });
  await press('actions.decision.replacesValue', { name: 'D2', value: '' });
  await check('decisions-replace', 'actions.decision.replaces');
});

test.each(['light', 'dark'] as const)('a vote, its rules and the quorum, %s', async (colorScheme) => {
  await runSample();
  await page.emulateMedia({ colorScheme });
  // The wording of minutes has its four languages, and no pseudo-locale.
  const words = Object.values(VOTING_WORDS).flatMap(([english]) => english.match(/\p{L}+/gu) ?? []);
  const look = (screen: string): Promise<void> =>
    checkScreen(page, `${screen}-${colorScheme}`, [...words, 'Moved']);
  const both = async (screen: string): Promise<void> => {
    await look(screen);
    await onPhone(() => look(`${screen}-phone`));
  };
  const choose = async (field: string, option: string): Promise<void> => {
    await page.getByRole('dialog').getByRole('button', { name: field }).last().click();
    await page.getByRole('option', { name: option }).first().click();
    await page.getByRole('listbox').waitFor({ state: 'detached' });
  };
  await press('run.startNamed', { title: '' });
  await page.locator('[data-current-minutes] [contenteditable=true]').click();
  await page.keyboard.type(`m: ${own('Lease a van')}\n`);
  await press('voting.vote');
  await press('voting.rules');
  await choose(t('voting.rules.threshold'), t('voting.share.two-thirds'));
  await both('voting-rules');
  await press('common.save');
  await check(`quorum-unknown-${colorScheme}`, 'voting.takeAttendance');
  await press('people.takeAttendance');
  await page.getByRole('checkbox', { name: own('Jonas Lindqvist') }).press('Space');
  await page.locator('[data-met=false]').waitFor();
  await look('quorum-missed');
  await press('people.markRest');
  await press('voting.vote');
  await byRole(page, 'textbox', 'voting.count').fill('9-8-3');
  await byRole(page, 'combobox', 'voting.role.mover').click();
  await page.getByRole('option', { name: own('Jonas Lindqvist') }).click();
  await choose(t('voting.outcome'), t('voting.outcome.carried'));
  await both('vote-ruling');
  await page.getByText(t('voting.rollCall')).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: own('Jonas Lindqvist') })
    .last()
    .click();
  await page.getByRole('option').nth(1).click();
  await page.getByRole('listbox').waitFor({ state: 'detached' });
  await both('vote-roll-call');
  await page.keyboard.press('Escape');
  await both('vote-recorded');
});

test('a small meeting, left running overnight', async () => {
  await begin();
  await press('library.startNow');
  await check('small-started', 'timer.elapsed');
  await byRole(page, 'textbox', 'run.newItem').click();
  await page.keyboard.type(own('Budget 10m\nHiring 5m\n'));
  await control('run.times.title');
  await check('small-times-empty', 'run.times.empty');
  await click('link', 'run.times.back');
  await page.getByRole('link', { name: own('Hiring') }).click();
  await press('run.optionsFor', { name: own('Hiring') });
  await checkOverlay('small-all-notes');
  await page.clock.fastForward(20 * 60 * MINUTE);
  await press('run.nextNamed', { title: '' });
  await check('small-item-end', 'run.leftRunning.itemTitle');
  await press('run.leftRunning.continue');
  await page.clock.fastForward(20 * 60 * MINUTE);
  await page
    .getByRole('timer')
    .getByText(/^\+19:/)
    .waitFor();
  expect(await page.getByRole('timer').evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  await control('run.end', { unit: 'meeting' });
  await check('small-end', 'run.leftRunning.title', { unit: 'meeting' });
  await byRole(page.getByRole('dialog'), 'button', 'run.end', { unit: 'meeting' }).click();
  await page.locator('[data-results]').getByText(t('publish.results.unpublished')).waitFor();
  await page.getByText(t('run.send')).filter({ visible: true }).first().waitFor();
  // The date line is that of the minutes, which have no pseudo-locale.
  await checkScreen(page, 'small-ended', ['March', 'Mar', 'Wed']);
  await click('link', 'run.times.title');
  await check('small-times', 'run.times.sum.total');

  await press('run.correct.title');
  await checkOverlay('small-correct');

  await tourView(page, 'actions');
  await check('small-no-actions', 'actions.empty.all');
  await press('actions.decisions');
  await check('small-no-decisions', 'actions.decision.empty');
  await press('actions.remarks.tab');
  await check('small-no-questions', 'actions.remarks.empty');
});

test('a meeting without an agenda, and what is noted in it', async () => {
  await begin();
  await press('library.newMeeting');
  await tourView(page, 'run');
  await check('notes-no-agenda', 'run.noAgenda');
  await press('run.startMeeting');
  const minutes = page.locator('[data-current-minutes] [contenteditable=true]');
  await page.clock.fastForward(MINUTE);
  await minutes.click();
  await page.keyboard.type(`q: ${own('Who pays?')}\nTODO: PLT-204`);
  await press('run.end', { unit: 'meeting' });
  await press('common.undo');
  await page.keyboard.type('4500');
  await expect
    .poll(() => minutes.textContent(), { message: 'typing after a click in a toast' })
    .toContain('4500');
  await tourView(page, 'actions');
  await page.getByRole('button', { name: /^A1/ }).click();
  await press('actions.ticket.add');
  await checkOverlay('notes-ticket');
  await press('actions.remarks.tab');
  await page.getByRole('checkbox').press('Space');
  await page.getByRole('checkbox', { checked: true }).waitFor();
  await check('notes-questions', 'editor.choose.answered');
});

test('an item that was discussed before, started on the wrong date and removed', async () => {
  await begin();
  await tourSample(page);
  await page.clock.fastForward(7 * 24 * 60 * MINUTE);
  await page.goBack();
  await press('library.newMeeting');
  const title = own('The new website');
  await byRole(page, 'textbox', 'plan.entry.addItem').pressSequentially(`${title}\n`);
  await tourView(page, 'run');
  await press('run.discussedBefore');
  await checkOverlay('item-discussed');
  await page.clock.fastForward(2 * 24 * 60 * MINUTE);
  await press('run.startNamed', { title });
  await checkOverlay('item-other-date');
  const address = page.url();
  await tourView(page, 'plan');
  await byRole(page.getByRole('table'), 'button', 'plan.actionsFor', { name: title }).click();
  await click('menuitem', 'plan.item.delete', { count: 1 });
  await page.goto(address);
  await check('item-removed', 'run.removed.restore');
});

test('action items and the task report', async () => {
  await begin();
  await tourSample(page);
  await tourView(page, 'actions');
  const row = page.getByRole('row').nth(2);
  await page.locator('thead label').click();
  await check('actions', 'actions.bulk.due');
  await onPhone(async () => {
    await press('actions.bulk.due');
    await checkOverlay('actions-phone');
  });
  await press('actions.bulk.clear');
  await byRole(row, 'button', 'actions.people.assignedTo', { text: '' }).click();
  await checkOverlay('actions-people');
  await press('actions.export.menu');
  await checkOverlay('actions-export');
  await byRole(row, 'button', 'actions.status').click();
  await click('option', 'common.status.deferred');
  await check('actions-details', 'actions.askReason', { status: 'deferred' });
  await byRole(page, 'textbox', 'actions.filter.find').fill('zzz');
  await press('actions.filter.anyDue');
  await checkOverlay('actions-no-match');

  await click('link', 'actions.allMeetings');
  await check('report', 'actions.filter.mine');
  await onPhone(() => checkScreen(page, 'report-phone'));
  await click('radio', 'actions.filter.mine');
  await check('report-who', 'actions.whoAmI');
});

test('other people, online and after going offline', async () => {
  const host = await startTour();
  page = host.page;
  await press('library.newMeeting');
  await tourView(page, 'run');
  await press('run.startMeeting');
  await page.getByRole('timer').waitFor();
  await page.locator('[data-connection-chip]').click();
  await press('share.title');
  const { hash } = new URL(await byRole(page, 'textbox', 'share.link.label').inputValue());
  await byRole(page.getByRole('dialog'), 'button', 'common.close').click();
  const { page: guest } = await startTour({ served: { url: host.app.url, close: async () => {} } });
  await guest.goto(host.app.url + hash);
  const name = own('Ben Osei');
  await byRole(guest, 'textbox', 'common.yourName').fill(name);
  await byRole(guest, 'button', 'share.join.submit').click();
  await guest.getByRole('timer').waitFor();
  await tourView(guest, 'actions');
  await check('people-online', 'people.inView', { view: t('common.view.actions') });
  await page.locator('[data-connection-chip]').click();
  await page.locator('label', { hasText: t('share.panel.workOffline') }).click();
  await page.keyboard.press('Escape');
  await check('people-offline', 'people.offlineHint');
});
