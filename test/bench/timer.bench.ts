// CPU of a window with a running timer, beside the release. The two take turns, and only one has a page open at a time.
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { type App, startApp } from '../e2e/support/app.ts';
import { quantile } from '../net/app/key-times.ts';
import { RELEASE, releaseCheckout } from './release.ts';

const ROUNDS = Number(process.env.QUORUM_ROUNDS ?? 5);
/** Lets indexing and caching end before the measurement. */
const SETTLE_MS = 10_000;
/** A multiple of every interval at which a running timer does something. */
const MEASURE_MS = 30_000;

export async function bench(): Promise<readonly BenchResult[]> {
  const subjects: { app: App; address: string; shares: number[] }[] = [];
  const running: { close(): Promise<void> }[] = [];
  try {
    for (const checkout of [releaseCheckout(), ROOT]) {
      const served = await serveApp(0, join(checkout, 'dist', 'renderer'));
      running.push(served);
      const app = await startApp({ served });
      running.push(app);
      subjects.push({ app, address: await startTimer(app), shares: [] });
    }
    for (let round = 0; round < ROUNDS; round += 1)
      for (const { app, address, shares } of subjects) shares.push(await cpuShare(app, address));
  } finally {
    for (const each of running.reverse()) await each.close();
  }
  const [before = 0, now = 0] = subjects.map(({ shares }) => quantile(shares, 0.5));
  return [
    figure(`CPU of a running timer, of one core, median, ${RELEASE}`, before * 100, '%'),
    figure('CPU of a running timer, of one core, median', now * 100, '%'),
    figure('CPU of a running timer, ratio', now / before, 'x', 1.05),
  ];
}

/** Starts the sample meeting, and gives the address of its Run view. */
async function startTimer(app: App): Promise<string> {
  const page = await app.open();
  const button = (name: RegExp) => page.getByRole('button', { name });
  await button(/sample meeting/).click();
  await page.getByRole('link', { name: 'Run', exact: true }).click();
  await button(/^Start:/).click();
  // On some days the sample begins at a later date.
  await button(/^(Start today|Next:)/)
    .first()
    .waitFor();
  if (await button(/^Start today/).isVisible()) await button(/^Start today/).click();
  await button(/^Next:/).waitFor();
  await page.locator('[data-saving="saved"]').waitFor();
  const address = page.url();
  await page.goto('about:blank');
  return address;
}

/** Of the page's whole process, so painting and workers count too. */
async function cpuShare(app: App, address: string): Promise<number> {
  const page = await app.context.newPage();
  await page.goto(address);
  await page.getByRole('button', { name: 'Pause', exact: true }).waitFor();
  const session = await app.context.newCDPSession(page);
  await session.send('Performance.enable');
  const read = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    const value = (name: string) => metrics.find((metric) => metric.name === name)?.value ?? Number.NaN;
    return { cpu: value('ProcessTime'), time: value('Timestamp') };
  };
  await setTimeout(SETTLE_MS);
  const first = await read();
  await setTimeout(MEASURE_MS);
  const last = await read();
  await page.close();
  return (last.cpu - first.cpu) / (last.time - first.time);
}
