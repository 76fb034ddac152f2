// The chair moves into and out of confidential items while a colleague takes the minutes.
import type { TiptapEditorHTMLElement } from '@tiptap/core';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { inviteLink } from './support/meeting.ts';
import { button, join } from './support/team.ts';

let apps: App[] = [];
let chair: Page;
let mia: Page;

const row = (page: Page, item: string) =>
  page.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name: item });
const minutes = (page: Page, item: string) => page.getByRole('textbox', { name: `Minutes of ${item}` });
const expectLines = (item: string, lines: string[], reader = chair) =>
  expect
    .poll(() =>
      minutes(reader, item).evaluate(({ editor }: TiptapEditorHTMLElement) =>
        editor?.state.doc.children.map((line) => line.textContent).filter(Boolean),
      ),
    )
    .toEqual(lines);

async function moveOn(item: string): Promise<void> {
  // Within an item's first second, Next counts as a double click.
  const timer = chair.getByRole('timer').first();
  await expect.poll(() => timer.textContent()).not.toBe(await timer.textContent());
  await button(chair, /^Next: /).click();
  await row(mia, item).getByText('current item').waitFor();
}

beforeAll(async () => {
  const first = await startApp();
  const second = await startApp({ served: { url: first.url, close: async () => {} } });
  apps = [second, first];
  await second.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  chair = await first.open();
  await button(chair, /^Start now/).click();
  await chair.locator('[data-current-minutes] :focus').waitFor();
  await chair.getByLabel('New agenda item').pressSequentially('Salary\nDues\nDispute\n');
  for (const item of ['Salary', 'Dispute']) {
    await row(chair, item).click();
    await button(chair, `Options for ${item}`).click();
    await chair.getByRole('menuitem', { name: 'Mark this item as confidential' }).click();
  }
  await row(chair, 'Discussion').click();
  mia = await second.open(new URL(await inviteLink(chair, 2)).hash);
  await join(mia, 'Mia');
  await minutes(mia, 'Discussion').waitFor();
});
afterAll(async () => {
  for (const app of apps) await app.close();
});

test('a note-taker finishes her line under the public item, and her next one is confidential', async () => {
  await mia.keyboard.type('- The roof');
  await moveOn('Salary');
  await mia.keyboard.type(' leaks\nRavi asks');
  await expectLines('Discussion', ['The roof leaks']);
  await expectLines('Salary', ['Ravi asks']);
});

test('her late confidential lines stay confidential when the chair returns to a public item', async () => {
  await moveOn('Dues');
  await mia.keyboard.type(' for more\nHe gets it');
  // The item is folded again for the chair, who has left it.
  await expectLines('Salary', ['Ravi asks for more', 'He gets it'], mia);
});

test('lines that she pastes after the move are confidential', async () => {
  await row(mia, 'Dues').click();
  await minutes(mia, 'Dues').waitFor();
  await mia.keyboard.type('Dues rise');
  await moveOn('Dispute');
  await mia.evaluate(() => navigator.clipboard.writeText('Ola sues\n\nWe settle'));
  await mia.keyboard.press('ControlOrMeta+v');
  await expectLines('Dispute', ['Ola sues', 'We settle']);
  await expectLines('Dues', ['Dues rise']);
});

test('she can go back to the public item on purpose, and add lines there', async () => {
  await row(mia, 'Dues').click();
  await minutes(mia, 'Dues').waitFor();
  await mia.keyboard.type('By 5\nFrom May');
  await expectLines('Dues', ['Dues rise', 'By 5', 'From May']);
});
