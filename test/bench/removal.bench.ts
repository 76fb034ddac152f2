// Removing a member from a shared series of ten years, compared with one year, in the built app in a real Chromium.
import type { Page } from 'playwright-core';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { addDays } from '../../shared/domain/calendar/zones.ts';
import { occurrenceId } from '../../shared/domain/series/next-id.ts';
import type { CalendarDate } from '../../shared/domain/time.ts';
import { startApp } from '../e2e/support/app.ts';
import { until } from '../net/app/until.ts';
import { putSeries, SERIES_ID } from './long-series.ts';

const WEEKS = Number(process.env.QUORUM_BENCH_WEEKS ?? 52);
const PATIENCE_MS = 1_200_000;

export async function bench(): Promise<readonly BenchResult[]> {
  const [few, many] = [await measure(WEEKS), await measure(10 * WEEKS)];
  return [
    figure(`removing a member: ${WEEKS} meetings`, few, 's'),
    figure(`removing a member: ${10 * WEEKS} meetings`, many, 's'),
    figure('removing a member: ten times the meetings', many / few, '×', 12),
  ];
}

const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).last().click();

/** Seconds from the confirmation until the app says that it is done. The member is offline. */
async function measure(weeks: number): Promise<number> {
  const served = await serveApp(0);
  const [owner, member] = [await startApp({ served }), await startApp({ served })];
  try {
    const page = await owner.open();
    await page.getByRole('heading', { level: 1 }).waitFor();
    const today = new Date().toISOString().slice(0, 10) as CalendarDate;
    await putSeries(page, weeks, weeks, today);
    await page.goto(`${served.url}#/m/${occurrenceId(SERIES_ID, addDays(today, -3))}/plan`);
    await page.reload();
    await press(page, 'Share');
    await press(page, 'Copy team link');
    const guest = await member.open();
    await guest.goto(await page.getByRole('textbox', { name: 'Invite link' }).inputValue());
    await guest.getByLabel('Your name').fill('Ben');
    await press(guest, 'Join');
    await page.getByRole('button', { name: 'Remove Ben' }).waitFor();
    await guest.close();
    await press(page, 'Share all…');
    await press(page, 'Share all');
    await until('every meeting is on the relay', PATIENCE_MS, async () => {
      await page.waitForTimeout(1_000);
      return (await page.evaluate(countSettings, 'checkpoints:')) >= weeks;
    });
    await press(page, 'Remove Ben');
    await press(page, 'Remove');
    const start = performance.now();
    await page.getByText(/^Changing links: \d/).waitFor({ timeout: PATIENCE_MS });
    await page.getByText('Ben was removed.').first().waitFor({ timeout: PATIENCE_MS });
    return (performance.now() - start) / 1_000;
  } finally {
    for (const each of [owner, member, served]) await each.close();
  }
}

function countSettings(prefix: string): Promise<number> {
  return new Promise((resolve) => {
    const open = indexedDB.open('quorum');
    open.onsuccess = () => {
      const range = IDBKeyRange.bound(prefix, `${prefix}\uffff`);
      const count = open.result.transaction('settings').objectStore('settings').count(range);
      count.onsuccess = () => resolve(count.result);
      open.result.close();
    };
  });
}
