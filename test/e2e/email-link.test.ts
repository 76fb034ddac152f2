// From a reminder's link to a ticked action item, on the phone of somebody who joined once.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { type ServedApp, serveApp } from '../../build/scripts/serve.ts';
import type { App } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { openView } from './support/meeting.ts';
import { button, go, join, startMember, write } from './support/team.ts';
import { copyLink, pressTimer, skipTo, startWeekly, untilSynced, WEEKS } from './support/weekly-team.ts';

let served: ServedApp;
let apps: Record<'ana' | 'ben', App>;

beforeAll(async () => {
  served = await serveApp(0);
  apps = {
    ana: await startMember(served),
    ben: await startMember(served, { viewport: { width: 390, height: 800 } }),
  };
  for (const { context } of Object.values(apps)) await context.clock.install({ time: WEEKS[0] });
});
afterAll(() => Promise.all(Object.values(apps).map((app) => app.close())).finally(served.close));

test('the emails of a series lead a member to what he owes, and tell a stranger to ask the sender', async () => {
  let ana = await apps.ana.open();
  await startWeekly(ana, 'Week one\n');
  await button(ana, 'Share').click();
  const invite = await copyLink(ana);
  await openView(ana, 'Publish');
  await button(ana, 'Send…').click();
  const summary = await ana.getByRole('textbox', { name: 'Summary' }).inputValue();
  expect(summary).toMatch(/#\/open\/\w+-\w+$/);
  const { hash } = new URL(summary.split('\n').at(-1) ?? '');
  await ana.keyboard.press('Escape');

  const stranger = await apps.ben.open(hash);
  await stranger.getByText('Ask the sender for an invite').waitFor();
  await go(stranger, invite);
  await join(stranger, 'Ben');
  await openView(ana, 'Run');
  await ana.locator('[data-connection-chip]').getByText('2 online').waitFor();
  await write(ana, 'a: @Ben book the hall by next meeting\n');
  await stranger.getByText('book the hall').first().waitFor();
  await pressTimer(ana, /^End meeting/);
  await untilSynced(ana);

  await skipTo('2026-10-29T10:00+01:00', [apps.ana.context, apps.ben.context]);
  ana = await apps.ana.open(hash);
  await ana.waitForURL(/\/run\/notes$/);
  await openView(ana, 'Plan');
  await ana.locator('a[href^="#/series/"]').first().click();
  await button(ana, /^Overdue.*book the hall/).click();
  await button(ana, 'Next meeting, Tue 3 Nov').waitFor();
  await ana.keyboard.press('Escape');
  await button(ana, /notes?.*book the hall/i).click();
  await ana.keyboard.type('@ben the key is with me\n');
  await button(ana, 'Remind…').click();
  const message = await ana.getByRole('textbox', { name: 'Message' }).inputValue();
  expect(message).toContain('Ben\n- book the hall (due 27 October 2026)');
  expect(await axeViolations(ana)).toEqual([]);

  const ben = await apps.ben.open(new URL(message.split('\n').at(-1) ?? '').hash);
  await ben
    .locator('label', { has: ben.getByRole('checkbox', { name: /book the hall/ }) })
    .first()
    .click();
  await ana.getByRole('dialog').waitFor({ state: 'detached' });
  await go(ben, '#/');
  await ben.getByRole('link', { name: /the key is with me.*mentioned/ }).waitFor();
});
