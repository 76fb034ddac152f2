// From a click on Publish during the last item to the first page of the PDF, each time in a new profile, beside the last release
// and its command line.
// QUORUM_BENCH_MEETING names another meeting than the sample.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { type Bench, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { untilPdfKept } from '../e2e/support/until-pdf-kept.ts';
import { quantile } from '../net/app/key-times.ts';
import { compare, inTurns, SETTLE_MS } from './busy/measure.ts';
import { BENCH_MEETING, convert } from './publish.bench.ts';
import { inSchemaOf } from './put-meeting.ts';
import { inRun, publish } from './questions.bench.ts';
import { RELEASE, releaseCheckout } from './release.ts';
import { atLastItem, FIRST_PAGE } from './waits.bench.ts';

const ROUNDS = Number(process.env.QUORUM_ROUNDS ?? 3);
const GOAL = 0.6;

/** By then the browser keeps the app and the typesetter, as it does a minute into any meeting. */
async function publishLater(page: Page): Promise<number> {
  await untilPdfKept(page);
  await delay(SETTLE_MS);
  return publish(FIRST_PAGE)(page);
}

export const bench: Bench = async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-bench-'));
  try {
    const [release, json] = [releaseCheckout(), join(folder, 'meeting.json')];
    convert(release, BENCH_MEETING, json);
    const { seconds } = convert(release, BENCH_MEETING, join(folder, 'meeting.pdf'));
    const medians = async (time: (page: Page) => Promise<number>, keepsApp: boolean): Promise<number[]> => {
      const measure = async (checkout: string): Promise<number> =>
        inRun(checkout, await inSchemaOf(checkout, atLastItem(json)), time, keepsApp);
      return (await inTurns([release, ROOT], measure, ROUNDS)).map((times) => quantile(times, 0.5));
    };
    return [
      figure(`the command line of ${RELEASE}`, 1000 * seconds, 'ms'),
      ...compare(
        'the first PDF preview, just after opening',
        await medians(publish(FIRST_PAGE), false),
        'ms',
        GOAL,
      ),
      ...compare(
        'the first PDF preview, later in the meeting',
        await medians(publishLater, true),
        'ms',
        GOAL,
      ),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
};
