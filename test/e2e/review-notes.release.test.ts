// A series' second meeting, in which a colleague without the timer's controls writes a note in the review.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { openView, selectedTitle } from './support/meeting.ts';
import { button, go, join } from './support/team.ts';

let apps: App[] = [];
let ann: Page;
let ben: Page;

const agenda = (page: Page) => page.getByRole('navigation', { name: 'Agenda' });
const note = (page: Page) => page.getByRole('textbox', { name: 'Note on renew the lease' });

beforeAll(async () => {
  const first = await startApp();
  const second = await startApp({ served: { url: first.url, close: async () => {} } });
  apps = [second, first];
  for (const app of apps) await app.context.clock.install({ time: '2026-10-20T10:00+02:00' });
  await first.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  ann = await first.open();
  await button(ann, /^Start now/).click();
  await ann.locator('[data-current-minutes] :focus').waitFor();
  await ann.keyboard.type('TODO: renew the lease\n');
  await ann.clock.fastForward('10:00');
  await button(ann, /^End meeting/).click();
  await openView(ann, 'Plan');
  await button(ann, 'Repeat: Does not repeat').click();
  await button(ann, 'Save').click();
  await button(ann, /^Repeat: Weekly/).waitFor();
  await button(ann, 'Share').click();
  await button(ann, 'Copy team link').click();
  const link = await ann.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await ann.keyboard.press('Escape');
  await go(ann, '#/');
  await ann.goto('about:blank');
  for (const app of apps) await app.context.clock.setSystemTime('2026-10-27T10:00+01:00');
  await ann.goto(first.url);
  await ann
    .getByRole('region', { name: /^(?:Upcoming|Today)/ })
    .getByRole('link', { name: /^Meeting/ })
    .first()
    .click();
  await openView(ann, 'Run');
  await button(ann, /^Start/)
    .first()
    .click();
  await note(ann).waitFor();
  ben = await second.open(new URL(link).hash);
  await join(ben, 'Ben Ode');
  await note(ben).click();
  await ben.keyboard.type('The lease is late');
  await note(ann).getByText('The lease is late').waitFor();
});
afterAll(async () => {
  for (const app of apps) await app.close();
});

test('whoever has written a review note types into the next item without a click', async () => {
  await ann.clock.runFor(2_000);
  await button(ann, /^Next/).click();
  await button(ben, 'Follow the meeting').click();
  await ben.getByRole('textbox', { name: 'Minutes of Discussion' }).waitFor();
  await ben.keyboard.type('Tiles are loose');
  await expect
    .poll(() => ann.getByRole('textbox', { name: 'Minutes of Discussion' }).textContent())
    .toContain('Tiles are loose');
});

test.for([
  ['renew the', '1 of 1'],
  ['is late', '1 of 1'],
  ['lease', '1 of 2'],
] as const)('from another item, Find leads to “%s” in the review', async ([words, count]) => {
  await agenda(ann).getByRole('link', { name: 'Discussion' }).click();
  await selectedTitle(ann, 'Discussion').waitFor();
  await ann.keyboard.press('ControlOrMeta+f');
  await ann.getByRole('search').getByRole('textbox').fill(words);
  const status = () => ann.getByRole('search').getByRole('status').textContent();
  await expect.poll(status).toBe(count);
  await expect
    .poll(() => ann.evaluate(() => [...(CSS.highlights.get('found-current') ?? [])].map(String)))
    .toEqual([words]);
  await ann.keyboard.press('Escape');
});

test('opening Find keeps the rewording of an action item that was being typed', async () => {
  await agenda(ann).getByRole('link', { name: 'Review of action items' }).click();
  await button(ann, 'Action item: renew the lease').click();
  await ann.getByRole('textbox', { name: 'Action item', exact: true }).fill('renew both leases');
  await ann.keyboard.press('ControlOrMeta+f');
  await ann.getByRole('search').getByRole('textbox').and(ann.locator(':focus')).waitFor();
  await ann.keyboard.press('Escape');
  await expect.poll(() => button(ann, /^Action item: /).textContent()).toBe('renew both leases');
});
