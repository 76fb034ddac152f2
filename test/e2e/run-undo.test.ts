// Ctrl Z in a running meeting takes back what was done last, also from within the minutes.
import { expect, test } from 'vitest';
import { startApp } from './support/app.ts';
import { selectedTitle } from './support/meeting.ts';

test('who moves on and takes it back by key is where they were, and loses no words', async () => {
  const app = await startApp({ timezoneId: 'America/Phoenix' });
  try {
    // 09:00 in Phoenix.
    await app.context.clock.install({ time: '2026-03-10T16:00:00Z' });
    const page = await app.open();
    const press = (keys: string) => page.keyboard.press(keys);
    const item = (name: RegExp) => selectedTitle(page, name).waitFor();
    const message = page.getByRole('region', { name: 'Messages' }).getByText(/^Moved on to /);
    const writing = (name: RegExp) =>
      page.getByRole('textbox', { name }).and(page.locator(':focus')).waitFor();

    await page.getByRole('button', { name: /sample meeting/ }).click();
    await page.getByRole('link', { name: 'Run', exact: true }).click();
    await page.getByRole('textbox', { name: /^Minutes of Welcome/ }).click();
    await press('ControlOrMeta+Enter');
    await page.getByRole('button', { name: /^Next: / }).waitFor();
    await page.keyboard.type('Hello all');
    await page.clock.runFor(60_000);

    await press('ControlOrMeta+Enter');
    await message.waitFor();
    await writing(/^Minutes of (?!Welcome)/);
    await press('ControlOrMeta+z');
    await item(/^Welcome/);
    expect(await message.count()).toBe(0);
    await press('ControlOrMeta+Shift+z');
    await writing(/^Minutes of (?!Welcome)/);
    await press('ControlOrMeta+z');
    await page.getByRole('button', { name: 'Follow the meeting' }).waitFor({ state: 'detached' });
    await writing(/^Minutes of Welcome/);
    await page.getByText('Hello all').waitFor();
    await press('ControlOrMeta+z');
    await page.getByText('Hello all').waitFor({ state: 'detached' });
    expect(app.problems).toEqual([]);
  } finally {
    await app.close();
  }
});
