import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { answer, commentOn, highlighted, reply, selectWords, suggest, threadOn } from './support/comments.ts';
import { importPage } from './support/import-page.ts';
import { putLongMinutes } from './support/long-minutes.ts';
import { appendToMinutes, minutesOf } from './support/meeting.ts';

const SHORTCUT = process.platform === 'darwin' ? 'Control+Shift+J' : 'Alt+Shift+J';
const boxOf = (element: Locator) => element.evaluate((each) => each.getBoundingClientRect().toJSON());

test('words are commented on and corrected, and a thread outlives them', async () => {
  const app = await startApp();
  onTestFinished(() => app.close());
  const page = await app.open();
  await importPage(page, join(ROOT, 'test', 'fixtures', 'pages', 'spring-review.md'));
  await page.goto(page.url().replace(/plan$/, 'run'));
  const minutes = minutesOf(page);
  await appendToMinutes(page, '\nWe pay the roofer 4000 in spring.\nDecision: Buy slate tiles');

  await commentOn(minutes, 'slate', 'Not clay?');
  await suggest(minutes, '4000', '4500');
  await suggest(minutes, 'spring', 'summer');
  await expect.poll(() => highlighted(page)).toEqual(['4000', 'slate', 'spring']);
  // The editor draws a line anew for an edit that was not typed here. The next frame has its marks.
  const painted = await minutes.getByText('We pay').evaluate(async (line) => {
    const { view } = Reflect.get(line.closest('[contenteditable]') as Element, 'editor');
    view.dispatch(view.state.tr.insertText('So: ', view.posAtDOM(line, 0)));
    await null;
    await new Promise(requestAnimationFrame);
    return [...CSS.highlights.values()].flatMap((ranges) => [...ranges].map(String));
  });
  expect(painted).toContain('4000');
  await reply(page, 'slate', 'Clay is dear');
  await threadOn(page, 'slate')
    .getByRole('button', { name: /^Edit comment/ })
    .last()
    .click();
  await page.getByRole('textbox', { name: 'Your comment' }).waitFor();
  await page.keyboard.type('er.\n');

  await selectWords(minutes, 'roofer');
  await page.keyboard.press(SHORTCUT);
  await page.getByRole('textbox', { name: 'Comment', exact: true }).pressSequentially('Ask @Ine');
  await page.getByRole('option', { name: 'Ines Maur' }).waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await page.keyboard.press('ControlOrMeta+Enter');
  await threadOn(page, 'roofer').getByText('Ask @Ines Maur').waitFor();

  await answer(page, '4000', 'Accept');
  await minutes.getByText('We pay the roofer 4500 in spring.').waitFor();
  await answer(page, 'roofer', 'Resolve');
  await selectWords(minutes, 'pri');
  await page.keyboard.type('o');
  await threadOn(page, 'spring').getByText('The text has changed').waitFor();
  await answer(page, 'spring', 'Reject');
  await threadOn(page, 'spring').waitFor({ state: 'detached' });
  await expect.poll(() => highlighted(page)).toEqual(['slate']);

  await selectWords(minutes, 'slate');
  await page.keyboard.press('Backspace');
  await threadOn(page, 'slate').getByText('This text was deleted.').waitFor();
  await threadOn(page, 'slate').getByText('Clay is dearer.').waitFor();
});

test('in long minutes a comment stands beside its words, or in a sheet below them', async () => {
  const app = await startApp({ viewport: { width: 1280, height: 720 } });
  onTestFinished(() => app.close());
  const page = await app.open();
  const { keyboard } = page;
  const quiet = await putLongMinutes(app, page, []);
  const busy = await putLongMinutes(app, page, [
    1,
    2,
    3,
    ...Array.from({ length: 27 }, (_, i) => 30 + 10 * i),
  ]);
  const minutes = page.getByRole('textbox', { name: 'Minutes of Item 2' });
  const line = (n: number) => minutes.getByText(`Point ${n}:`);
  const card = (n: number) => page.getByRole('article', { name: `Comment by Ana: Point ${n}:` });
  const focused = (element: Locator) => element.and(page.locator(':focus')).waitFor();
  const centre = (n: number) => line(n).evaluate((element) => element.scrollIntoView({ block: 'center' }));
  const expectLevel = (a: Locator, b: Locator) =>
    expect.poll(async () => Math.abs((await boxOf(a)).top - (await boxOf(b)).top)).toBeLessThan(6);

  // The first comment narrows the text, and its words stay where they are.
  await page.goto(quiet.url);
  await selectWords(minutes, 'Point 150');
  await centre(150);
  await page.getByRole('button', { name: 'Comment', exact: true }).waitFor();
  const before = await boxOf(line(150));
  await keyboard.press(SHORTCUT);
  await focused(page.getByRole('textbox', { name: 'Comment', exact: true }));
  await keyboard.type('Why?\n');
  await expectLevel(threadOn(page, 'Point 150'), line(150));
  expect(Math.abs((await boxOf(line(150))).top - before.top)).toBeLessThan(2);
  await answer(page, 'Point 150', 'Resolve');
  await expect.poll(async () => (await boxOf(line(150))).width).toBe(before.width);

  // A link leads to a thread, and only those near it are drawn.
  await page.goto(`${busy.url}/${busy.threads.at(-1)}`);
  await focused(card(290));
  await expectLevel(card(290), line(290));
  expect(await page.getByRole('article', { name: /^Comment by/ }).count()).toBeLessThan(8);
  expect((await highlighted(page)).length).toBeLessThan(8);

  await keyboard.press('Escape');
  await centre(2);
  // The item above gets its minutes once it is near the view, which moves the line until the next frame.
  await page.getByRole('textbox', { name: 'Minutes of Item 1' }).waitFor();
  await centre(2);
  await line(2).click({ position: { x: 10, y: 10 } });
  await expectLevel(card(2), line(2));
  for (const n of [2, 3, 30, 40]) {
    await keyboard.press(SHORTCUT);
    await focused(card(n));
  }
  // To axe, the button of a card that is scrolled half under the toolbar is too small a target.
  await centre(40);
  expect(await axeViolations(page)).toEqual([]);
  for (const n of [50, 60, 70]) {
    // Past Delete, Resolve and Reply.
    for (let i = 0; i < 4; i += 1) await keyboard.press('Tab');
    await focused(card(n));
    await expectLevel(card(n), line(n));
  }
  await keyboard.press('Escape');
  await focused(minutes);

  await page.setViewportSize({ width: 455, height: 720 });
  await page.getByRole('button', { name: 'Comment by Ana: Point 70:' }).waitFor();
  await line(70).evaluate((element) => element.scrollIntoView({ block: 'end' }));
  await keyboard.press(SHORTCUT);
  await focused(card(70));
  for (const key of ['Tab', 'Tab', 'Tab', 'Enter']) await keyboard.press(key);
  await focused(page.getByRole('textbox', { name: 'Your reply' }));
  await expect
    .poll(async () => (await boxOf(card(70))).top - (await boxOf(line(70))).top)
    .toBeGreaterThan(24);
  expect((await boxOf(line(70))).top).toBeGreaterThan((await boxOf(page.getByRole('main'))).top);
  expect(await axeViolations(page)).toEqual([]);
  await keyboard.type('Because\n');
  await card(70).getByText('Because').waitFor();
  await keyboard.press('Escape');
  await card(70).waitFor({ state: 'detached' });
  await keyboard.type('!');
  await minutes.getByText('Point 70:!').waitFor();
});
