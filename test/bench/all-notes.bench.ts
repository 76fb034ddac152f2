// The page of all notes with 300 items beside the same page with 10: typing in it, and jumping to another item.
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { startApp } from '../e2e/support/app.ts';
import { quantile } from '../net/app/key-times.ts';
import { buildBigMeeting } from './big-meeting.ts';
import { putMeeting } from './put-meeting.ts';

const MEETING = 'bench-all-notes';
const SENTENCE = 'the budget was approved today ';
const ROUNDS = 5;

export async function bench(): Promise<readonly BenchResult[]> {
  const few = await measure(10);
  const many = await measure(Number(process.env.QUORUM_ITEMS ?? 300));
  return [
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
async function measure(count: number): Promise<{ readonly key: number; readonly jump: number }> {
  const { snapshot, items } = buildBigMeeting(count, 500);
  const app = await startApp();
  try {
    const page = await app.open();
    await page.locator('main h1').waitFor();
    await putMeeting(page, MEETING, snapshot);
    await page.goto(`${app.url}#/m/${MEETING}/run`);
    await page.getByText('All notes', { exact: true }).click();
    const session = await app.context.newCDPSession(page);
    await session.send('Performance.enable');
    const busy = async (): Promise<number> => {
      const { metrics } = await session.send('Performance.getMetrics');
      return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
    };
    const keys: number[] = [];
    const jumps: number[] = [];
    for (let round = 1; round <= ROUNDS; round += 1) {
      const item = items[Math.floor((round * (items.length - 1)) / ROUNDS)];
      const start = await busy();
      await page.evaluate((hash) => location.assign(hash), `#/m/${MEETING}/run/${item}`);
      await page.locator(`[data-files-of="${item}"] [contenteditable="true"] p`).first().click();
      const arrived = await busy();
      await page.keyboard.type(SENTENCE, { delay: 20 });
      keys.push(((await busy()) - arrived) / SENTENCE.length);
      jumps.push(arrived - start);
    }
    return { key: quantile(keys, 0.5), jump: quantile(jumps, 0.5) };
  } finally {
    await app.close();
  }
}
