// The desktop app with a tracker on loopback. What the main process does with each answer: ipc/ticket-handlers.test.ts.
import { expect, test } from 'vitest';
import { axeViolations } from '../e2e/support/axe.ts';
import { appendToMinutes, minutesOf, openDetails, openView } from '../e2e/support/meeting.ts';
import { startNow } from '../e2e/support/offline.ts';
import { button, startDesktop, switchKeychain } from './support/desktop.ts';
import { startTracker, TOKEN } from './support/tracker-server.ts';

test('keys link, titles are fetched with a token, and a redirect takes it nowhere', async () => {
  const [jira, other] = [await startTracker(), await startTracker()];
  const { app, page } = await startDesktop();
  await switchKeychain(app, 42);
  await startNow(page);
  await appendToMinutes(page, 'See DM-12 and DM-404, not LDM-148.');
  await openView(page, 'Plan');
  await openDetails(page);
  await page.getByRole('button', { name: /^Tickets: / }).click();
  const dialog = page.getByRole('dialog', { name: 'Tickets' });
  await dialog.getByLabel('Address of any ticket').fill(`${jira.url}/browse/DM-1`);
  await page.keyboard.press('Enter');
  await dialog.getByLabel('Access token').fill('wrong');
  expect(jira.requests).toEqual([]);
  await page.keyboard.press('Enter');
  await dialog.getByText(/rejected the token.*without scopes/).waitFor();
  await dialog.getByLabel('Access token').fill(TOKEN);
  await page.keyboard.press('Enter');
  await dialog.getByText(/DM-12 Title 12 · In Review · as of/).waitFor();
  await dialog.getByText('DM-404 Not found').waitFor();

  jira.replies.set(12, [302, { location: `${other.url}/login` }]);
  await button(page, 'tickets.fetch.again').click();
  await dialog.getByText('redirects elsewhere').waitFor();
  jira.replies.set(12, [429, { 'retry-after': '600' }]);
  await button(page, 'tickets.fetch.again').click();
  await dialog.getByText('is limiting requests').waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await openView(page, 'Run');
  const links = minutesOf(page).getByRole('link');
  await expect.poll(() => links.allTextContents()).toEqual(['DM-12', 'DM-404']);
  await expect.poll(() => links.first().getAttribute('data-details')).toBe('Title 12 · In Review');

  // Another address is another tracker: it needs its own opt-in, and shows none of the old titles.
  await openView(page, 'Plan');
  await openDetails(page);
  await page.getByRole('button', { name: /^Tickets: / }).click();
  await dialog.getByLabel('Address of any ticket').fill(`${other.url}/browse/DM-1`);
  await page.keyboard.press('Enter');
  await dialog.getByText('the address or the project keys were changed').waitFor();
  expect([other.requests, await dialog.getByRole('listitem').count()]).toEqual([[], 0]);
  await button(page, 'tickets.fetch.start').click();
  await dialog.getByText('requires an access token').waitFor();
  expect(other.requests.map(({ authorization }) => authorization)).toEqual([undefined, undefined]);
});
