// Three people in real browsers edit the same minutes apart, and what each meant is there afterwards.
import type { TiptapEditorHTMLElement } from '@tiptap/core';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type ServedApp, serveApp } from '../../build/scripts/serve.ts';
import { toOutline } from '../shared/text/outline.ts';
import { select, toggleOffline } from './support/apart.ts';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { inviteLink, minutesOf, openView } from './support/meeting.ts';

let served: ServedApp;
let apps: App[];
let [host, ines, tomo]: [Page, Page, Page] = [] as never;

beforeAll(async () => {
  served = await serveApp(0);
  apps = await Promise.all([1, 2, 3].map(() => startApp({ served })));
  [host, ines, tomo] = (await Promise.all(apps.map((app, i) => app.open(i > 0 ? '#/join' : '')))) as [
    Page,
    Page,
    Page,
  ];
  await host.getByRole('button', { name: /^Start now/ }).click();
  await minutesOf(host).waitFor();
  const invite = await inviteLink(host);
  for (const [page, name] of [
    [ines, 'Ines'],
    [tomo, 'Tomo'],
  ] as const) {
    await page.getByRole('textbox', { name: 'Invite' }).fill(invite);
    await page.getByRole('textbox', { name: 'Your name' }).fill(name);
    await page.getByRole('button', { name: 'Join' }).click();
    await minutesOf(page).waitFor();
  }
});
afterAll(async () => {
  await Promise.all(apps.map((app) => app.close()));
  await served.close();
});

async function type(page: Page, at: string, edge: 'start' | 'end' | undefined, words: string) {
  await select(page, at, edge);
  await page.keyboard.type(words);
}

async function press(page: Page, at: string, edge: 'start' | 'end' | undefined, key: string) {
  await select(page, at, edge);
  await page.keyboard.press(key);
}

const outlineOf = async (page: Page) =>
  toOutline(
    await minutesOf(page).evaluate((field: TiptapEditorHTMLElement) => field.editor?.state.doc.toJSON()),
  );

async function allRead(...lines: string[]) {
  for (const page of [host, ines, tomo]) await expect.poll(() => outlineOf(page)).toEqual(lines);
}

/** The host replaces the minutes, and Ines goes offline with them. */
async function partWith(keys: string, ...lines: string[]) {
  await minutesOf(host).press('ControlOrMeta+a');
  await host.keyboard.press('Backspace');
  await host.keyboard.type(keys);
  await allRead(...lines);
  await toggleOffline(ines);
}

test('two who type into empty minutes get a line each, and a caret follows its words through a split', async () => {
  await toggleOffline(ines);
  await minutesOf(ines).pressSequentially('approved today');
  await minutesOf(tomo).pressSequentially('Roof repair');
  await toggleOffline(ines);
  const sorted = async (page: Page) => (await outlineOf(page)).sort();
  for (const page of [ines, tomo])
    await expect.poll(() => sorted(page)).toEqual(['Roof repair', 'approved today']);
  await select(tomo, 'repair', 'end');
  await press(ines, 'repair', 'start', 'Enter');
  await expect.poll(() => sorted(tomo)).toHaveLength(3);
  await tomo.keyboard.type(' soon');
  await expect.poll(() => sorted(host)).toEqual(['Roof ', 'approved today', 'repair soon']);
});

test('edits survive a conversion and a numbered list, also through a third person who reloads', async () => {
  await partWith(
    'Budget was not approved\nPay 40000\n- one\ntwo',
    'Budget was not approved',
    'Pay 40000',
    '- one',
    '- two',
  );
  await press(host, 'not ', undefined, 'Backspace');
  await type(host, '40000', undefined, '25000');
  await type(host, 'two', 'end', '\nthree\nfour');
  await press(host, 'two', undefined, 'Backspace');
  await expect.poll(() => outlineOf(tomo)).toEqual(await outlineOf(host));
  for (const page of [host, tomo]) await page.reload();
  for (const line of ['Budget', 'Pay']) await press(ines, line, 'start', 'ControlOrMeta+Shift+d');
  await press(ines, 'one', 'start', 'ControlOrMeta+Shift+7');
  await toggleOffline(ines);
  await allRead('! Budget was approved', '! Pay 25000', '1 one', '2 ', '3 three', '4 four');
});

test('the same indent, split, move and conversion made twice happen once', async () => {
  await partWith('go\nleft right\n- one\ntwo\nsix', 'go', 'left right', '- one', '- two', '- six');
  for (const page of [ines, tomo]) {
    await press(page, 'two', 'start', 'Tab');
    await press(page, 'right', 'start', 'Enter');
    await press(page, 'six', 'start', 'Alt+Shift+ArrowUp');
    await type(page, 'go', 'start', 'd: ');
    await type(page, page === ines ? 'go' : 'six', 'end', '!');
  }
  await toggleOffline(ines);
  await allRead('! go!', 'left ', 'right', '- six!', '- one', '  - two');
});

test('words get a line of their own when a colleague undoes theirs, and an undo says what they keep', async () => {
  await partWith('Costs\nRoof', 'Costs', 'Roof');
  await toggleOffline(ines);
  await select(tomo, 'Roof', 'end');
  await press(host, 'Roof', 'end', 'ControlOrMeta+z');
  await allRead('Costs');
  await tomo.keyboard.press('Backspace');
  await tomo.keyboard.type('5');
  await allRead('Costs', '5');
  await type(host, '5', 'end', '00');
  await allRead('Costs', '500');
  await tomo.keyboard.press('ControlOrMeta+z');
  await tomo.locator('[data-toasts]').getByText('Others have written there since').waitFor();
});

test('a conflict shows both versions by name, Publish warns of it, and one click resolves it for all', async () => {
  await partWith('Pay 40000 now', 'Pay 40000 now');
  for (const [page, sum] of [
    [ines, '25000'],
    [tomo, '30000'],
  ] as const) {
    await type(page, '40000', undefined, sum);
    await type(page, 'now', 'end', '\nd: Fix the roof');
  }
  await toggleOffline(ines);
  const conflict = (page: Page) => page.getByRole('group', { name: 'Conflicting edits to the same words' });
  await conflict(tomo).waitFor();
  await ines.getByRole('region', { name: 'Notice' }).getByText('Conflicting edits in Discussion.').waitFor();
  for (const version of [/Ines\s*Pay 25000 now/, /Tomo\s*Pay 30000 now/])
    await expect.poll(() => conflict(host).textContent()).toMatch(version);
  await minutesOf(host)
    .getByTitle(/^Conflicting edits/)
    .waitFor();
  expect(await axeViolations(host)).toEqual([]);

  await minutesOf(host).press('ControlOrMeta+Home');
  await host.keyboard.press('Shift+End');
  await host.keyboard.press('ControlOrMeta+x');
  const decided = host.getByRole('group', { name: /^Cutting this text decided/ });
  await expect.poll(() => decided.textContent()).toMatch(/Ines\s*Pay 25000 now/);
  await host.keyboard.press('ControlOrMeta+z');
  await conflict(host).waitFor();
  expect(await decided.count()).toBe(0);

  await openView(host, 'Publish');
  await host.getByRole('group', { name: 'Resolve conflicting edits' }).getByRole('link').click();
  await host.getByRole('button', { name: 'Keep this edit: Ines' }).click();
  await conflict(host).waitFor({ state: 'detached' });
  await host.getByRole('button', { name: 'Combine' }).click();
  await allRead('Pay 25000 now', '! Fix the roof');
  await conflict(tomo).waitFor({ state: 'detached' });
});
