// Starting the app on a large meeting, beside the release. Both get the same bytes, written by the release, and take turns.
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { type App, startApp } from '../e2e/support/app.ts';
import { quantile } from '../net/app/key-times.ts';
import type { BigMeeting } from './big-meeting.ts';
import { putMeeting } from './put-meeting.ts';
import { RELEASE, releaseCheckout } from './release.ts';

const MEETING = 'bench-meeting-000000000';
/** The first starts upgrade and index the meeting, and fill the browser's code cache. */
const WARM_UPS = 3;
const ROUNDS = 9;
/** Lets the work that follows a start end before the other app's turn. */
const SETTLE_MS = 2_500;

export async function bench(): Promise<readonly BenchResult[]> {
  const { big, medians } = await timeBoth(ROUNDS, timeStart);
  const [before = 0, now = 0] = medians;
  return [
    figure('the meeting, stored', big.snapshot.byteLength / 1e6, 'MB'),
    figure(`start to editable text, median, ${RELEASE}`, before, 'ms'),
    figure('start to editable text, median', now, 'ms'),
    figure('start to editable text, ratio', now / before, 'x', 1.05),
  ];
}

/** Gives the median of `time` for the release, then for today's build. */
export async function timeBoth(
  rounds: number,
  time: typeof timeStart,
): Promise<{ big: BigMeeting; medians: number[] }> {
  const released = releaseCheckout();
  const generator = await import(pathToFileURL(join(released, 'test', 'bench', 'big-meeting.ts')).href);
  const big: BigMeeting = generator.buildBigMeeting(36, 5_000);
  const subjects: { app: App; times: number[] }[] = [];
  const running: { close(): Promise<void> }[] = [];
  try {
    for (const checkout of [released, ROOT]) {
      const served = await serveApp(0, join(checkout, 'dist', 'renderer'));
      running.push(served);
      const app = await startApp({ served });
      running.push(app);
      const page = await app.open();
      await page.locator('main h1').waitFor();
      await putMeeting(page, MEETING, big.snapshot);
      await page.goto('about:blank');
      subjects.push({ app, times: [] });
    }
    for (const item of big.items.slice(0, WARM_UPS + rounds))
      for (const { app, times } of subjects) times.push(await time(app, item));
  } finally {
    for (const each of running.reverse()) await each.close();
  }
  return { big, medians: subjects.map(({ times }) => quantile(times.slice(WARM_UPS), 0.5)) };
}

async function timeStart(app: App, item: string): Promise<number> {
  const page = await app.context.newPage();
  await page.goto(`${app.url}#/m/${MEETING}/run/${item}`, { waitUntil: 'commit' });
  const time = await page.evaluate(async () => {
    while (performance.now() < 60_000) {
      await new Promise(requestAnimationFrame);
      const texts = [...document.querySelectorAll('[contenteditable="true"]')];
      if (texts.some((text) => text.textContent.length > 1_000)) return performance.now();
    }
    throw new Error('The meeting did not open');
  });
  await setTimeout(SETTLE_MS);
  await page.close();
  return time;
}
