// The short case of zones-tour.nightly.test.ts.
import { expect, test } from 'vitest';
import { checkZones, meetFarApart, unlabelledTimes } from './support/far-guest.ts';
import { openView } from './support/meeting.ts';
import { button } from './support/team.ts';

test('a guest 17 hours away reads and types their own times, or the meeting’s with its name', async () => {
  const { host, guest } = await meetFarApart();
  await button(guest, 'Date: Wednesday 11 March').waitFor();
  await guest.locator('[data-cell=quick]').last().fill('14:00 Late news 5m');
  await guest.keyboard.press('Enter');
  await button(host, /^21:00–21:05 Phoenix, pinned/).waitFor();
  await checkZones(guest, 'plan');

  await openView(host, 'Run');
  await button(host, /^Start: /).click();
  await openView(guest, 'Run');
  await guest.getByText(/^Started 13:0\d$/).waitFor();
  await checkZones(guest, 'run');
  await host.getByText(/^Started 20:0\d$/).waitFor();
  expect(await host.getByRole('radiogroup', { name: 'Times' }).count(), 'nothing to choose at home').toBe(0);
  expect(await host.evaluate(unlabelledTimes), 'the check sees Phoenix’s times').not.toEqual([]);

  await guest.getByRole('radio', { name: 'Phoenix time' }).press('Space');
  await guest.getByText(/^Started 20:0\d Phoenix$/).waitFor();
  await checkZones(guest, 'run-meeting');
  await openView(guest, 'Plan');
  await button(guest, 'Date: Tuesday 10 March (Phoenix)').waitFor();
  await checkZones(guest, 'plan-meeting');
  await guest.reload();
  await button(guest, 'Date: Tuesday 10 March (Phoenix)').waitFor();
});

test('a start typed past the meeting’s midnight stays on the guest’s date, and narrow rows name their zones', async () => {
  const { host, guest } = await meetFarApart();
  const starts = guest.locator('button[data-cell=time]');
  for (const row of [3, 2, 1]) await starts.nth(row).press('Backspace');
  await starts.first().click();
  await guest.locator('input[data-cell=time]').fill('17:30');
  await guest.keyboard.press('Enter');
  await button(host, /^00:30–00:35 Phoenix, pinned/).waitFor();
  await button(host, 'Date: Wednesday 11 March').waitFor();
  await button(guest, /^17:30–17:35 your time/).waitFor();
  await button(guest, 'Date: Wednesday 11 March').waitFor();

  const named = (): Promise<(string | null)[]> =>
    guest
      .locator('tr[data-item]')
      .first()
      .locator('[data-zone]:visible')
      .evaluateAll((names) => names.map((name) => name.getAttribute('data-zone')));
  expect(await named(), 'the headings name them').toEqual([]);
  await guest.setViewportSize({ width: 390, height: 800 });
  await expect.poll(named).toEqual(['Phoenix']);
  await guest.getByRole('radio', { name: 'Phoenix time' }).click();
  await expect.poll(named).toEqual(['Phoenix', 'Brisbane']);
});
