// Somebody who only reads: during the meeting, by a copied link, and a newcomer after the minutes were sent.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { button, go, join, startMember, write } from './support/team.ts';

const interruptions = (page: Page) =>
  page.getByRole('region', { name: /^(Messages|Notice)$/ }).allTextContents();

test('a viewer meets one banner, follows a copied link, and a newcomer opens the published record', async () => {
  const served = await serveApp(0);
  const apps = [await startMember(served), await startMember(served), await startMember(served)] as const;
  onTestFinished(() => Promise.all(apps.map((app) => app.close())).then(served.close));
  const chair = await apps[0].open();
  await button(chair, /^Start now/)
    .first()
    .click();
  await write(chair, 'd: Mend the roof\n');
  await button(chair, 'Share').click();
  await button(chair, /Anyone with this link/).click();
  await chair.getByRole('option', { name: /^Can view/ }).click();
  await button(chair, 'Copy link').click();
  const invite = new URL(await chair.getByRole('textbox', { name: 'Invite link' }).inputValue()).hash;
  await chair.keyboard.press('Escape');

  const reader = await apps[1].open(invite);
  await join(reader, 'Vi');
  await reader.getByRole('main').getByText('Mend the roof').first().waitFor();
  await expect
    .poll(() => interruptions(reader))
    .toEqual([expect.stringContaining('You can view this meeting.')]);

  const id = await chair
    .locator('main [data-id]', { hasText: 'Mend the roof' })
    .last()
    .getAttribute('data-id');
  const line = `${new URL(chair.url()).hash}/${id}`;
  await go(chair, line);
  await chair.evaluate(() =>
    addEventListener('copy', ({ target }) => Reflect.set(window, 'copied', Object(target).value)),
  );
  await button(chair, 'Meeting options').click();
  await chair.getByRole('menuitem', { name: /^Copy link/ }).click();
  await chair.locator('[data-toasts]').getByText('It opens for people who have joined').waitFor();
  const link = new URL(await chair.evaluate(() => String(Reflect.get(window, 'copied'))));
  expect(link.hash).toMatch(/^#\/open\/[0-9a-f]{16}\/run(\/[0-9a-f]{16}){2}$/);
  await go(reader, link.hash);
  await reader.waitForURL(({ hash }) => hash === line);

  await button(chair, /^End meeting/).click();
  await expect.poll(() => interruptions(reader)).toEqual([]);
  await chair.getByRole('link', { name: 'Send minutes' }).first().click();
  await chair.getByText('Publish as version 1 when sending').click();
  await chair.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  const [mail] = await Promise.all([
    chair.waitForEvent('download'),
    button(chair, 'Save email with PDF').click(),
  ]);
  expect(readFileSync(await mail.path(), 'utf8')).toMatch(/^Subject: .*version.1/im);

  const newcomer = await apps[2].open(invite);
  await join(newcomer, 'Nia');
  await newcomer.waitForURL(/\/run\/notes$/);
  await newcomer.getByRole('main').getByText('Mend the roof').first().waitFor();
  expect(await interruptions(newcomer)).toEqual([]);
});
