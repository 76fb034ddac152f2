// What leaves the app in the second week of a series.

import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { occurrenceId, seriesIdFrom } from '../../shared/domain/series/next-id.ts';
import type { CalendarDate } from '../../shared/domain/time.ts';
import { startApp } from './support/app.ts';
import { exportAs, openView } from './support/meeting.ts';
import { choose, sendOtherWay } from './support/publish.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

test('next week’s agenda fixes the numbers that it prints, and the series remembers who gets its minutes', async () => {
  const app = await startApp({ makesPdf: false });
  onTestFinished(() => app.close());
  await app.context.clock.install({ time: '2026-10-20T10:00+02:00' });
  const page = await app.open();
  const notes = page.getByRole('textbox', { name: 'Minutes of Discussion' });
  await button(page, /^Start now/).click();
  await notes.and(page.locator(':focus')).waitFor();
  await page.keyboard.type('Notes\nTODO: renew the lease\n');
  const first = page.url();
  await openView(page, 'Plan');
  await button(page, 'Repeat: Does not repeat').click();
  await button(page, 'Save').click();
  await button(page, /^Repeat: (?!Does not)/).waitFor();
  const id = /#\/m\/([^/]+)/.exec(first)?.[1] ?? '';
  const second = `${app.url}#/m/${occurrenceId(seriesIdFrom(id), '2026-10-27' as CalendarDate)}/publish`;
  await page.goto(second);
  expect(String(await exportAs(page, 'Quorum Markdown'))).toContain('20 Oct A1 — renew the lease');

  await page.goto(first);
  await notes.getByText('Notes', { exact: true }).click();
  await page.keyboard.press('End');
  await page.keyboard.type('\nTODO: book the hall');
  await openView(page, 'Publish');
  await button(page, 'Send…').click();
  const summary = page.getByRole('textbox', { name: 'Summary' });
  await expect.poll(() => summary.inputValue()).toMatch(/A2 book the hall\n- A1 renew the lease/);
  await expect.poll(() => summary.inputValue()).toMatch(/27 October 2026/);
  // Without recipients, the dialog opens on To.
  await page.keyboard.type('Board <board@example.org>');
  await sendOtherWay(page, 'Copy as Markdown');
  await page
    .getByRole('dialog')
    .getByText(/copied/i)
    .waitFor();

  await page.goto(second);
  await choose(page, 'Document', 'Minutes');
  await button(page, 'Send…').click();
  await expect.poll(() => page.getByRole('textbox', { name: 'To' }).inputValue()).toBe('board@example.org');
});
