// Attendance through the app's own window, by keyboard alone: the roll is taken, somebody comes late, somebody leaves, a
// decision is made without them, and the minutes say so.

import { expect, onTestFinished, test } from 'vitest';
import { startApp } from './support/app.ts';
import { runAxe } from './support/axe.ts';
import { shortcut } from './support/keys.ts';
import { exportAs, minutesOf, openView, selectedItem, selectedTitle } from './support/meeting.ts';
import { pdfText, showOptions } from './support/publish.ts';
import { button } from './support/team.ts';

test('who was in the room, from the roll to the published page', async () => {
  const app = await startApp({ timezoneId: 'America/Phoenix' });
  try {
    // 09:00 in Phoenix.
    await app.context.clock.install({ time: '2026-03-10T16:00:00Z' });
    const page = await app.open();
    const view = (name: string) =>
      page.getByRole('navigation', { name: 'Meeting views' }).getByRole('link', { name }).click();
    const attendance = page.getByRole('region', { name: 'Attendance' });
    const press = (...keys: string[]) =>
      keys.reduce((last, key) => last.then(() => page.keyboard.press(key)), Promise.resolve());
    const say = async (name: string) => {
      await page.keyboard.type(name);
      await attendance.getByText(/^Enter (marks|records) /).waitFor();
      await press('Enter');
    };
    const present = (words: string) => selectedItem(page).getByRole('button', { name: words }).waitFor();

    await page.getByRole('button', { name: /sample meeting/ }).click();
    await view('Run');
    await minutesOf(page).click();
    await press('ControlOrMeta+Enter');
    await page.clock.runFor(3 * 60_000);

    await press(shortcut('attendance'));
    await say('oskar');
    await attendance.getByRole('button', { name: 'Everyone else is here' }).press('Enter');
    await present('17 present');
    const found = await runAxe(page);
    expect(found).toEqual([]);

    // Wanda sent apologies and comes all the same, late; Jonas has to go.
    await page.clock.runFor(12 * 60_000);
    await attendance.getByRole('textbox').focus();
    await say('wanda');
    await present('18 present, Wanda from 09:15');
    await page.clock.runFor(5 * 60_000);
    await say('jonas');
    // Ticked again by mistake, and taken off at once: he has left when he left.
    await page.clock.runFor(20_000);
    await say('jonas');
    await say('jonas');
    await press('Escape');
    await page
      .getByRole('textbox', { name: /^Minutes of Welcome/ })
      .and(page.locator(':focus'))
      .waitFor();
    // Having come, Wanda can be chosen as chair.
    await button(page, /Chair/).click();
    await page.getByRole('option', { name: /^Wanda/ }).waitFor();
    await press('Escape');
    await page.getByRole('listbox').waitFor({ state: 'detached' });

    await press('ControlOrMeta+Enter');
    await selectedTitle(page, 'News from the branches').waitFor();
    await present('17 present');
    await press('ControlOrMeta+Shift+D');
    await page.keyboard.type('Nothing is moved this year');
    await page.clock.runFor(10 * 60_000);

    await view('Publish');
    await showOptions(page);
    await page.getByRole('switch', { name: 'Headcount at decisions' }).press('Space');
    const paper = pdfText(await exportAs(page, 'PDF'));
    for (const words of ['17 in the room, without Jonas Lindqvist', 'until 09:20', 'from 09:15'])
      expect(paper).toContain(words);
    await view('Actions');
    await page.getByRole('button', { name: /^Decisions/ }).click();
    await page.getByText('17 present, without Jonas Lindqvist').waitFor();

    // A week after its end, Run still shows the sitting that was held.
    await view('Run');
    await page.getByRole('button', { name: 'More controls' }).click();
    await page.getByRole('menuitem', { name: /^End / }).click();
    await page.getByRole('heading', { name: 'Present', exact: true }).waitFor();
    await view('Plan');
    await page.clock.setSystemTime('2026-03-17T16:00:00Z');
    await view('Run');
    await page
      .getByRole('region', { name: 'In the room' })
      .getByText(/^18 of /)
      .waitFor();
  } finally {
    await app.close();
  }
});

test('a typed name stays as an attendee, two Sams are asked about, and Actions adds an action item', async () => {
  const app = await startApp();
  onTestFinished(() => app.close());
  const page = await app.open();
  await button(page, /^Start now/).click();
  await minutesOf(page).and(page.locator(':focus')).waitFor();
  await page.keyboard.press(shortcut('attendance'));
  const attendance = page.getByRole('region', { name: 'Attendance' });
  await attendance
    .getByRole('textbox', { name: /^Find or add/ })
    .pressSequentially('Sam Lee (SLE)\nSam Ortiz\nSam\n');
  await attendance.getByText(/^Which one/).waitFor();
  await attendance.getByText('2 of 2').waitFor();
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await attendance.getByRole('checkbox', { name: 'Sam Ortiz', checked: false }).waitFor();
  // A guest who has left would not be counted.
  await attendance.getByText('1 of 2').waitFor();

  await minutesOf(page).click();
  await page.keyboard.type('Motion: Buy a van\n');
  await minutesOf(page).getByRole('button', { name: 'Vote' }).click();
  await page.getByRole('combobox', { name: 'Moved by' }).fill('SLE');
  await page.keyboard.press('Enter');
  await page.getByText('Moved by Sam Lee', { exact: true }).waitFor();
  await page.getByRole('combobox', { name: 'Seconded by' }).fill('Ortiz');
  await page.keyboard.press('Tab');
  await minutesOf(page)
    .getByText(/Sam Ortiz/)
    .waitFor();
  await page.getByRole('textbox', { name: 'Votes' }).press('Escape');

  await openView(page, 'Actions');
  await button(page, 'Add an action item').click();
  await page.keyboard.type('Book the hall');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /Assignee/ })
    .click();
  await page.getByRole('option', { name: 'Sam Lee' }).click();
  await button(page, 'Add').click();
  await page.getByRole('row', { name: /Book the hall/ }).waitFor();
  await openView(page, 'Run');
  await minutesOf(page)
    .getByRole('group', { name: /Sam Lee/ })
    .getByText('Book the hall')
    .waitFor();
});
