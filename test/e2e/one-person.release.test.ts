// One person on several devices, in real browsers around one relay.
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { PEER_FLAGS } from './support/bundled-page.ts';
import { appendToMinutes, inviteLink, minutesOf } from './support/meeting.ts';
import { button, join } from './support/team.ts';

test('Ben’s phone is suggested Ben and named when he is removed, and a code works in the wrong field', async () => {
  const served = await serveApp(0);
  onTestFinished(() => served.close());
  const open = async (hash?: string): Promise<Page> => {
    const app = await startApp({ served, flags: PEER_FLAGS });
    onTestFinished(() => app.close());
    return app.open(hash);
  };
  const [ana, ben, phone] = await Promise.all([open(), open('#/devices'), open('#/join')]);
  await button(ana, /^Start now/)
    .first()
    .click();
  await appendToMinutes(ana, 'From the host');
  const link = await inviteLink(ana);

  await button(ben, 'Enter a link or code…').click();
  await ben.getByLabel('Device link or recovery code').fill(link);
  await join(ben, 'Ben');
  await minutesOf(ben).getByText('From the host').waitFor();
  await phone.getByRole('textbox', { name: 'Invite' }).fill(link);
  await join(phone, 'BEN');
  const question = phone.getByRole('region', { name: 'Which of these are you?' });
  await phone.setViewportSize({ width: 455, height: 760 });
  await question.getByText('Ben has already joined on another device').waitFor();
  await question.getByRole('button', { name: /^Ben\b/ }).waitFor();

  await button(ana, 'Share').click();
  await button(ana, 'Remove Ben (#1)').click();
  const asking = ana.getByRole('alertdialog');
  await asking.getByText('BEN (#2) can still read everything').waitFor();
  expect(await asking.textContent()).not.toContain('can no longer');
  expect(await axeViolations(ana)).toEqual([]);
  await asking.getByText(/^BEN \(#2\) \(Can edit\)/).click();
  await asking.getByText('can no longer see').waitFor();
  await button(ana, 'Remove').click();
  await ana.getByText('People appear here when they join.').waitFor();

  await ana.goto(`${served.url}#/devices`);
  await button(ana, 'Show the code').click();
  const code = await ana.getByRole('textbox', { name: 'Recovery code' }).inputValue();
  const fresh = await open('#/join');
  const addresses: string[] = [];
  fresh.on('framenavigated', (frame) => addresses.push(frame.url()));
  await fresh.getByRole('textbox', { name: 'Invite' }).fill(`Keep it secret.\n\n${code}`);
  await button(fresh, 'Cancel').click();
  await fresh.goto(`${served.url}#/join`);
  expect(await fresh.getByRole('textbox', { name: 'Invite' }).inputValue()).toBe('');
  await fresh.getByRole('textbox', { name: 'Invite' }).fill(code.slice(0, 50));
  await fresh.getByText('The end is missing').waitFor();
  await fresh.getByRole('link', { name: 'Home' }).click();
  await button(fresh, /^Start now/)
    .first()
    .waitFor();
  await fresh.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, code);
  await Promise.all([fresh.waitForEvent('load'), button(fresh, 'Add this device').click()]);
  await fresh.locator('a[href^="#/m/"]').first().waitFor();
  expect(addresses.join()).not.toContain(code);
});
