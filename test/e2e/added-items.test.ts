// Items that are added in Plan once the meeting has begun.

import { expect, onTestFinished, test } from 'vitest';
import { startApp } from './support/app.ts';
import { exportAs, openView } from './support/meeting.ts';

test('an item that is typed in during the meeting, or duplicated after it, was never planned', async () => {
  const app = await startApp({ locale: 'en-GB', timezoneId: 'UTC', makesPdf: false });
  onTestFinished(() => app.close());
  await app.context.clock.install({ time: new Date('2027-01-04T10:00:00Z') });
  const page = await app.open();
  const button = (name: string | RegExp) => page.getByRole('button', { name }).first();
  const add = async (line: string) => {
    await page.getByRole('textbox', { name: 'Add an item' }).last().fill(line);
    await page.keyboard.press('Enter');
  };
  await button(/New meeting/).click();
  await add('10:00 News 5m');
  await button('Start meeting').click();
  await button(/^End meeting/).waitFor();
  await openView(page, 'Plan');
  await add('Roof 20m');
  await openView(page, 'Run');
  for (const name of [/^Next/, /^End meeting/]) {
    // A press right after a move would count as the second half of a double click.
    await page.clock.runFor(1000);
    await button(name).click();
  }
  await openView(page, 'Plan');
  await page.getByRole('row', { name: /News/ }).first().hover();
  await button(/^Options for News/).click();
  await page.getByRole('menuitem', { name: /^Duplicate/ }).click();

  const minutes = String(await exportAs(page, 'Markdown'));
  expect(minutes.match(/^## \d.*/gm)).toEqual(['## 1. News', '## 2. News', '## 3. Roof']);
  expect(minutes.match(/planned [^)]*/g)).toEqual(['planned 10:00–10:05', 'planned 10:00–10:05']);
  expect(minutes).not.toContain('Not reached');

  await openView(page, 'Run');
  await page.getByRole('link', { name: 'Planned vs. actual' }).click();
  await page.getByText(/^Planned 10:00–10:05/).waitFor();
  await page.getByRole('row', { name: /News 5 under 1/ }).waitFor();
  await button(/^Use current agenda as plan/).click();
  await page.getByText(/^Planned 10:00–10:30/).waitFor();
});
