// The whole job of a meeting, through the app's own window: import, plan, run, minute, close, open again, correct figures
// with a guest through a cut, publish. On two pages, of which QUORUM_PAGE replaces the second.

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { type ServedApp, serveApp } from '../../build/scripts/serve.ts';
import { WIKI_PAGE } from '../shared/import/import-fixture.ts';
import { pdfPages } from '../support/pdf-text.ts';
import { removeFolder } from '../support/remove-folder.ts';
import { select, toggleOffline } from './support/apart.ts';
import { type App, startApp } from './support/app.ts';
import { importPage } from './support/import-page.ts';
import { appendToMinutes, exportAs, inviteLink, minutesOf, openView } from './support/meeting.ts';

const OWN = join(ROOT, 'test', 'fixtures', 'pages', 'spring-review.md');

let served: ServedApp;
let profile: string;
let app: App;

beforeEach(async () => {
  served = await serveApp(0);
  profile = mkdtempSync(join(tmpdir(), 'quorum-journey-'));
  app = await startApp({ served, profile });
});

afterEach(async () => {
  await app.close();
  await served.close();
  await removeFolder(profile);
});

const pages = [
  { name: 'our own page', file: OWN },
  { name: 'the export of a wiki', file: WIKI_PAGE },
];

describe.each(pages)('a meeting from $name', ({ file }) => {
  test('is run, minuted, closed, opened again and printed', async () => {
    let page = await app.open();
    await importPage(page, file);
    await expect.poll(() => page.getByRole('radio', { name: /^Day \d/ }).count()).toBe(3);

    await view(page, 'Run');
    await page
      .getByRole('button', { name: /^Start/ })
      .first()
      .click();
    // It was planned for days that are over.
    await page.getByRole('button', { name: 'Start today' }).click();
    await page.getByRole('button', { name: /^Next/ }).waitFor();
    const minutes = minutesOf(page);
    await minutes.click();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.press('Enter');
    await page.keyboard.type('Ærøskøbing votes for 3 × 5 and “quotes” it');
    await expectSaved(page);
    const address = page.url();

    await app.close();
    app = await startApp({ served, profile });
    page = await app.open(address.slice(address.indexOf('#')));
    const again = minutesOf(page);
    await again.getByText('Ærøskøbing votes for 3 × 5 and “quotes” it').waitFor();
    await expect.poll(() => page.getByRole('button', { name: /^Next/ }).isVisible()).toBe(true);

    const other = await startApp({ served });
    await correctApart(page, await other.open('#/join')).finally(other.close);

    const printed = (await pdfPages(await exportAs(page, 'PDF'))).join(' ').replace(/\s+/g, ' ');
    expect(printed).toContain('Ærøskøbing votes for 3 × 5 and “quotes” it');
    expect(printed).toMatch(/Pay 40000 now and (?:2,600|1,800) \[disputed\] later/);
    expect(printed).toContain('It was not ratified');
    expect(app.problems).toEqual([]);
  });
});

/** Both add the same missing zero and word, and each changes another digit of a second figure. */
async function correctApart(host: Page, guest: Page): Promise<void> {
  await appendToMinutes(host, '\nPay 4000 now and 1,600 later\nIt was ratified');
  await guest.getByRole('textbox', { name: 'Invite' }).fill(await inviteLink(host));
  await guest.getByRole('textbox', { name: 'Your name' }).fill('Ines');
  await guest.getByRole('button', { name: 'Join' }).click();
  await openView(guest, 'Run');
  await minutesOf(guest).getByText('It was ratified').waitFor();
  await toggleOffline(guest);
  for (const [page, before, digit] of [
    [host, 'now and ', '2'],
    [guest, 'now and 1,', '8'],
  ] as const) {
    await select(page, 'Pay 4000', 'end');
    await page.keyboard.type('0');
    await select(page, before, 'end');
    await page.keyboard.press('Delete');
    await page.keyboard.type(digit);
    await select(page, 'ratified', 'start');
    await page.keyboard.type('not ');
  }
  await toggleOffline(guest);
  for (const page of [host, guest]) {
    const conflict = page.getByRole('group', { name: 'Conflicting edits to the same words' });
    for (const figure of ['2,600', '1,800'])
      await conflict.getByText(`Pay 40000 now and ${figure} later`).waitFor();
  }
}

async function view(page: Page, name: string): Promise<void> {
  await page.getByRole('navigation', { name: 'Meeting views' }).getByRole('link', { name }).click();
}

async function expectSaved(page: Page): Promise<void> {
  await page.getByText('Saved on this device').first().waitFor();
}
