// Every screen of the Plan view and its proposals.
import type { Locator, Page } from 'playwright-core';
import { test } from 'vitest';
import { LANGUAGE_NAMES } from '../../../shared/domain/language.ts';
import type { MessageKey, MessageValues } from '../../../shared/i18n/message.ts';
import { byRole, checkScreen, own, startTour, tourSample } from '../support/tour.ts';

/** The sample's estimates are shown as they were typed. */
const NAMES = [...Object.values(LANGUAGE_NAMES), 'mins', 'minutes', 'hour'];

let page: Page;

const dialog = (): Locator => page.getByRole('dialog');
const column = (): Locator => byRole(page, 'complementary', 'common.proposals');
const row = (index: number): Locator => page.locator('[data-item]').nth(index);
const click = (key: MessageKey, values?: MessageValues): Promise<void> =>
  byRole(page, 'button', key, values).click();
const fill = (key: MessageKey, text: string): Promise<void> => byRole(page, 'textbox', key).fill(text);
const check = (name: string): Promise<void> => checkScreen(page, `plan-${name}`, NAMES);
const openMenu = (within: Locator): Promise<void> =>
  byRole(within, 'button', 'plan.actionsFor', { name: '' }).click();

async function choose(within: Locator, key: MessageKey): Promise<void> {
  await openMenu(within);
  await byRole(page, 'menuitem', key, { count: 1 }).click();
  await page.getByRole('menu').waitFor({ state: 'detached' });
}

async function checkAndClose(name: string, role: 'dialog' | 'menu' | 'listbox' = 'dialog'): Promise<void> {
  await page.getByRole(role).waitFor();
  await check(name);
  await page.getByRole(role).press('Escape');
  await page.getByRole(role).waitFor({ state: 'detached' });
}

async function enter(key: MessageKey, text: string): Promise<void> {
  await fill(key, text);
  await page.keyboard.press('Enter');
}

/** On a fixed date, because the layout depends on the length of its name. */
async function start(): Promise<void> {
  ({ page } = await startTour());
  await page.clock.install({ time: '2026-09-23T10:00+02:00' });
  await page.reload();
}

/** Otherwise it covers different controls, depending on how fast the tour goes. */
async function expireToast(): Promise<void> {
  await byRole(page, 'button', 'common.undo').waitFor();
  await page.clock.fastForward(11_000);
  await byRole(page, 'button', 'common.undo').waitFor({ state: 'detached' });
}

async function newMeeting(): Promise<void> {
  await start();
  await click('library.newMeeting');
  await enter('plan.meetingTitle', own('Team meeting'));
}

test('the details of a new meeting', async () => {
  await newMeeting();
  await check('empty');
  await click('plan.details');
  await check('details');
  for (const [name, key] of [
    ['date', 'common.date'],
    ['zone', 'plan.zone.meeting'],
    ['language', 'plan.language.meeting'],
    ['join', 'plan.join.addFirst'],
  ] as const) {
    await click(key);
    await checkAndClose(name);
  }
  await click('plan.repeat.label');
  await click('plan.repeat.frequency');
  await check('repeat');
  await byRole(page, 'option', 'plan.repeat.custom').click();
  await fill('plan.repeat.weeks', '99');
  await check('repeat-invalid');
  await enter('plan.repeat.weeks', '3');
  await click('plan.people.add');
  await check('people-empty');
  await enter('plan.people.add', own('Sam Lee'));
  await fill('plan.people.add', own('Sam Lee\nAlex Kim, Sales'));
  await click('plan.person.expand', { name: own('Sam Lee') });
  await checkAndClose('people');
  await click('plan.announce.open');
  await fill('plan.dates.label', own('Next spring'));
  await checkAndClose('announce');
});

test('writing an agenda', async () => {
  await newMeeting();
  const day = page.locator('section:has(> table)');
  await openMenu(day);
  await checkAndClose('day-menu', 'menu');
  await choose(day, 'plan.date.open');
  await checkAndClose('day-date');
  await choose(day, 'plan.paste.open');
  await byRole(page, 'region', 'plan.paste.preview').waitFor();
  await check('paste-empty');
  await fill('plan.paste.text', own('9:00 20m Welcome @"Sam Lee"\n45m Budget\n9:45 10m Hiring'));
  await dialog().getByRole('table').waitFor();
  await check('paste');
  await click('plan.paste.submit', { count: 3 });
  await expireToast();
  await row(2).locator('[data-cell=minutes]').click();
  await page.keyboard.type(own('a while\n'));
  await fill('plan.entry.addItem', own('10m Roadmap @Robert'));
  await row(0).locator('[data-cell=time]').click();
  await page.keyboard.type(own('soon\n'));
  await check('warnings');
  await page.keyboard.press('Escape');
  await openMenu(page.locator('[data-block]'));
  await checkAndClose('section-menu', 'menu');
  await row(0).locator('[data-cell=who]').click();
  await checkAndClose('presenters');
  await openMenu(row(1));
  await checkAndClose('item-menu', 'menu');
  for (const name of ['details', 'moveTo', 'shift', 'cancel'] as const) {
    await choose(row(1), `plan.item.${name}`);
    await checkAndClose(`item-${name}`);
  }
  await page.setViewportSize({ width: 390, height: 800 });
  for (const index of [0, 1]) await row(index).locator('[data-cell=grip]').click();
  await check('selection-phone');
});

test('proposals', async () => {
  await newMeeting();
  await click('common.proposals');
  await click('proposals.propose');
  await fill('proposals.estimate.label', own('a while'));
  await check('propose');
  await click('proposals.paste.open');
  await byRole(page, 'region', 'plan.paste.preview').waitFor();
  await check('proposals-paste-empty');
  const lines = Array.from({ length: 8 }, (_, i) => own(`Budget for ${2030 + i} - Sam Lee - 30m?`));
  await fill('proposals.paste.text', lines.join('\n'));
  await dialog().getByRole('table').waitFor();
  await check('proposals-paste');
  await click('proposals.paste.submit', { count: 8 });
  await page.locator('[data-propose]:focus').waitFor();
  await expireToast();
  await column().locator('[data-cell=comments]').first().click();
  await enter('comments.field', own('Good idea'));
  await check('comments');
  await openMenu(column());
  await checkAndClose('proposal-menu', 'menu');
  for (const key of [
    'plan.edit',
    'proposals.schedule',
    'proposals.presenter.open',
    'proposals.split.open',
  ] as const) {
    await choose(column(), key);
    await checkAndClose(`proposal-${key.split('.')[1]}`);
  }
  for (const name of ['merge', 'decline'] as const) {
    await click(`proposals.${name}.open`);
    await checkAndClose(`proposal-${name}`);
  }
  await byRole(page, 'searchbox', 'proposals.search.label').fill('zzz');
  await check('proposals-no-match');
});

test('a meeting of three days', async () => {
  await start();
  await tourSample(page);
  await check('sample');
  await click('plan.details');
  await check('sample-details');
  await click('plan.next.open');
  await dialog().getByRole('radiogroup').waitFor({ state: 'attached' });
  await checkAndClose('next');
  await byRole(page, 'radio', 'proposals.filter.scheduled').click();
  await byRole(page, 'radio', 'common.day', { number: 2 }).click();
  await page.setViewportSize({ width: 1280, height: 1400 });
  await check('sample-day-2');
  await byRole(page, 'radio', 'proposals.filter.declined').click();
  await page.setViewportSize({ width: 390, height: 800 });

  await check('sample-phone');
  await click('common.proposals');
  await check('proposals-phone');
  await click('proposals.close');
  await click('plan.people.edit');
  await checkAndClose('people-phone');
});
