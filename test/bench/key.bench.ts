// A plain key in the minutes, in the built app beside the last release. The two take turns, so that both meet the same load.
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { startApp } from '../e2e/support/app.ts';
import { quantile } from '../net/app/key-times.ts';
import { buildBigMeeting } from './big-meeting.ts';
import { measurePresses, workOf } from './press-times.ts';
import { inSchemaOf, putMeeting } from './put-meeting.ts';
import { RELEASE, releaseCheckout } from './release.ts';

const MEETING = 'bench-key-0000000000000';
const ROUNDS = 40;
const KEYS = [...'the roof needs repair '];

export async function bench(): Promise<readonly BenchResult[]> {
  const big = buildBigMeeting(36, 5_000);
  const subjects: { page: Page; times: number[] }[] = [];
  const running: { close(): Promise<void> }[] = [];
  try {
    for (const checkout of [releaseCheckout(), ROOT]) {
      const served = await serveApp(0, join(checkout, 'dist', 'renderer'));
      running.push(served);
      const app = await startApp({ served });
      running.push(app);
      const page = await app.open();
      await page.locator('main h1').waitFor();
      await putMeeting(page, MEETING, await inSchemaOf(checkout, big.snapshot));
      await page.goto(`${app.url}#/m/${MEETING}/run/${big.items[20]}`);
      await page.reload();
      await page.locator('[data-current-minutes] [contenteditable="true"] p').first().click();
      subjects.push({ page, times: [] });
    }
    // The first round warms up.
    for (let round = 0; round <= ROUNDS; round += 1)
      for (const { page, times } of round % 2 ? subjects : subjects.toReversed()) {
        const presses = await measurePresses(
          page,
          'input',
          KEYS.map((key) => () => page.keyboard.press(key)),
        );
        if (round > 0) times.push(...presses.map(workOf));
      }
  } finally {
    for (const each of running.reverse()) await each.close();
  }
  const [before = 0, now = 0] = subjects.map(({ times }) => quantile(times, 0.5));
  return [
    figure(`key to paint without the wait for the frame, median, ${RELEASE}`, before, 'ms'),
    figure('key to paint without the wait for the frame, median', now, 'ms'),
    figure('key to paint without the wait for the frame, ratio', now / before, 'x', 1.05),
  ];
}
