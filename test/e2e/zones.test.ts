// The short case of zones-tour.test.ts.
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
