// What a year of weekly meetings takes on the disk with all its versions: 52 of them, two hours each, three writers, 20,000
// characters, in a real Chromium and by the app's own storage. Until the next start, Chromium's obsolete tables can more than
// double the size.
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BrowserContext, chromium, type Page } from 'playwright-core';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { CHROMIUM_FLAGS, findChromium } from '../../build/scripts/tools.ts';
import type { StorageHarness } from './storage-page/page.ts';
import { serveStoragePage } from './storage-page/serve-storage-page.ts';

declare const window: { readonly harness: StorageHarness };

const WEEKS = 52;
const END_OF_YEAR = Date.UTC(2027, 0, 4);

export async function bench(): Promise<readonly BenchResult[]> {
  const executablePath = findChromium();
  if (!executablePath) throw new Error('No Chromium found');
  const work = mkdtempSync(join(tmpdir(), 'quorum-history-bench-'));
  const served = await serveStoragePage(join(work, 'page'));
  const profile = join(work, 'profile');
  const launch = (): Promise<BrowserContext> =>
    chromium.launchPersistentContext(profile, { executablePath, args: [...CHROMIUM_FLAGS], headless: true });
  let context = await launch();
  const openPage = async (): Promise<Page> => {
    const page = await context.newPage();
    await page.goto(served.url);
    await page.waitForFunction(() => 'harness' in window);
    return page;
  };
  try {
    const page = await openPage();
    const versions: number[] = [];
    for (let week = 0; week < WEEKS; week += 1)
      versions.push(await page.evaluate((number) => window.harness.week(number), week));
    const left = await page.evaluate(([weeks, at]) => window.harness.thinWeeks(weeks, at), [
      WEEKS,
      END_OF_YEAR,
    ] as const);
    // Chromium may keep the inputs of its last compaction, which double the folder, until the database is opened again.
    await context.close();
    context = await launch();
    const restarted = await openPage();
    await restarted.evaluate(() => window.harness.read('week-0'));
    const estimate = await restarted.evaluate(async () => (await navigator.storage.estimate()).usage ?? 0);
    await context.close();
    const per = versions.reduce((sum, count) => sum + count, 0) / WEEKS;
    return [
      figure('a year of weekly meetings: on the disk', sizeOf(profile, 'IndexedDB') / 1e6, 'MB', 100),
      figure('a year of weekly meetings: as the browser counts it', estimate / 1e6, 'MB', 100),
      figure('versions of a meeting the day after', per, 'versions'),
      figure('snapshots of a meeting at the end of the year', left.count / WEEKS, 'snapshots'),
      figure('snapshots: bytes', left.snapshots / 1e6, 'MB'),
      figure('log: bytes', left.log / 1e6, 'MB'),
      figure('what deflate would leave of a snapshot', left.packed * 100, '%'),
    ];
  } finally {
    await context.close();
    await served.close();
    rmSync(work, { recursive: true, force: true });
  }
}

/** Bytes of all files below folders of that name. */
function sizeOf(folder: string, name: string): number {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  const inside = files.filter(({ parentPath }) => parentPath.split('/').includes(name));
  return inside.reduce((sum, file) => sum + statSync(join(file.parentPath, file.name)).size, 0);
}
