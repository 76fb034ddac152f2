// Two people add the same person, day and next meeting while one of them is offline.

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { disableFeatures } from '../../build/scripts/tools.ts';
import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import { collectRegisters } from '../../shared/domain/registers/registers.ts';
import { startApp } from './support/app.ts';
import { importPage } from './support/import-page.ts';
import {
  appendToMinutes,
  exportAs,
  inviteLink,
  minutesOf,
  openDetails,
  openView,
} from './support/meeting.ts';

const LOOPBACK = ['--allow-loopback-in-peer-connection', disableFeatures('WebRtcHideLocalIpsWithMdns')];
const NAME = 'Xenia Quill';

test('a person, a day and a next meeting that both added are there once', async () => {
  const [host, guest] = await shareMeeting();
  await toggleOffline(guest);
  const items = [
    await addAll(host, `${NAME} <xenia@example.org>`, 'Gutters'),
    await addAll(guest, `${NAME}, Harbour`, 'Chimney'),
  ];
  await toggleOffline(guest);

  for (const page of [host, guest]) {
    // Each stays on the day they were looking at, whichever copy's id it now has.
    for (const title of ['Gutters', 'Chimney'])
      await page.locator('[data-item]', { hasText: title }).waitFor();
    for (const { url, title } of items) {
      await page.goto(url);
      await minutesOf(page).getByRole('group', { name: NAME }).getByText(`fix ${title}`).waitFor();
    }
  }
  const record: MeetingRecord = JSON.parse(String(await exportAs(guest, 'JSON')));
  const people = record.people.filter(({ name }) => name === NAME);
  expect(people).toMatchObject([{ email: 'xenia@example.org', organisation: 'Harbour' }]);
  expect(record.days.slice(3)).toMatchObject([{ blocks: [{ items: [{}, {}] }] }]);
  expect(record.next.filter(({ dates }) => dates.includes('2031'))).toHaveLength(1);
  const assigned = collectRegisters(record)
    .actions.slice(-2)
    .flatMap(({ action }) => action.attrs.assignees);
  expect(assigned).toEqual([people[0]?.id, people[0]?.id]);
});

async function shareMeeting(): Promise<[Page, Page]> {
  const served = await serveApp(0);
  onTestFinished(() => served.close());
  const open = async (hash: string): Promise<Page> => {
    const app = await startApp({ served, flags: LOOPBACK });
    onTestFinished(() => app.close());
    return app.open(hash);
  };
  const [host, guest] = [await open('#/'), await open('#/join')];
  await importPage(host, join(ROOT, 'test', 'fixtures', 'pages', 'spring-review.md'));
  await openView(host, 'Run');
  await minutesOf(host).waitFor();
  await guest.getByRole('textbox', { name: 'Invite' }).fill(await inviteLink(host));
  await guest.getByRole('textbox', { name: 'Your name' }).fill('Ines Maur');
  await guest.getByRole('button', { name: 'Join' }).click();
  for (const page of [host, guest]) await openView(page, 'Plan');
  await guest.getByRole('button', { name: 'Edit people' }).waitFor();
  return [host, guest];
}

async function toggleOffline(page: Page): Promise<void> {
  await page.locator('[data-connection-chip]').click();
  const panel = page.getByRole('dialog', { name: 'Connection' });
  await panel.getByRole('switch', { name: 'Work offline' }).locator('xpath=ancestor::label').click();
  await page.keyboard.press('Escape');
  await panel.waitFor({ state: 'detached' });
}

/** Ends in the plan of the new day, which has an item `title` with an action for the new person. */
async function addAll(page: Page, person: string, title: string): Promise<{ url: string; title: string }> {
  const enter = async (name: string, text: string): Promise<void> => {
    await page.getByRole('textbox', { name }).fill(text);
    await page.keyboard.press('Enter');
  };
  await page.getByRole('button', { name: 'Edit people' }).click();
  await enter('Add people', person);
  await page.keyboard.press('Escape');
  await openDetails(page);
  await page.getByRole('button', { name: 'Announce…' }).click();
  await enter('Dates', '7 April 2031');
  await page.getByRole('button', { name: 'Add a day' }).click();
  await page.locator('[data-item]').first().waitFor({ state: 'detached' });
  await enter('Add an item', title);
  const item = await page.locator('[data-item]', { hasText: title }).getAttribute('data-item');
  const url = page.url().replace(/plan[^#]*$/, `run/${item}`);
  await page.goto(url);
  await appendToMinutes(page, 'a: @Xenia');
  await page.getByRole('option', { name: NAME }).click();
  await page.keyboard.type(`fix ${title}`);
  await openView(page, 'Plan');
  await page.getByRole('radio', { name: /^Day 4/ }).click();
  return { url, title };
}
