// Two weeks of a board: Ada takes the minutes, Ben and Cy (on a phone) are members, Di is away, and Vi looks on.

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type ServedApp, serveApp } from '../../build/scripts/serve.ts';
import { occurrenceId, seriesIdFrom } from '../../shared/domain/series/next-id.ts';
import type { CalendarDate } from '../../shared/domain/time.ts';
import { type App, startApp } from './support/app.ts';
import { commentOn, selectWords, suggest, threadOn } from './support/comments.ts';
import { exportAs, minutesOf, openView } from './support/meeting.ts';
import { button, go, join, toggleOffline } from './support/team.ts';
import { approvalStrip, minutesToApprove, pickVersion, publishVersion } from './support/versions.ts';

const START = '2026-10-20T09:00+02:00';
const THIRDS = '(2 needed: two thirds of the votes cast)';
const VAN = `Carried: 2 for, 1 against, 0 abstentions ${THIRDS}`;

let served: ServedApp;
let apps: [ada: App, ben: App, cy: App];
let ada: Page;
let ben: Page;
let cy: Page;
/** The first meeting's id, the address of the item with its votes, and its first version. */
let first: string;
let finance: string;
let published: string;

beforeAll(async () => {
  served = await serveApp(0);
  const phone = { width: 390, height: 780 };
  apps = await Promise.all([
    startApp({ served }),
    startApp({ served }),
    startApp({ served, viewport: phone }),
  ]);
  for (const { context } of apps) await context.clock.install({ time: START });
});
afterAll(() => Promise.all(apps.map((app) => app.close())).finally(served.close));

const markdown = async (page: Page): Promise<string> => String(await exportAs(page, 'Quorum Markdown'));
const sees = (page: Page, text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
const motion = (page: Page, words: string): Locator =>
  page.getByRole('group', { name: 'Motion', exact: true }).filter({ hasText: words });
const showItem = (page: Page, name: string): Promise<void> =>
  page.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name }).click();

async function choose(page: Page, field: RegExp, name: string | RegExp): Promise<void> {
  await page.getByRole('dialog').getByRole('button', { name: field }).click();
  await page.getByRole('option', { name, exact: true }).click();
  await page.getByRole('listbox').waitFor({ state: 'detached' });
  // A dialog that has just opened may take the focus before the field gets it back.
  await page.locator('[role=dialog]:focus-within').waitFor();
}

async function copyLink(page: Page): Promise<string> {
  await button(page, 'Copy team link').click();
  return new URL(await page.getByRole('textbox', { name: 'Invite link' }).inputValue()).hash;
}

test('the board template becomes a series, which has its rules on its page', async () => {
  ada = await apps[0].open('#/settings');
  await ada.getByRole('textbox', { name: 'Name', exact: true }).fill('Ada Lund');
  await ada.keyboard.press('Tab');
  await go(ada, '#/');
  await button(ada, /^Start from a template/).click();
  await button(ada, 'Use template: Board meeting').click();
  await ada.getByRole('dialog').getByLabel('Date').fill('2026-10-20');
  await button(ada, 'Create meeting').click();
  await button(ada, /^(Edit|Add) people/).click();
  await ada.getByRole('textbox', { name: 'Add people' }).fill('Ada Lund\nBen Osei\nCy Ferro\nDi Vale');
  await button(ada, 'Add 4').click();
  await ada.keyboard.press('Escape');
  await button(ada, 'Repeat: Does not repeat').click();
  await button(ada, 'Save').click();
  await button(ada, /^Repeat: Weekly/).waitFor();
  first = /#\/m\/([^/]+)/.exec(ada.url())?.[1] ?? '';

  await go(ada, `#/series/${seriesIdFrom(first)}`);
  await button(ada, /^Options for Board/)
    .first()
    .click();
  await ada.getByRole('menuitem', { name: 'Voting rules' }).click();
  await button(ada, /More than half.*Quorum/).waitFor();
  await choose(ada, /A motion needs/, 'At least two thirds');
  await button(ada, 'Save').click();
  await ada.getByRole('dialog').waitFor({ state: 'detached' });

  await go(ada, `#/m/${first}/run`);
  await button(ada, 'Share').click();
  const invite = await copyLink(ada);
  await ada.keyboard.press('Escape');
  [ben, cy] = await Promise.all([apps[1].open(invite), apps[2].open(invite)]);
  await Promise.all([join(ben, 'Ben Osei'), join(cy, 'Cy Ferro')]);
});

