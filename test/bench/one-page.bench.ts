// Run's page with 36 items of 5,000 characters: opening it beside the last release, and scrolling through all of it.
import { join } from 'node:path';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { type App, startApp } from '../e2e/support/app.ts';
import { quantile } from '../net/app/key-times.ts';
import { buildBigMeeting } from './big-meeting.ts';
import { MEETING, measureOpen } from './open.bench.ts';
import { inSchemaOf, putMeeting } from './put-meeting.ts';
import { RELEASE, releaseCheckout } from './release.ts';

const ROUNDS = 9;
/** Pixels in each frame: a fast turn of the wheel. */
const STEP = 150;

export async function bench(): Promise<readonly BenchResult[]> {
  const { snapshot, items } = buildBigMeeting(36, 5_000);
  const subjects: { app: App; times: number[] }[] = [];
  const running: { close(): Promise<void> }[] = [];
  try {
    for (const checkout of [releaseCheckout(), ROOT]) {
      const served = await serveApp(0, join(checkout, 'dist', 'renderer'));
      const app = await startApp({ served });
      running.push(served, app);
      const page = await app.open();
      await page.locator('main h1').waitFor();
      await putMeeting(page, MEETING, await inSchemaOf(checkout, snapshot));
      await page.close();
      subjects.push({ app, times: [] });
    }
    // The first round warms up. The two take turns, so that both meet the same load.
    for (let round = 0; round <= ROUNDS; round += 1)
      for (const { app, times } of round % 2 ? subjects : subjects.toReversed()) {
        const time = await measureOpen(app, items[3 * round]);
        if (round > 0) times.push(time);
      }
    const [before = 0, now = 0] = subjects.map(({ times }) => quantile(times, 0.5));
    const { blank, frames } = await scrollThrough(subjects[1]?.app as App, items[0]);
    return [
      figure(`one page: opening, median, ${RELEASE}`, before, 'ms'),
      figure('one page: opening, median', now, 'ms'),
      figure('one page: opening, ratio', now / before, 'x', 1.2),
      figure('one page: frames with a blank section, scrolling to the end at once', blank, 'frames', 0),
      figure('one page: time of a frame while scrolling, p95', quantile(frames, 0.95), 'ms'),
    ];
  } finally {
    for (const each of running.reverse()) await each.close();
  }
}

async function scrollThrough(
  app: App,
  first: string | undefined,
): Promise<{ blank: number; frames: number[] }> {
  const page = await app.open(`#/m/${MEETING}/run/${first}`);
  await page.locator('[data-current-minutes] [contenteditable="true"]').waitFor();
  return page.getByRole('main').evaluate(async (main, step) => {
    const [frames, view] = [[] as number[], main.getBoundingClientRect()];
    let blank = 0;
    while (main.scrollTop + main.clientHeight < main.scrollHeight - 1) {
      const start = performance.now();
      main.scrollTop += step;
      await new Promise(requestAnimationFrame);
      frames.push(performance.now() - start);
      const isBlank = (section: Element): boolean => {
        const { top, bottom } = section.getBoundingClientRect();
        return top < view.bottom && bottom > view.top && section.textContent.length < 1_000;
      };
      if ([...main.querySelectorAll('[data-distance]')].some(isBlank)) blank += 1;
    }
    return { blank, frames };
  }, STEP);
}
