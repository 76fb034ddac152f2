// A chair and an attendee in half a screen. Neither clicks into the text.
import type { TiptapEditorHTMLElement } from '@tiptap/core';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { shortcut } from './support/keys.ts';
import { inviteLink, openView } from './support/meeting.ts';
import { button, join } from './support/team.ts';

const HALF = { width: 700, height: 800 };
let apps: App[] = [];
let rob: Page;
let mia: Page;

beforeAll(async () => {
  const first = await startApp();
  const second = await startApp({ served: { url: first.url, close: async () => {} }, viewport: HALF });
  apps = [second, first];
  for (const app of apps) await app.context.clock.install();
  await first.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  rob = await first.open();
  await button(rob, /^Start now/).click();
  await rob.locator('[data-current-minutes] :focus').waitFor();
  await rob.getByLabel('New agenda item').pressSequentially('Roof\nDues\nBerths\n');
  mia = await second.open(new URL(await inviteLink(rob)).hash);
  await join(mia, 'Mia');
  await rob.setViewportSize(HALF);
});
afterAll(async () => {
  for (const app of apps) await app.close();
});

const minutes = (page: Page, item: string) => page.getByRole('textbox', { name: `Minutes of ${item}` });
const expectLines = (page: Page, item: string, lines: string[]) =>
  expect
    .poll(() =>
      minutes(page, item).evaluate(({ editor }: TiptapEditorHTMLElement) =>
        editor?.state.doc.children.map((line) => line.textContent),
      ),
    )
    .toEqual(lines);

async function next() {
  await Promise.all([rob, mia].map((page) => page.clock.runFor(2_000)));
  await rob.keyboard.press('ControlOrMeta+Enter');
}

async function choose(page: Page, item: string) {
  await button(page, /^Agenda/).click();
  await page.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name: item }).click();
}

test('an invited editor chooses Run and types into the minutes, where a lone space writes nothing', async () => {
  await openView(mia, 'Plan');
  await openView(mia, 'Run');
  await minutes(mia, 'Discussion').waitFor();
  await mia.keyboard.type(' Hello');
  await expectLines(rob, 'Discussion', ['Hello']);
});

test('a sentence goes on after Plan, attendance and Tab', async () => {
  await rob.keyboard.type('Alex:');
  await openView(rob, 'Plan');
  await openView(rob, 'Run');
  await rob.keyboard.type(' the');
  await button(rob, /^People and pace/).click();
  await button(rob, /^Take attendance/).click();
  await rob.keyboard.type('Ola\n');
  await button(rob, 'Done').click();
  await rob.keyboard.type(' rules');
  await rob.keyboard.press('Tab');
  await rob.keyboard.type(' overlapp');
  await button(rob, /^Agenda/).click();
  await rob.keyboard.press('Backspace');
  await expectLines(rob, 'Discussion', ['Hello', 'Alex: the rules overlap']);
});

test('somebody who leaves by Escape and Tab reaches a control, and their next letter returns to the sentence', async () => {
  for (const key of ['Escape', 'Tab']) await rob.keyboard.press(key);
  await rob.locator('button:focus').waitFor();
  await rob.keyboard.type('s');
  await expectLines(rob, 'Discussion', ['Hello', 'Alex: the rules overlaps']);
});

test('the Decision button converts the sentence, and Next reads the last line', async () => {
  await button(rob, 'Decision').click();
  await rob.keyboard.type('\nAction: Ola to ring');
  await next();
  await rob.keyboard.type('Tiles are loose');
  await minutes(mia, 'Discussion')
    .getByRole('group', { name: /^Action item, Ola/ })
    .waitFor();
  expect(
    await minutes(mia, 'Discussion').locator('[data-kind=decision], [data-decision]').textContent(),
  ).toContain('rules overlap');
});

test('after Follow and a click below the text, the first word begins a line below the colleague’s', async () => {
  await button(mia, 'Follow the meeting').click();
  await expectLines(mia, 'Roof', ['Tiles are loose']);
  const { x = 0, y = 0, height = 0 } = (await minutes(mia, 'Roof').boundingBox()) ?? {};
  await mia.mouse.click(x + 200, y + height - 4);
  await mia.keyboard.type('Gutters too');
  await expectLines(rob, 'Roof', ['Tiles are loose', 'Gutters too']);
});

test('a paste goes into the chosen item, and Plan leads back there', async () => {
  await rob.evaluate(() => navigator.clipboard.writeText('Pasted'));
  await choose(rob, 'Dues');
  await button(rob, /^People and pace/).click();
  await rob.keyboard.press('ControlOrMeta+v');
  await openView(rob, 'Plan');
  await openView(rob, 'Run');
  await rob.keyboard.type(' here');
  await expectLines(rob, 'Dues', ['Pasted here']);
});

test('a composition after the key for the current item is in a new line from its start', async () => {
  await rob.keyboard.press(shortcut('liveItem'));
  const input = await rob.context().newCDPSession(rob);
  await input.send('Input.imeSetComposition', { text: 'やね', selectionStart: 2, selectionEnd: 2 });
  await expectLines(rob, 'Roof', ['Tiles are loose', 'Gutters too', 'やね']);
  await input.send('Input.insertText', { text: '屋根' });
  await expectLines(mia, 'Roof', ['Tiles are loose', 'Gutters too', '屋根']);
});

test('Next takes the words along', async () => {
  await rob.keyboard.type('!');
  await next();
  await rob.keyboard.type('Dues rise');
  await expectLines(rob, 'Dues', ['Pasted here', 'Dues rise']);
  await expectLines(mia, 'Roof', ['Tiles are loose', 'Gutters too', '屋根!']);
});

test('undoing a pasted screenshot removes its file for colleagues, and redo brings it back', async () => {
  await choose(mia, 'Dues');
  const bytes = [...(await rob.screenshot({ clip: { x: 0, y: 0, width: 40, height: 40 } }))];
  await rob.evaluate(
    (png) =>
      navigator.clipboard.write([
        new ClipboardItem({ 'image/png': new Blob([new Uint8Array(png)], { type: 'image/png' }) }),
      ]),
    bytes,
  );
  const file = mia.getByRole('listitem').filter({ hasText: 'image.png' });
  for (const key of ['v', 'z', 'Shift+z']) {
    await rob.keyboard.press(`ControlOrMeta+${key}`);
    for (const part of [file, minutes(rob, 'Dues').locator('img')])
      await part.waitFor({ state: key === 'z' ? 'detached' : 'visible' });
  }
});

test('words that follow a click on a picture go below it', async () => {
  const picture = minutes(rob, 'Dues').locator('img');
  await picture.click();
  await rob.keyboard.type('Seen');
  await minutes(mia, 'Dues').getByText('Seen').waitFor();
  expect(await picture.count()).toBe(1);
});

test('words that follow a click on Work offline reach the minutes, and leave the switch on', async () => {
  await rob.locator('[data-connection-chip]').click();
  await rob.locator('label', { hasText: 'Work offline' }).click();
  await rob.keyboard.type(' by us all');
  await minutes(rob, 'Dues').getByText('Seen by us all').waitFor();
  await rob.locator('[data-connection-chip][aria-label^="Offline"]').waitFor();
});

test('choosing another item reads the last line', async () => {
  await rob.keyboard.type('\nAction: Ola to count');
  await choose(rob, 'Berths');
  await minutes(rob, 'Dues')
    .getByRole('group', { name: /^Action item, Ola/ })
    .waitFor();
});