test('week 1: the roll call gives a quorum, and everybody sees the same votes', async () => {
  await button(ada, /^Start: Apologies/).click();
  await button(ada, /^Take attendance/).click();
  const tick = (name: string): Promise<void> => ada.getByRole('checkbox', { name }).press('Space');
  await ada.getByRole('checkbox', { name: 'Ada Lund', checked: true }).waitFor();
  await tick('Ben Osei');
  await sees(ben, 'No quorum: 2 of 4 voting members, 3 needed');
  await tick('Cy Ferro');
  await sees(ben, 'Quorum present: 3 of 4 voting members, 3 needed');

  await showItem(ada, 'Finance');
  await ada.getByRole('textbox', { name: 'Minutes of Finance' }).click();
  finance = new URL(ada.url()).hash;
  await ada.keyboard.type(
    'The reserve is 4000 euros.\nMotion: Buy a van\nAmendment: Lease a van 2-1-0\n2-1\n',
  );
  await ada.keyboard.type('Motion: Pay Cy a fee\n');
  await motion(ada, 'Pay Cy').getByRole('button', { name: 'Vote' }).click();
  await ada.getByRole('textbox', { name: 'Votes' }).fill('4-0');
  await ada.getByRole('combobox', { name: 'Moved by' }).click();
  await ada.getByRole('option', { name: 'Ben Osei' }).click();
  await sees(ada, 'More votes (4) than voters (3)');
  await ada.getByText('Roll call and recusals').click();
  for (const takeBack of [
    () => choose(ada, /Ada Lund/, 'No vote'),
    () => ada.getByRole('button', { name: 'Restore the count' }).click(),
  ]) {
    await choose(ada, /Ada Lund/, 'Against');
    await sees(ada, 'The roll call replaces the count (4-0)');
    await takeBack();
    await sees(ada, 'More votes (4) than voters (3)');
  }
  await choose(ada, /Ada Lund/, 'Against');
  await choose(ada, /No vote.*Ben Osei/, 'For');
  await choose(ada, /Cy Ferro/, 'Recused');
  await ada.keyboard.press('Escape');
  await selectWords(minutesOf(ada), 'Pay Cy a fee');
  await ada.keyboard.press('ArrowLeft');
  await ada.keyboard.press('ControlOrMeta+Shift+D');
  await sees(ada, 'so its vote was removed');
  await ada.keyboard.press('ControlOrMeta+Z');
  for (const page of [ben, cy]) {
    await go(page, finance);
    await motion(page, 'As amended: Lease a van').getByText(VAN).waitFor();
    await motion(page, 'Recused: Cy Ferro')
      .getByText(`Lost: 1 for, 1 against, 0 abstentions ${THIRDS}`)
      .waitFor();
  }
});

test('a viewer reads the votes, and is no voting member', async () => {
  const app = await startApp({ served });
  onTestFinished(() => app.close());
  await app.context.clock.install({ time: await ada.evaluate(() => Date.now()) });
  await button(ada, 'Share').click();
  await choose(ada, /Anyone with this link/, /^Can view/);
  const vi = await app.open(await copyLink(ada));
  await ada.keyboard.press('Escape');
  await join(vi, 'Vi Onlooker');
  // Her view goes to the running item when the meeting arrives.
  await sees(vi, 'Quorum present: 3 of 4 voting members, 3 needed');
  await go(vi, finance);
  await sees(vi, VAN);
  expect(await button(vi, 'Vote').count()).toBe(0);
  await ada.getByRole('checkbox', { name: 'Vi Onlooker' }).press('Space');
  await ada.getByRole('checkbox', { name: 'Vi Onlooker', checked: true }).waitFor();
  await sees(ada, 'Quorum present: 3 of 4 voting members, 3 needed');
});

test('afterwards: members comment offline while version 1 is published', async () => {
  await button(ada, 'More controls').click();
  await ada.getByRole('menuitem', { name: 'End meeting' }).click();
  await Promise.all([ben, cy].map(toggleOffline));
  await suggest(minutesOf(ben), '4000', '4500');
  await commentOn(minutesOf(cy), 'a fee', 'I left the room for this.');
  await publishVersion(ada, 1);
  await pickVersion(ada, 'Version 1');
  published = await markdown(ada);
  expect(published).toContain('Met, 3 of 4 voting members, 3 needed');
  expect(published).toMatch(
    /4000 euros.*Buy a van \(carried: 2-1-0.*Pay Cy a fee .*lost: 1-1-0.*recused: Cy Ferro/s,
  );

  await Promise.all([ben, cy].map(toggleOffline));
  await go(ada, finance);
  await threadOn(ada, 'a fee').getByText('I left the room for this.').waitFor();
  await threadOn(ada, '4000').getByText('4500').waitFor();
  await openView(ada, 'Actions');
  await button(ada, /^Decisions/).click();
  await ada.getByRole('row', { name: /^M1/ }).getByText(VAN).waitFor();
  await expect
    .poll(() => ada.getByRole('row', { name: /^M\d/ }).allTextContents())
    .toEqual([expect.stringContaining('Lease a van')]);
});

test('week 2: the minutes are corrected and approved, and version 1 exports as it did', async () => {
  for (const page of [ada, ben, cy]) await page.goto('about:blank');
  for (const { context } of apps) await context.clock.setSystemTime('2026-10-27T09:00+01:00');
  const second = occurrenceId(seriesIdFrom(first), '2026-10-27' as CalendarDate);
  await Promise.all([ada.goto(`${served.url}#/m/${second}/run`), ben.goto(served.url + finance)]);
  await showItem(ada, 'Minutes of the previous meeting');
  await minutesToApprove(ada).getByRole('button', { name: 'Accept' }).click();
  await button(ada, 'Publish and approve version 2').click();
  await sees(ada, /^Version 2 was approved on .*27/);
  await minutesOf(ada).click();
  await ada.keyboard.type('Motion: Thank the secretary 2-1-0\n');
  // Attendance was not taken this week.
  await motion(ada, 'Thank').getByText(VAN.replace(/\)$/, '; quorum not checked)')).waitFor();

  await approvalStrip(ben)
    .getByText(/locked/)
    .waitFor();
  await sees(ben, 'The reserve is 4500 euros.');
  expect(await button(ben, 'Vote').count()).toBe(0);
  await pickVersion(ben, 'Version 2, approved');
  expect(await markdown(ben)).toContain('4500 euros');
  await pickVersion(ben, 'Version 1');
  expect(await markdown(ben)).toBe(published);
});
