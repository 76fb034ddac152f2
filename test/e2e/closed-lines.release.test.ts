// Mara reads a closed session and Zeno does not. Both write while it is closed, and while it runs.
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { toggleOffline } from './support/apart.ts';
import { startApp } from './support/app.ts';
import { appendToMinutes, inviteLink, minutesOf, openView, selectedItem } from './support/meeting.ts';
import { openSample } from './support/sample-meeting.ts';
import { button, join } from './support/team.ts';
import { pickVersion, publishVersion } from './support/versions.ts';
import { copyLink, startWeekly, WEEKS } from './support/weekly-team.ts';

const [NEWS, FEES] = ['News from the branches', 'Should we end late fees?'];
const row = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name });
const lines = (page: Page) => expect.poll(() => minutesOf(page).locator('p').allTextContents());

test('a line that is typed while its item closes stays whole, a guest’s line stays, and a reader’s can be put back', async () => {
  const first = await startApp();
  const served = { url: first.url, close: async () => {} };
  const apps = [await startApp({ served }), await startApp({ served, colorScheme: 'dark' }), first] as const;
  onTestFinished(async () => {
    for (const app of apps) await app.close();
  });
  for (const app of apps) await app.context.clock.install({ time: '2026-03-10T16:00:00Z' });
  const chair = await first.open();
  await chair.getByRole('heading', { level: 1 }).waitFor();
  await openSample(chair);
  const link = new URL(await inviteLink(chair)).hash;
  await openView(chair, 'Run');
  await button(chair, /^Start: Welcome/).click();
  const [mara, zeno] = [await apps[0].open(link), await apps[1].open(link)];
  const pass = () => Promise.all([chair, mara, zeno].map((page) => page.clock.runFor(2_000)));
  await join(mara, 'Mara Okafor');
  await join(zeno, 'Zeno');
  await button(zeno, 'Confirm').click();
  await pass();
  await button(chair, /^Next: /).click();

  await row(chair, FEES).click();
  await button(chair, `Options for ${FEES}`).click();
  await chair.getByRole('menuitem', { name: 'Mark this item as confidential' }).click();
  const question = chair.getByRole('alertdialog');
  await question.getByRole('checkbox', { name: 'Mara Okafor', checked: true }).waitFor();
  if (await question.getByRole('checkbox', { name: 'Zeno' }).isChecked())
    await question.getByRole('checkbox', { name: 'Zeno' }).press('Space');
  await row(mara, FEES).click();
  let typed = 'Quince';
  await appendToMinutes(mara, `\n${typed}`);
  const closing = question.getByRole('button', { name: 'Make it a closed session' }).click();
  const isInSession = selectedItem(mara).filter({ has: minutesOf(mara), hasText: 'goes only to' });
  while ((await isInSession.count()) === 0) {
    const key = 'abcdefg hijk'.charAt(typed.length % 12);
    typed += key;
    await mara.keyboard.type(key);
    // Chromium puts keys first, so a page that gets them without a gap does nothing else.
    await mara.evaluate("scheduler.postTask(() => {}, { priority: 'background' })");
  }
  await closing;
  await mara.keyboard.type('z');
  await lines(chair).toContain(`${typed}z`);
  expect((await minutesOf(chair).textContent())?.match(/Quince/g)).toHaveLength(1);

  await row(mara, NEWS).click();
  await toggleOffline(mara);
  await pass();
  await button(chair, /^Next: /).click();
  await row(zeno, 'Closed session').getByText('current item').waitFor();
  await pass();
  await appendToMinutes(mara, '\nMedlar objects.');
  await toggleOffline(mara);
  await row(zeno, NEWS).click();
  await appendToMinutes(zeno, '\nWalnut reports.');
  await zeno.locator('[data-waiting-label]', { hasText: 'A closed session is running' }).waitFor();
  await lines(chair).toContain('Medlar objects.');
  const marker = button(chair, `Moved here from “${NEWS}”`);
  await marker.or(button(chair, 'Put back…')).first().waitFor();
  if ((await button(chair, 'Put back…').count()) === 0) await marker.click();
  await button(chair, 'Put back…').click();
  await question.getByText('everyone invited to the meeting will read it').waitFor();
  await question.getByRole('button', { name: 'Put back', exact: true }).click();
  await lines(zeno).toEqual(expect.arrayContaining(['Walnut reports.', 'Medlar objects.']));
  await lines(chair).not.toContain('Medlar objects.');
});

test('a published version asks about a line that was since moved into a closed session', async () => {
  const app = await startApp();
  onTestFinished(() => app.close());
  await app.context.clock.install({ time: WEEKS[0] });
  const page = await app.open();
  await startWeekly(page, '');
  await button(page, 'Options for Discussion').click();
  await page.getByRole('menuitem', { name: 'Mark as confidential' }).click();
  await button(page, 'Share').click();
  await button(page, 'Make it a closed session').click();
  await copyLink(page);
  await openView(page, 'Run');
  await page.getByLabel('New agenda item').pressSequentially('Roof\n');
  await row(page, 'Roof').click();
  await appendToMinutes(page, 'Sloe is leaving.');
  await publishVersion(page, 1);

  await openView(page, 'Run');
  await row(page, 'Roof').click();
  await appendToMinutes(page, '');
  for (const key of ['Shift+Home', 'Backspace']) await page.keyboard.press(key);
  await row(page, 'Discussion').click();
  await selectedItem(page).getByText('What is written here goes only to you.').waitFor();
  await appendToMinutes(page, 'Sloe is leaving.');
  await pickVersion(page, 'Version 1');
  await page.getByText('This line may have moved into a confidential item').waitFor();
});
