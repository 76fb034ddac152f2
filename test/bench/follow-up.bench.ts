// The page and a review of a series with 520 meetings beside the last release, and a key in a long review beside one in the minutes.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { addDays } from '../../shared/domain/calendar/zones.ts';
import { occurrenceId } from '../../shared/domain/series/next-id.ts';
import { REVIEW_ID } from '../../shared/domain/series/standing.ts';
import type { CalendarDate } from '../../shared/domain/time.ts';
import { startApp } from '../e2e/support/app.ts';
import { quantile } from '../net/app/key-times.ts';
import { putSeries, SERIES_ID } from './long-series.ts';
import { measurePresses, workOf } from './press-times.ts';
import { RELEASE, releaseCheckout } from './release.ts';
import { STEPS, type Times, timeRound, watchPage } from './series.bench.ts';

const ROUNDS = Number(process.env.QUORUM_ROUNDS ?? 15);
const TODAY = new Date().toISOString().slice(0, 10) as CalendarDate;
const REVIEWED = 60;
const MEETINGS = Number(process.env.QUORUM_BENCH_WEEKS ?? 520);
const MEASURED = { ...STEPS, review: 'opening the next meeting’s review from the series page' } as const;

export async function bench(): Promise<readonly BenchResult[]> {
  return [...(await seriesPage()), ...(await keys())];
}

/** Each build stores the series with its own code. */
async function seriesPage(): Promise<readonly BenchResult[]> {
  const subjects: { page: Page; times: Times & { review: number[] } }[] = [];
  const running: { close(): Promise<void> }[] = [];
  try {
    for (const checkout of [releaseCheckout(), ROOT]) {
      const served = await serveApp(0, join(checkout, 'dist', 'renderer'));
      const app = await startApp({ served });
      running.unshift(app, served);
      const page = await app.open();
      await page.locator('main h1').waitFor();
      const own = await import(pathToFileURL(join(checkout, 'test/bench/long-series.ts')).href);
      await own.putSeries(page, MEETINGS, Math.round((MEETINGS * 5_000) / 520), TODAY, 7, true);
      await page.addInitScript(watchPage);
      await page.goto(`${app.url}#/series/${SERIES_ID}`);
      subjects.push({ page, times: { load: [], open: [], tick: [], stored: [], review: [] } });
    }
    for (let round = 0; round < ROUNDS; round += 1)
      for (const { page, times } of round % 2 ? subjects : subjects.toReversed()) {
        await timeRound(page, times);
        times.review.push(await timeReview(page));
      }
  } finally {
    for (const each of running) await each.close();
  }
  return (Object.keys(MEASURED) as (keyof typeof MEASURED)[]).flatMap((step) => {
    const [before = 0, now = 0] = subjects.map(({ times }) => quantile(times[step], 0.5));
    return [
      figure(`${MEASURED[step]}, median, ${RELEASE}`, before, 'ms'),
      figure(`${MEASURED[step]}, median`, now, 'ms'),
      figure(`${MEASURED[step]}, ratio`, now / before, 'x', 1.1),
    ];
  });
}

/** Starts and ends on the series page. The time ends with the first frame after the one that has an action item's note field. */
async function timeReview(page: Page): Promise<number> {
  const series = page.url();
  const took = await page.evaluate(
    async (hash) => {
      const start = performance.now();
      location.hash = hash;
      do await new Promise(requestAnimationFrame);
      while (!document.querySelector('[aria-label^="Note on"]'));
      await new Promise(requestAnimationFrame);
      return performance.now() - start;
    },
    `#/m/${occurrenceId(SERIES_ID, addDays(TODAY, 4))}/run/${REVIEW_ID}`,
  );
  await page.goto(series);
  await page.getByRole('region', { name: 'Open action items' }).waitFor();
  return took;
}

/** Every action item has a note. The minutes are those of another item of the same meeting. */
async function keys(): Promise<readonly BenchResult[]> {
  const app = await startApp();
  try {
    const page = await app.open();
    await page.locator('main h1').waitFor();
    await putSeries(page, 30, 5 * REVIEWED, TODAY, 7, true);
    const run = `${app.url}#/m/${occurrenceId(SERIES_ID, addDays(TODAY, 4))}/run`;
    await page.reload();
    await page.goto(`${run}/${REVIEW_ID}`);
    const notes = page.getByRole('textbox', { name: /^Note on/ });
    await notes.first().click();
    for (let row = 0; row < REVIEWED; row += 1) {
      await page.keyboard.insertText(`Still waiting for reply ${row}. `);
      await notes.nth(row).getByText(`reply ${row}.`).waitFor();
      await page.keyboard.press('ArrowDown');
    }
    const subjects = [
      { item: 'news', field: page.getByRole('textbox', { name: 'Minutes of News' }), times: [] as number[] },
      { item: REVIEW_ID, field: notes.nth(REVIEWED / 2), times: [] as number[] },
    ];
    // The first round warms up.
    for (let round = 0; round <= ROUNDS; round += 1)
      for (const { item, field, times } of subjects) {
        await page.goto(`${run}/${item}`);
        await field.click();
        await field.and(page.locator('[contenteditable]:focus')).waitFor();
        const presses = await measurePresses(
          page,
          'input',
          [...'the roof needs repair '].map((key) => () => page.keyboard.press(key)),
        );
        if (round > 0) times.push(...presses.map(workOf));
      }
    const [minutes = 0, note = 0] = subjects.map(({ times }) => quantile(times, 0.5));
    return [
      figure('a key in the minutes, median', minutes, 'ms'),
      figure(`a key in a review of ${REVIEWED} action items, median`, note, 'ms'),
      figure('a key in that review, ratio', note / minutes, 'x', 1.2),
    ];
  } finally {
    await app.close();
  }
}
