// A general meeting whose members are counted, not listed.

import { expect, onTestFinished, test } from 'vitest';
import { startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { exportAs, inviteLink, minutesOf, openDetails, openView } from './support/meeting.ts';
import { button } from './support/team.ts';

test('the numbers are asked for, and a motion gets a threshold of its own', async () => {
  const app = await startApp();
  onTestFinished(() => app.close());
  const page = await app.open();
  const form = page.getByRole('dialog');
  const motion = page.getByRole('group', { name: 'Motion', exact: true });
  await button(page, /^Start from a template/).click();
  await button(page, 'Use template: Board meeting').click();
  await button(page, 'Create meeting').click();
  await openDetails(page);
  await button(page, /^Voting rules/).click();
  await form.getByRole('textbox', { name: /^Number of voting members/ }).fill('100');
  await form.getByRole('checkbox', { name: 'Allow proxy votes' }).press('Space');
  await button(page, 'Save').click();
  await openView(page, 'Run');
  await minutesOf(page).click();
  await page.keyboard.type('Motion: Change the statutes 36-22-2\n');
  await motion.getByText('Carried: 36 for, 22 against, 2 abstentions (quorum not checked)').waitFor();
  await motion.getByText('enter the number of members present').waitFor();

  await page.getByRole('textbox', { name: 'Members present' }).fill('480');
  await page.keyboard.press('Enter');
  await page.getByText('Enter a whole number from 0 to 100.').waitFor();
  await page.getByRole('textbox', { name: 'Members present' }).fill('48');
  await page.keyboard.press('Enter');
  await motion.getByText('enter the number of proxies').waitFor();

  await motion.getByRole('button', { name: 'Vote' }).click();
  await form.getByRole('textbox', { name: 'Proxies' }).fill('12');
  await form.getByRole('button', { name: /This motion needs/ }).click();
  await page.getByRole('option', { name: 'At least two thirds' }).click();
  await page.getByRole('listbox').waitFor({ state: 'detached' });
  await page.keyboard.press('Escape');
  const lost = 'Lost: 36 for, 22 against, 2 abstentions (39 needed: two thirds of the votes cast)';
  await motion.getByText(lost, { exact: true }).waitFor();
  await page.getByText('Quorum present: 60 of 100 voting members (12 by proxy), 51 needed').waitFor();
  expect(String(await exportAs(page, 'Quorum Markdown'))).toMatch(
    /Quorum: Met, 60 of 100.*lost: 36-22-2; present: 60; proxies: 12/s,
  );
});

test('a vote takes the attendance that is ticked after it', async () => {
  const app = await startApp();
  onTestFinished(() => app.close());
  await app.context.clock.install({ time: '2026-10-20T09:00+02:00' });
  const page = await app.open();
  const motion = page.getByRole('group', { name: 'Motion', exact: true });
  await button(page, /^Start from a template/).click();
  await button(page, 'Use template: Board meeting').click();
  await page.getByRole('dialog').getByLabel('Date').fill('2026-10-20');
  await button(page, 'Create meeting').click();
  await button(page, /^(Edit|Add) people/).click();
  await page.getByRole('textbox', { name: 'Add people' }).fill('Ada Lund\nBen Osei\nCy Ferro\nDi Vale');
  await button(page, 'Add 4').click();
  await page.keyboard.press('Escape');
  await openView(page, 'Run');
  await button(page, /^Start: Apologies/).click();
  await minutesOf(page).click();
  await page.keyboard.type('Motion: Buy a van 2-0-0\n');
  await motion.getByText('(quorum not checked)').waitFor();
  await button(page, /^Take attendance/).click();
  for (const name of ['Ada Lund', 'Ben Osei']) await page.getByRole('checkbox', { name }).press('Space');
  await motion.getByText('No quorum: 2 for, 0 against, 0 abstentions (the quorum is 3)').waitFor();
  await page.getByRole('checkbox', { name: 'Cy Ferro' }).press('Space');
  await motion.getByText('Carried: 2 for, 0 against, 0 abstentions', { exact: true }).waitFor();
});

test('a member who is sent out for a closed session counts neither for the quorum nor in its vote', async () => {
  const app = await startApp();
  onTestFinished(() => app.close());
  await app.context.clock.install({ time: '2026-10-20T09:00+02:00' });
  const page = await app.open();
  const question = page.getByRole('alertdialog');
  await button(page, /^Start from a template/).click();
  await button(page, 'Use template: Board meeting').click();
  await page.getByRole('dialog').getByLabel('Date').fill('2026-10-20');
  await button(page, 'Create meeting').click();
  await button(page, /^(Edit|Add) people/).click();
  await page.getByRole('textbox', { name: 'Add people' }).fill('Ada Lund\nBen Osei\nCy Ferro\nDi Vale');
  await button(page, 'Add 4').click();
  await page.keyboard.press('Escape');
  await inviteLink(page);
  await openView(page, 'Run');
  await button(page, /^Options for Apologies/).click();
  await page.getByRole('menuitem', { name: 'Mark this item as confidential' }).click();
  await question.getByRole('checkbox', { name: /^Di Vale ·/ }).press('Space');
  await question.getByRole('button', { name: 'Make it a closed session' }).click();
  await question.waitFor({ state: 'detached' });
  await button(page, /^Start: Apologies/).click();
  await button(page, /^Take attendance/).click();
  for (const name of ['Ada Lund', 'Ben Osei', 'Di Vale'])
    await page.getByRole('checkbox', { name }).press('Space');
  await page.getByText(/^No quorum: 2 of 4/).waitFor();
  await button(page, '2 present').waitFor();
  await button(page, 'Done').click();
  await page
    .getByRole('region', { name: 'In the room' })
    .filter({ hasText: /2 of 4.*Outside.*Di Vale/ })
    .waitFor();
  await minutesOf(page).click();
  await page.keyboard.type('Motion: Buy a van 2-0-0\n');
  await page.getByText('No quorum: 2 for, 0 against, 0 abstentions (the quorum is 3)').waitFor();

  await button(page, 'Change who can read…').click();
  await question.getByRole('checkbox', { name: /^Di Vale stays in the room/ }).press('Space');
  expect(await axeViolations(page)).toEqual([]);
  await question.getByRole('button', { name: 'Save' }).click();
  await page.getByText(/^Quorum present: 3 of 4/).waitFor();
  // The vote was taken while she was outside.
  await page.getByText('No quorum: 2 for, 0 against, 0 abstentions (the quorum is 3)').waitFor();
});
