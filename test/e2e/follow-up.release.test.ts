// The action items of an imported wiki page, which QUORUM_PAGE replaces, are reviewed in two more meetings by two note-takers.

import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { WIKI_PAGE } from '../shared/import/import-fixture.ts';
import { startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { importPage } from './support/import-page.ts';
import { exportAs, openView } from './support/meeting.ts';
import { pdfText } from './support/publish.ts';
import { button, go, join, toggleOffline } from './support/team.ts';
import { publishVersion } from './support/versions.ts';

const rows = (page: Page) =>
  page.getByRole('region', { name: 'Open action items' }).locator(':scope > ul > li');
const note = (page: Page, row: number) =>
  rows(page)
    .nth(row)
    .getByRole('textbox', { name: /^Note on/ });
const tick = (page: Page, row: number) => rows(page).nth(row).getByRole('checkbox');
/** The text of the draft, without the time of its export. */
const pdfOf = async (page: Page) =>
  pdfText(await exportAs(page, 'PDF'))
    .replace(/\s+/g, ' ')
    .replace(/Draft minutes, [^:]+:\d\d/g, '');
const notesIn = (text: string) => text.match(/Zz\w+/g)?.sort() ?? [];

async function write(page: Page, row: number, words: string): Promise<void> {
  await note(page, row).click();
  await page.keyboard.type(words);
}

async function openSeries(page: Page): Promise<void> {
  await go(page, '#/');
  await page.locator('a[href^="#/series/"]').first().click();
  await rows(page).first().waitFor();
}

async function openReview(page: Page, meeting: string): Promise<void> {
  await openSeries(page);
  await go(page, meeting);
  await openView(page, 'Run');
  await page
    .getByRole('navigation', { name: 'Agenda' })
    .getByRole('link', { name: /Review of action items/ })
    .click();
  await note(page, 0).waitFor();
}

test('each PDF says what happened in its own meeting, through a drop', { timeout: 400_000 }, async () => {
  const served = await serveApp(0);
  const apps = await Promise.all([startApp({ served }), startApp({ served })]);
  onTestFinished(async () => void (await Promise.all(apps.map((app) => app.close())).finally(served.close)));
  const ann = await apps[0].open();
  await importPage(ann, WIKI_PAGE);
  const first = new URL(ann.url()).hash;
  await openView(ann, 'Actions');
  await button(ann, /^Done ?\d/).click();
  const done = Number((await button(ann, /^Done ?\d/).textContent())?.replace(/\D/g, ''));
  for (let left = done; left > Math.max(0, done - 10); left -= 1) {
    await ann
      .getByRole('checkbox', { name: /^Done: /, checked: true })
      .first()
      .press('Space');
    await button(ann, new RegExp(`^Done ?${left - 1}$`)).waitFor();
  }
  await openView(ann, 'Plan');
  await button(ann, 'Repeat: Does not repeat').click();
  await button(ann, 'Save').click();
  await button(ann, /^Repeat: Weekly/).waitFor();
  await button(ann, 'Share').click();
  await button(ann, 'Copy team link').click();
  const link = await ann.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await ann.keyboard.press('Escape');
  const ben = await apps[1].open(new URL(link).hash);
  await join(ben, 'Ben Ode');
  const agreed = await pdfOf(ann);

  await openSeries(ann);
  await button(ann, 'More dates').click();
  const coming = ann.getByRole('region', { name: 'Next meeting', exact: true }).getByRole('link');
  const [second = '', third = ''] = new Set(
    await coming.evaluateAll((all) =>
      all.flatMap((each) => each.getAttribute('href')?.match(/#\/m\/[^/]+/) ?? []),
    ),
  );
  for (const page of [ann, ben]) await openReview(page, `${second}/plan`);
  const open = await rows(ann).count();
  await write(ann, 0, 'Zzlive');
  await note(ben, 0).getByText('Zzlive').waitFor();
  await tick(ben, 0).press('Space');
  await expect.poll(() => tick(ann, 0).isChecked()).toBe(true);
  await toggleOffline(ben);
  for (const [page, words, status] of [
    [ann, 'Zzann', 'Deferred'],
    [ben, 'Zzben', 'In progress'],
  ] as const) {
    await write(page, 1, words);
    await rows(page)
      .nth(1)
      .getByRole('button', { name: /Status/ })
      .click();
    await page
      .getByRole('option', { name: status })
      .or(page.getByRole('menuitemradio', { name: status }))
      .click();
  }
  await toggleOffline(ben);
  await note(ann, 1).getByText('Zzben').waitFor();
  await button(ben, 'In progress (Ben Ode)').waitFor();
  expect(await axeViolations(ben)).toEqual([]);
  await button(ann, 'In progress (Ben Ode)').click();
  await button(ben, 'In progress (Ben Ode)').waitFor({ state: 'detached' });
  const reviewed = await pdfOf(ann);
  expect(notesIn(reviewed)).toEqual(['Zzann', 'Zzben', 'Zzlive']);
  expect(reviewed).not.toContain('disputed');

  for (const page of [ann, ben]) await openReview(page, `${third}/plan`);
  await expect.poll(() => rows(ben).count()).toBe(open - 1);
  await rows(ben).first().getByText('Zzann').waitFor();
  await write(ben, 0, 'Zzthird');
  await tick(ann, 0).press('Space');
  await note(ann, 0).getByText('Zzthird').waitFor();
  expect(notesIn(await pdfOf(ann))).toEqual(['Zzthird']);
  await publishVersion(ann, 1);
  await button(ann, 'Meeting options').click();
  await ann.getByRole('menuitem', { name: /^Erase deleted text/ }).click();
  await ann.getByRole('checkbox', { name: /^Also in the other meetings/ }).waitFor();
  // Nothing was deleted, so no passage of the version is offered.
  expect(await ann.getByRole('alertdialog').getByRole('checkbox').count()).toBe(1);
  await ann.getByRole('alertdialog').getByRole('button', { name: 'Cancel' }).click();

  await openReview(ann, `${second}/plan`);
  expect(await pdfOf(ann)).toBe(reviewed);
  await openSeries(ann);
  await go(ann, first);
  expect(await pdfOf(ann)).toBe(agreed);
});
