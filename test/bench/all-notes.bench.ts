// The page of all notes with 300 items beside the same page with 10, and beside the last release: typing, jumping to another
// item, and crossing to its neighbour with an arrow key.
import { join } from 'node:path';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { startApp } from '../e2e/support/app.ts';
import { quantile } from '../net/app/key-times.ts';
import { buildBigMeeting } from './big-meeting.ts';
import { inSchemaOf, putMeeting } from './put-meeting.ts';
import { RELEASE, releaseCheckout } from './release.ts';

const MEETING = 'bench-all-notes';
const SENTENCE = 'the budget was approved today ';
const ROUNDS = 7;

export async function bench(): Promise<readonly BenchResult[]> {
  const few = await measure(10);
  const [count, release] = [Number(process.env.QUORUM_ITEMS ?? 300), releaseCheckout()];
  // In this order, a machine that slows down steadily favours neither build.
  const [before, many] = [await measure(count, release), await measure(count)];
  const [again, after] = [await measure(count), await measure(count, release)];
  return [
    figure(
      `all notes: main-thread time per key, over ${RELEASE}`,
      (many.key + again.key) / (before.key + after.key),
      'times',
      1.05,
    ),
    figure('all notes: main-thread time per crossing, over a jump', many.cross / many.jump, 'times', 1),
    figure('all notes: main-thread time per key, 300 items over 10', many.key / few.key, 'times', 2),
    figure(
      'all notes: main-thread time per jump to an item, 300 items over 10',
      many.jump / few.jump,
      'times',
    ),
    figure('all notes: main-thread time per key, 300 items', many.key, 'ms', 16),
  ];
}

/** Medians, in milliseconds. */
async function measure(count: number, checkout = ROOT): Promise<Record<'key' | 'jump' | 'cross', number>> {
  const { snapshot, items } = buildBigMeeting(count, 500);
  const served = await serveApp(0, join(checkout, 'dist', 'renderer'));
  const app = await startApp({ served });
  try {
    const page = await app.open();
    await page.locator('main h1').waitFor();
    await putMeeting(page, MEETING, await inSchemaOf(checkout, snapshot));
    await page.goto(`${app.url}#/m/${MEETING}/run`);
    if (checkout !== ROOT) await page.getByText('All notes', { exact: true }).click();
    const session = await app.context.newCDPSession(page);
    await session.send('Performance.enable');
    const busy = async (): Promise<number> => {
      const { metrics } = await session.send('Performance.getMetrics');
      return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
    };
    const keys: number[] = [];
    const jumps: number[] = [];
    const crossings: number[] = [];
    for (let round = 1; round <= ROUNDS; round += 1) {
      const item = items[Math.floor((round * (items.length - 1)) / ROUNDS)];
      const start = await busy();
      await page.evaluate((hash) => location.assign(hash), `#/m/${MEETING}/run/${item}`);
      await page.locator(`[data-files-of="${item}"] [contenteditable="true"] p`).first().click();
      const arrived = await busy();
      await page.keyboard.type(SENTENCE, { delay: 20 });
      keys.push(((await busy()) - arrived) / SENTENCE.length);
      jumps.push(arrived - start);
      if (checkout !== ROOT) continue;
      await page.keyboard.press('ControlOrMeta+Home');
      const atEdge = await busy();
      await page.keyboard.press('ArrowUp');
      await page.locator(`[data-current-minutes]:not([data-minutes-of="${item}"]) :focus`).waitFor();
      await page.evaluate(() => new Promise((done) => requestIdleCallback(done)));
      crossings.push((await busy()) - atEdge);
    }
    return { key: quantile(keys, 0.5), jump: quantile(jumps, 0.5), cross: quantile(crossings, 0.5) };
  } finally {
    await app.close().finally(served.close);
  }
}
